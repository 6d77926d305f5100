import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inTerminal } from '../cli/terminal';
import { kubectl } from './command';

// A reader of the documentation, with a terminal and folders of their own.

export const ROOT = join(__dirname, '../../..');

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'reader-'));
  afterAll(() => rmSync(folder, { recursive: true }), 300_000);
  return folder;
}

/**
 * Runs commands, and returns what they printed. The cluster's network may have no route to a
 * registry, so npm gets its packages from the cache that `npm ci` in this checkout has filled.
 */
export async function shell(cwd: string, script: string): Promise<string> {
  const offline = [
    'env',
    'npm_config_offline=true',
    'npm_config_progress=false',
    'CDK8S_CHECK_UPGRADE=false',
  ];
  const keys = script.includes('cdk8s-redis-ha apply') ? [[/Install redis\?/, 'y'] as const] : [];
  const options = { cwd, keys, seconds: 600 };
  const { code, screen } = await inTerminal([...offline, 'sh', '-ec', script], options);
  if (code !== 0) throw new Error(`${script}\nexit code ${code}:\n${screen}`);
  return screen;
}

/** Runs steps that create a namespace, and deletes it afterward. */
export async function withNamespace(namespace: string, steps: () => Promise<void>): Promise<void> {
  // These are ordinary names, so the test must not touch a namespace that it has not created.
  const existing = await kubectl(`get namespace ${namespace} --ignore-not-found`);
  if (existing.includes('Terminating'))
    await kubectl(`wait --for=delete namespace/${namespace} --timeout=300s`);
  else expect(existing).toBe('');
  try {
    await steps();
  } finally {
    await kubectl(`delete namespace ${namespace} --ignore-not-found --wait=false`);
  }
}

/** Runs a block that installs a release and writes a key. */
export async function install(cwd: string, block: string): Promise<void> {
  expect(await shell(cwd, block)).toMatch(/^\W*OK$/m);
}

export function edit(
  folder: string,
  file: string,
  old: string | RegExp,
  replacement: string,
): void {
  const text = readFileSync(join(folder, file), 'utf8');
  expect(text).toMatch(old);
  writeFileSync(join(folder, file), text.replace(old, replacement));
}

export const askRedis = (namespace: string, pod: string, command: string) =>
  kubectl(`-n ${namespace} exec ${pod} -c redis -- sh /etc/redis/cli.sh ${command}`);
