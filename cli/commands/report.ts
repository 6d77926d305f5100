import { stringify } from 'yaml';
import { PACKAGE } from '../../imports/files';
import { type Command, jsonOf, PROGRAM, RELEASE_ARGUMENT } from '../command';
import { checkOutput, writeOutput } from '../files';
import { type Json, KubectlError } from '../kube/kubectl';
import { archiveOf, isOwnContainer, Redaction } from '../operations/report';
import { look, textOf } from '../operations/status';
import { findRelease, type InstalledRelease, kindsOn } from '../release/discovery';
import { podSpecOf, secretsOf } from '../secrets';
import { counted } from '../terminal';

const LOG_LINES = 5000;

/** Collects diagnostics for a bug report. */
export const report: Command = {
  name: 'report',
  summary: 'Write an archive for a bug report',
  description: `Write an archive of a release's versions, status, objects, events, INFO output and logs. It changes nothing on the cluster.

The archive has no Secrets, no Redis data, and no logs from your own sidecars. The command reads Secrets only so that it can redact any password that appears in a log. The archive does contain names and addresses, so review it before you share it.`,
  arguments: RELEASE_ARGUMENT,
  options: { '-o, --output <file>': 'the archive (default: NAME-report-TIME.tar.gz)' },
  examples: { 'Write the archive to the current folder': 'report -n shop' },
  run: async ([name], { output }, { kubectl, terminal }) => {
    const release = await findRelease(kubectl, name);
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '');
    const folder = `${release.name}-report-${time}`;
    const file = String(output ?? `${folder}.tar.gz`);
    checkOutput(file);
    const { files, missing } = await terminal.step('Collecting', (progress) =>
      collect(release, progress),
    );
    writeOutput(
      file,
      archiveOf(new Map([...files].map(([path, text]) => [`${folder}/${path}`, text]))),
    );
    if (missing > 0)
      terminal.warn(
        `${counted(missing, 'part')} could not be read: see missing.txt in the archive.`,
      );
    return { output: `${file}\n` };
  },
};

/** The release is usually broken, so anything unreadable is noted and skipped. */
async function collect(release: InstalledRelease, progress: (text: string) => void) {
  const { kubectl, selector } = release;
  const missing: string[] = [];
  const attempt = <T>(what: string, reading: Promise<T>): Promise<T | undefined> =>
    reading.catch((error) => {
      if (!(error instanceof KubectlError)) throw error;
      missing.push(`${what}: ${error.message}`);
      return undefined;
    });

  progress('status and objects');
  const [state, versions, kinds = [], events = []] = await Promise.all([
    attempt('status', look(release)),
    attempt('versions', kubectl.json(['version'])),
    attempt('kinds', kindsOn(kubectl)),
    attempt('events', kubectl.list('events')),
  ]);
  const objects: Json[] = [];
  for (const kind of [...kinds, 'pods', 'persistentvolumeclaims'])
    objects.push(...((await attempt(kind, kubectl.list(kind, selector))) ?? []));

  const values: string[] = [];
  const secrets = objects.flatMap((each) => secretsOf(podSpecOf(each)).map(({ name }) => name));
  for (const name of new Set(secrets)) {
    const secret = await attempt(`masking of the Secret ${name}`, kubectl.get('secret', name));
    for (const value of Object.values<string>(secret?.data ?? {}))
      values.push(Buffer.from(value, 'base64').toString());
  }
  const redaction = new Redaction(values);
  const yamlOf = (all: Json[]) =>
    all.map((each) => stringify(redaction.value(each), { lineWidth: 0 })).join('---\n');

  const names = [...objects.map(({ metadata }) => metadata.name), ...release.pods];
  const ownEvents = events
    .filter(({ involvedObject }) => names.includes(involvedObject.name))
    .map(({ lastTimestamp, eventTime, count, type, reason, involvedObject, message }) => ({
      time: lastTimestamp ?? eventTime,
      object: `${involvedObject.kind}/${involvedObject.name}`,
      type,
      reason,
      count,
      message,
    }))
    .sort((one, other) => String(one.time).localeCompare(other.time));
  const files = new Map([
    [
      'versions.yaml',
      stringify({
        [PROGRAM]: PACKAGE.version,
        node: process.version,
        platform: process.platform,
        ...versions,
      }),
    ],
    ['objects.yaml', yamlOf(objects)],
    ['events.yaml', yamlOf([ownEvents])],
  ]);
  if (state !== undefined) {
    // A pod's last log lines are already in its log file, unless they come from a sidecar.
    const members = state.members.map(({ lastWords: _, ...member }) => member);
    const problems = state.problems.map(({ lastWords: _, ...problem }) => problem);
    const shown = redaction.value({ ...state, members, problems });
    files.set('status.json', jsonOf(shown)).set('status.txt', textOf(shown, undefined, 100));
  }

  for (const { metadata, status } of objects.filter(({ kind }) => kind === 'Pod')) {
    const pod = metadata.name;
    progress(`logs of ${pod}`);
    const save = async (file: string, args: string[]) => {
      const text = await attempt(`${pod}/${file}`, kubectl.run(args, { seconds: 20 }));
      if (text !== undefined) files.set(`${pod}/${file}`, redaction.log(text));
    };
    const containers = [
      ...(status.initContainerStatuses ?? []),
      ...(status.containerStatuses ?? []),
    ];
    await Promise.all(
      containers
        .filter(({ name }) => isOwnContainer(name, { metadata }))
        .flatMap(({ name, restartCount, state }) => {
          const logs = ['logs', pod, `--container=${name}`, `--tail=${LOG_LINES}`];
          const port = { redis: '6379', sentinel: '26379' }[name as string];
          const info = ['exec', pod, `--container=${name}`, '--', 'sh', '/etc/redis/cli.sh', '-p'];
          return [
            save(`${name}.log`, logs),
            restartCount > 0 && save(`${name}.previous.log`, [...logs, '--previous']),
            port && state.running && save(`${name}.info`, [...info, port, 'INFO', 'all']),
          ];
        }),
    );
  }
  if (missing.length > 0) files.set('missing.txt', redaction.log(`${missing.join('\n')}\n`));
  return { files, missing: missing.length };
}
