// With `cdk8s synth --format helm`, the manifests become a chart's templates. Helm would then
// evaluate the `{{ ... }}` in alerts and dashboards, which are meant for Prometheus and Grafana.

import { type ApiObjectProps, App } from 'cdk8s';
import type { Construct } from 'constructs';

/**
 * The Helm template that prints two opening braces. It puts them in a Go string with backticks,
 * because the YAML writer might escape double quotes, and Helm would then fail to parse it.
 */
const ESCAPED_BRACES = '{{`{{`}}';

/** A directory named `templates`. Captures its parent: `dist/` in `dist/templates`. */
const TEMPLATES_DIRECTORY = /^(.*[\\/]|)templates[\\/]?$/;

/** Escapes every `{{` in a manifest if the app is synthesized as a Helm chart. */
export function escapeForHelm(scope: Construct, manifest: ApiObjectProps): ApiObjectProps {
  if (!isHelmTemplates(App.of(scope).outdir)) return manifest;
  return escapeBraces(manifest) as ApiObjectProps;
}

/** Returns the text as Helm will render it. */
export function unescapeForHelm(text: string): string {
  return text.replaceAll(ESCAPED_BRACES, '{{');
}

function escapeBraces(value: unknown): unknown {
  if (typeof value === 'string') return value.replaceAll('{{', ESCAPED_BRACES);
  if (Array.isArray(value)) return value.map(escapeBraces);
  if (!isPlainObject(value)) return value;
  const entries = Object.entries(value).map(([key, field]) => [key, escapeBraces(field)]);
  return Object.fromEntries(entries);
}

function isPlainObject(value: unknown): value is object {
  return value?.constructor === Object;
}

/**
 * Whether the output directory is the `templates` directory of a chart. That is the only way for
 * an app to tell that it runs under `cdk8s synth --format helm`.
 */
function isHelmTemplates(outdir: string): boolean {
  const chartDirectory = TEMPLATES_DIRECTORY.exec(outdir)?.[1];
  if (chartDirectory === undefined) return false;
  // `node:fs` is not imported, so that the library can be bundled for a browser.
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs === undefined) return false;
  return fs.existsSync(`${chartDirectory}Chart.yaml`);
}
