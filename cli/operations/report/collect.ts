// Collects the files of a report: a release's status, objects, events and logs, all redacted.

import { stringify } from 'yaml';
import { PACKAGE } from '../../../tables/files';
import { formatJson } from '../../command';
import { PROGRAM } from '../../command-lines';
import {
  type ContainerStatus,
  containerStatuses,
  filterKind,
  type Kubectl,
  type KubeObject,
  type Pod,
  ReadErrors,
  type Resources,
  usedSecrets,
} from '../../kube';
import {
  type InstalledRelease,
  listSupportedKinds,
  type ReleaseStatus,
  redisCliCommand,
} from '../../release';
import type { Progress } from '../../terminal';
import { selectTopology, type Topology } from '../../topology';
import { formatStatus } from '../status';
import { isLibraryContainer, Redaction } from './redaction';

const LOG_LINES = 5000;
/** The width of status.txt. */
const STATUS_COLUMNS = 100;

/**
 * Returns the text of each file by its path, and the number of parts that could not be read. A
 * report is usually about a broken release, so such parts are skipped and listed in missing.txt.
 */
export async function collectReport(release: InstalledRelease, progress: Progress) {
  const { kubectl, selector } = release;
  const topology = selectTopology(release.descriptor);
  const errors = new ReadErrors();

  progress('status and objects');
  const [status, versions, kinds = [], events = []] = await Promise.all([
    errors.attempt('status', topology.readStatus(release)),
    errors.attempt('versions', kubectl.json<object>(['version'])),
    errors.attempt('kinds', listSupportedKinds(kubectl)),
    errors.attempt('events', kubectl.list('events')),
  ]);
  const objects: KubeObject[] = [];
  for (const kind of [...kinds, 'pods', 'persistentvolumeclaims'] as const) {
    const listed = await errors.attempt(kind, kubectl.list(kind, selector));
    objects.push(...(listed ?? []));
  }
  const redaction = new Redaction(await readSecretValues(kubectl, objects, errors), topology);

  const files = new Map<string, string>();
  const toYaml = (value: object) => stringify(redaction.redactObject(value), { lineWidth: 0 });
  const names = [...objects.map(({ metadata }) => metadata.name), ...release.pods];
  files.set('versions.yaml', formatVersions(versions));
  files.set('objects.yaml', objects.map(toYaml).join('---\n'));
  files.set('events.yaml', toYaml(summarizeEvents(events, names)));
  if (status !== undefined) {
    const redacted = redaction.redactObject(withoutLogs(status));
    files.set('status.json', formatJson(redacted));
    files.set(
      'status.txt',
      formatStatus({ status: redacted, topology }, undefined, STATUS_COLUMNS),
    );
  }

  for (const pod of filterKind(objects, 'Pod')) {
    progress(`logs of ${pod.metadata.name}`);
    const reads = listPodFiles(pod, topology).map(async ({ name, args }) => {
      const path = `${pod.metadata.name}/${name}`;
      const text = await errors.attempt(path, kubectl.run(args, { seconds: 20 }));
      if (text !== undefined) files.set(path, redaction.redactLog(text));
    });
    await Promise.all(reads);
  }

  const missing = errors.list.map(({ subject, message }) => `${subject}: ${message}\n`);
  if (missing.length > 0) files.set('missing.txt', redaction.redactLog(missing.join('')));
  return { files, missingCount: missing.length };
}

/** The values in all Secrets that these objects use, so that they can be masked. */
async function readSecretValues(
  kubectl: Kubectl,
  objects: readonly KubeObject[],
  errors: ReadErrors,
): Promise<string[]> {
  const values: string[] = [];
  for (const name of new Set(objects.flatMap(usedSecrets))) {
    const secret = await errors.attempt(
      `masking of the Secret ${name}`,
      kubectl.get('secrets', name),
    );
    for (const value of Object.values(secret?.data ?? {}))
      values.push(Buffer.from(value, 'base64').toString());
  }
  return values;
}

/** @param kubectlVersions the output of `kubectl version` */
function formatVersions(kubectlVersions: object | undefined): string {
  return stringify({
    [PROGRAM]: PACKAGE.version,
    node: process.version,
    platform: process.platform,
    ...kubectlVersions,
  });
}

/** The events of the objects with these names, oldest first. */
function summarizeEvents(
  events: readonly Resources['events'][],
  names: readonly string[],
): object[] {
  return events
    .filter(({ involvedObject }) => names.includes(String(involvedObject.name)))
    .map(({ lastTimestamp, eventTime, count, type, reason, involvedObject, message }) => ({
      time: lastTimestamp ?? eventTime,
      object: `${involvedObject.kind}/${involvedObject.name}`,
      type,
      reason,
      count,
      message,
    }))
    .sort((a, b) => String(a.time).localeCompare(String(b.time)));
}

/**
 * Removes the log excerpts from a status, because they may come from a user's sidecar. The logs of
 * the library's own containers are in separate files of the report.
 */
function withoutLogs(status: ReleaseStatus): ReleaseStatus {
  const members = status.members.map(({ logTail: _, ...member }) => member);
  const problems = status.problems.map(({ logTail: _, ...problem }) => problem);
  return { ...status, members, problems };
}

/** A file in a pod's folder, and the arguments of the kubectl command that prints it. */
interface PodFile {
  readonly name: string;
  readonly args: string[];
}

function listPodFiles(pod: Pod, topology: Topology): PodFile[] {
  return containerStatuses(pod)
    .filter(({ name }) => isLibraryContainer(name, pod, topology))
    .flatMap((container) => [
      ...listLogFiles(pod.metadata.name, container),
      ...listReplyFiles(pod.metadata.name, container, topology),
    ]);
}

function listLogFiles(pod: string, { name, restartCount }: ContainerStatus): PodFile[] {
  const args = ['logs', pod, `--container=${name}`, `--tail=${LOG_LINES}`];
  const current = { name: `${name}.log`, args };
  const previous = { name: `${name}.previous.log`, args: [...args, '--previous'] };
  return restartCount > 0 ? [current, previous] : [current];
}

/** A file for the reply to each diagnostic command, such as INFO, if a server is running. */
function listReplyFiles(
  pod: string,
  { name, state }: ContainerStatus,
  topology: Topology,
): PodFile[] {
  const port = topology.servers[name];
  if (port === undefined || !state?.running) return [];
  const topologyCommands = name === 'redis' ? topology.reportCommands : {};
  const commands = { [`${name}.info`]: ['INFO', 'all'], ...topologyCommands };
  const client = ['exec', pod, `--container=${name}`, '--', ...redisCliCommand('-p', String(port))];
  return Object.entries(commands).map(([file, command]) => ({
    name: file,
    args: [...client, ...command],
  }));
}
