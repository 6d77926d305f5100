import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CliSession } from './cli-session';
import { kubectl } from './command';

// What each command does when something is in its way.

type Condition =
  | 'no release'
  | 'no permissions'
  | 'read-only'
  // Kubernetes still reports the node and its pods as ready, and schedules new pods there.
  | 'node just failed'
  | 'node down';

type Outcome = readonly [code: number, says: RegExp];

const NO_RELEASE: Outcome = [1, /no release in the namespace redis-test-/];
const denied = (what: string): Outcome => [1, new RegExp(`:\\w+ is not allowed to ${what}`)];
const NO_EXEC = denied('\\w+ pods/exec');
const NO_JOBS = denied('create jobs');

interface Row {
  readonly readOnly: Outcome;
  readonly nodeDown: Outcome;
  /** Also acceptable while Kubernetes has not noticed the node's failure. */
  readonly unnoticed?: Outcome;
  /** @default NO_RELEASE */
  readonly noRelease?: Outcome;
}

/** changed.yaml needs a rolling update. */
const VERBS: Record<string, Row> = {
  'apply changed.yaml --yes': {
    noRelease: [1, /without a terminal/],
    readOnly: denied('(create|patch)'),
    nodeDown: [2, /nothing was changed, because redis-\d is not/],
  },
  'diff changed.k8s.yaml --allow-new': {
    noRelease: [0, /^New:/m],
    readOnly: denied('(create|patch)'),
    nodeDown: [2, /redis-[01] is not ready[\s\S]*slowlog-max-len/],
    unnoticed: [0, /slowlog-max-len/],
  },
  status: {
    readOnly: [2, /not\s+allowed\s+to\s+\w+\s+pods\/exec/],
    nodeDown: [2, /node\s+\S+\s+is\s+not\s+responding/],
    unnoticed: [2, /redis-\d/],
  },
  'switchover --yes': { readOnly: NO_EXEC, nodeDown: [2, /because redis-\d is not/] },
  'rotate-password --yes': { readOnly: NO_EXEC, nodeDown: [2, /because redis-\d is not/] },
  'cli -- ROLE': { readOnly: NO_EXEC, nodeDown: [0, /^master/] },
  'cli --replica -- ROLE': { readOnly: NO_EXEC, nodeDown: [0, /^slave/] },
  'backup create --yes': {
    readOnly: NO_JOBS,
    nodeDown: [0, /Stored backup/],
  },
  'backup list': { readOnly: NO_JOBS, nodeDown: [0, /BACKUP +KEYS/] },
  'backup download': { readOnly: NO_EXEC, nodeDown: [0, /Saved .* from redis-\d/] },
  'restore latest --yes': {
    readOnly: NO_EXEC,
    nodeDown: [1, /a restore needs every member, and redis-\d/],
  },
  'promote --yes': { readOnly: NO_EXEC, nodeDown: [0, /is the master already/] },
  report: { readOnly: [0, /could not be read/], nodeDown: [0, /could not be read/] },
  'uninstall --delete-data --yes': {
    readOnly: denied('delete'),
    nodeDown: [0, /dry run/],
  },
};

function expectedOutcomes(row: Row, condition: Condition): Outcome[] {
  return {
    'no release': [row.noRelease ?? NO_RELEASE],
    'no permissions': [denied('(get|list)')],
    'read-only': [row.readOnly],
    'node just failed': [row.nodeDown, ...(row.unnoticed ? [row.unnoticed] : [])],
    'node down': [row.nodeDown],
  }[condition];
}

/** Keeps the two commands that would rightly change everything from doing so. */
function readOnlyVariant(line: string, condition: Condition): string {
  if (line.startsWith('apply') && condition === 'no release') return line.replace(' --yes', '');
  if (line.startsWith('uninstall') && condition.startsWith('node')) return `${line} --dry-run`;
  return line;
}

/**
 * Runs every command. Each must end with its message, a failure with one sentence, and none may
 * change the release.
 */
export async function everyVerb(session: CliSession, condition: Condition, ...flags: string[]) {
  const { release, folder, variant, command, attempt } = session;
  const changed = variant('changed.yaml', { redisConfig: { 'slowlog-max-len': 256 } });
  writeFileSync(join(folder, 'changed.k8s.yaml'), await command('synth', changed));
  const objects = async () =>
    (
      await release.kubectl([
        'get',
        'statefulsets,cronjobs,services,configmaps,secrets,pvc,networkpolicies,pods',
        '--selector=app.kubernetes.io/component notin (backup,helper)',
        '--output=custom-columns=:.kind,:.metadata.name,:.metadata.uid,:.metadata.generation',
      ])
    ).replaceAll(/ +/g, ' ');
  const [before, files] = [await objects(), readdirSync(folder)];

  const wrong: string[] = [];
  const waiting = Object.entries(VERBS);
  const work = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const line = readOnlyVariant(next[0], condition);
      const { stdout, stderr, code } = await attempt(...flags, ...line.split(' '));
      const [, message = ''] = stderr.split(/^cdk8s-redis-ha: /m);
      const isExpected = ([expected, says]: Outcome) =>
        code === expected && says.test(message || stdout + stderr);
      const isClean =
        !/^\s+at |internal error|undefined|\[object /m.test(stdout + stderr) &&
        (code === 1 ? /^.{1,200}\n$/ : /^(.{1,200}\n){0,3}$/).test(message);
      const summary = `${line}: exit code ${code}\n${stdout}${stderr}`;
      const outcomes = expectedOutcomes(next[1], condition);
      if (!outcomes.some(isExpected) || !isClean) wrong.push(summary);
    }
  };
  // All at once where they must start before Kubernetes notices the failure.
  const workers = condition === 'node just failed' ? waiting.length : 3;
  await Promise.all(Array.from({ length: workers }, work));

  expect(wrong).toEqual([]);
  expect(await objects()).toBe(before);
  expect(await release.kubectl('get jobs -o name')).not.toContain('helper');
  const results = /^redis-(report-\w+\.tar\.gz|[\dTZ-]+\.rdb)$/;
  expect(
    readdirSync(folder).filter((file) => !files.includes(file) && !results.test(file)),
  ).toEqual([]);
}

/** Creates a ServiceAccount, with a ClusterRole in the namespace or none. Returns its flag. */
export async function serviceAccount({ release, folder }: CliSession, name: string, role?: string) {
  const { namespace } = release;
  await release.kubectl(`create serviceaccount ${name}`);
  if (role)
    await release.kubectl(
      `create rolebinding ${name} --clusterrole=${role} --serviceaccount=${namespace}:${name}`,
    );
  const token = await release.kubectl(`create token ${name}`);
  const config = JSON.parse(await kubectl('config view --minify --flatten --output=json'));
  config.users[0].user = { token: token.trim() };
  const file = join(folder, `${name}.kubeconfig`);
  writeFileSync(file, JSON.stringify(config), { mode: 0o600 });
  return `--kubeconfig=${file}`;
}
