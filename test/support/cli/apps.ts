// Synthesizes apps for `diff`, and reads what its printed commands would apply.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type App, type Chart, Testing, YamlOutputType } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-34';
import { parseAllDocuments } from 'yaml';
import type { Manifest } from '../manifests';

export type Layout = keyof typeof YamlOutputType;

export function synthesize(define: (app: App) => void, layout: Layout = 'FILE_PER_CHART'): string {
  const app = Testing.app({ yamlOutputType: YamlOutputType[layout] });
  define(app);
  app.synth();
  return app.outdir;
}

export const addWeb = (chart: Chart) =>
  new Deployment(chart, 'web', { metadata: { name: 'web' }, containers: [{ image: 'web' }] });

export function readObjects(path: string): Manifest[] {
  if (statSync(path).isDirectory())
    return readdirSync(path).flatMap((name) => readObjects(join(path, name)));
  return parseAllDocuments(readFileSync(path, 'utf8')).map((document) => document.toJS());
}

/** The objects that a printed `apply` sends to the cluster. */
export function listApplied(command: string): Manifest[] {
  const [path = ''] = /(?<= )\/\S+/.exec(command) ?? [];
  const [, absent] = / -l '!(\S+)'/.exec(command) ?? [];
  if (absent) return readObjects(path).filter(({ metadata }) => !metadata.labels?.[absent]);
  const [, label, value] = / -l (\S+)=(\S+)/.exec(command) ?? [];
  return readObjects(path).filter(({ metadata }) => !label || metadata.labels?.[label] === value);
}
