import { App, type ResolutionContext } from 'cdk8s';
import type { Construct } from 'constructs';

/** The Helm template that prints two opening braces. It has no quotes, which YAML might escape. */
const BRACES = '{{`{{`}}';

/**
 * Escapes Prometheus, Grafana and other templates in a construct's objects if the app is
 * synthesized into a Helm chart.
 */
export function escapeForHelm(construct: Construct): void {
  const app = App.of(construct);
  if (!isHelmTemplates(app.outdir)) return;
  const resolve = (context: ResolutionContext) => {
    const { obj, value } = context;
    // cdk8s resolves a replaced value again.
    if (typeof value !== 'string' || !value.includes('{{') || value.includes(BRACES)) return;
    if (obj.node.scopes.includes(construct)) context.replaceValue(value.replaceAll('{{', BRACES));
  };
  app.resolvers.push({ resolve });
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
