import { type ApiObjectProps, App } from 'cdk8s';
import type { Construct } from 'constructs';

/** The Helm template that prints two opening braces. It has no quotes, which YAML might escape. */
const BRACES = '{{`{{`}}';

/** Escapes a manifest's Prometheus, Grafana and other templates if the app is a Helm chart. */
export function escapeForHelm(scope: Construct, manifest: ApiObjectProps): ApiObjectProps {
  return isHelmTemplates(App.of(scope).outdir) ? (escaped(manifest) as ApiObjectProps) : manifest;
}

function escaped(value: unknown): unknown {
  if (typeof value === 'string') return value.replaceAll('{{', BRACES);
  if (Array.isArray(value)) return value.map(escaped);
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, escaped(each)]));
}

/** Returns the text as Helm will render it. */
export const unescapeForHelm = (text: string) => text.replaceAll(BRACES, '{{');

/** `cdk8s synth --format helm` tells an app nothing but its output directory. */
function isHelmTemplates(outdir: string): boolean {
  const chart = /^(.*[\\/]|)templates[\\/]?$/.exec(outdir)?.[1];
  // Not imported, so that the library can be bundled for a browser.
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  return chart !== undefined && fs?.existsSync(`${chart}Chart.yaml`) === true;
}
