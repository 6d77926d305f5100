import { stringify } from 'yaml';
import { PACKAGE } from '../../../data/files';
import { formatJson, PROGRAM } from '../../command';
import {
  containerStatuses,
  filterKind,
  findPodSpec,
  type KubeObject,
  ReadErrors,
  secretUses,
} from '../../kube';
import { cliCommand, type InstalledRelease, kindsOn } from '../../release';
import type { Progress } from '../../terminal';
import { selectTopology } from '../../topology';
import { formatStatus } from '../status';
import { isOwnContainer, Redaction } from './redaction';

const LOG_LINES = 5000;

/** The release is usually broken, so anything unreadable is noted and skipped. */
export async function collectReport(release: InstalledRelease, progress: Progress) {
  const { kubectl, selector } = release;
  const topology = selectTopology(release.descriptor);
  const errors = new ReadErrors();

  progress('status and objects');
  const [status, versions, kinds = [], events = []] = await Promise.all([
    errors.attempt('status', topology.readStatus(release)),
    errors.attempt('versions', kubectl.json<object>(['version'])),
    errors.attempt('kinds', kindsOn(kubectl)),
    errors.attempt('events', kubectl.list('events')),
  ]);
  const objects: KubeObject[] = [];
  for (const kind of [...kinds, 'pods', 'persistentvolumeclaims'] as const)
    objects.push(...((await errors.attempt(kind, kubectl.list(kind, selector))) ?? []));

  const values: string[] = [];
  const secrets = objects.flatMap((each) => secretUses(findPodSpec(each)).map(({ name }) => name));
  for (const name of new Set(secrets)) {
    const secret = await errors.attempt(
      `masking of the Secret ${name}`,
      kubectl.get('secrets', name),
    );
    for (const value of Object.values(secret?.data ?? {}))
      values.push(Buffer.from(value, 'base64').toString());
  }
  const redaction = new Redaction(values, topology);
  const toYaml = (all: object[]) =>
    all.map((each) => stringify(redaction.value(each), { lineWidth: 0 })).join('---\n');

  const names = [...objects.map(({ metadata }) => metadata.name), ...release.pods];
  const ownEvents = events
    .filter(({ involvedObject }) => names.includes(String(involvedObject.name)))
    .map(({ lastTimestamp, eventTime, count, type, reason, involvedObject, message }) => ({
      time: lastTimestamp ?? eventTime,
      object: `${involvedObject.kind}/${involvedObject.name}`,
      type,
      reason,
      count,
      message,
    }))
    .sort((one, other) => String(one.time).localeCompare(String(other.time)));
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
    ['objects.yaml', toYaml(objects)],
    ['events.yaml', toYaml([ownEvents])],
  ]);
  if (status !== undefined) {
    // A pod's last log lines are already in its log file, unless they come from a sidecar.
    const members = status.members.map(({ logTail: _, ...member }) => member);
    const problems = status.problems.map(({ logTail: _, ...problem }) => problem);
    const shown = redaction.value({ ...status, members, problems });
    files
      .set('status.json', formatJson(shown))
      .set('status.txt', formatStatus({ status: shown, topology }, undefined, 100));
  }

  for (const object of filterKind(objects, 'Pod')) {
    const pod = object.metadata.name;
    progress(`logs of ${pod}`);
    const save = async (file: string, args: string[]) => {
      const text = await errors.attempt(`${pod}/${file}`, kubectl.run(args, { seconds: 20 }));
      if (text !== undefined) files.set(`${pod}/${file}`, redaction.log(text));
    };
    await Promise.all(
      containerStatuses(object)
        .filter(({ name }) => isOwnContainer(name, object, topology))
        .flatMap(({ name, restartCount, state }) => {
          const logs = ['logs', pod, `--container=${name}`, `--tail=${LOG_LINES}`];
          const port = topology.servers[name];
          const commands = {
            [`${name}.info`]: ['INFO', 'all'],
            ...(name === 'redis' && topology.reportCommands),
          };
          const ask = ['exec', pod, `--container=${name}`, '--', ...cliCommand('-p', String(port))];
          return [
            save(`${name}.log`, logs),
            restartCount > 0 && save(`${name}.previous.log`, [...logs, '--previous']),
            ...Object.entries(port && state?.running ? commands : {}).map(([file, command]) =>
              save(file, [...ask, ...command]),
            ),
          ];
        }),
    );
  }
  const missing = errors.list.map(({ subject, message }) => `${subject}: ${message}\n`);
  if (missing.length > 0) files.set('missing.txt', redaction.log(missing.join('')));
  return { files, missing: missing.length };
}
