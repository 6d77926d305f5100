import { COMPONENT_LABEL, type Container, type ContainerStatus, type KubeObject } from '../../kube';
import type { Topology } from '../../topology';

// What must not leave the cluster: passwords, and the keys and values in the database.

const MASK = '[redacted]';

const JOB_COMPONENTS = ['verification', 'backup', 'restore', 'copy'];
const JOB_CONTAINERS = [...JOB_COMPONENTS, 'upload', 'download'];

/**
 * Whether a container of a pod or workload is the library's. Any other is the user's, and its spec
 * and log may contain anything. A sidecar of a member may have the name of a Job's container.
 */
export function isOwnContainer(
  name: string,
  { metadata }: Partial<KubeObject>,
  topology: Topology,
) {
  const component = metadata?.labels?.[COMPONENT_LABEL] ?? '';
  if (JOB_COMPONENTS.includes(component)) return JOB_CONTAINERS.includes(name);
  return ['redis', 'exporter', ...(topology.containers[component] ?? [])].includes(name);
}

/** The parts of a crash report with commands, keys, memory or configuration. */
const CRASH_DATA = new RegExp(
  '^------ (\\w+ CLIENT INFO|REGISTERS|DUMPING CODE|CONFIG DEBUG)[^]*?' +
    '(?=^------ |^=== \\w+ BUG REPORT END|$(?![^]))',
  'gm',
);

/** Log lines in which a server quotes a command or a key. */
const QUOTING_PHRASES = [
  'argv\\[\\d+\\]:',
  'Query buffer during protocol error:',
  'qbuf initial bytes:',
  'Latest backlog is:',
  'unknown command',
  'after processing the command',
  `\\b(?:key|stream)(?= ['"])`,
];
const QUOTED_DATA = new RegExp(`(${QUOTING_PHRASES.join('|')}).*`, 'gi');

/** A directive with a credential, also as a server quotes it after a configuration error. */
const SECRET_DIRECTIVE =
  /^((?:>>> ')?(?:[\w.-]*(?:pass|password|auth|secret|token)|loadmodule \S+)) \S.*/gm;

/** The exporter's debug lines, as text or JSON. They show its options, commands and replies. */
const EXPORTER_DEBUG = /(level(?:=|":")(?:debug|trace)"?,? ?"?msg).*/g;

/** The copy Job's list of keys that differ. A termination message may lack the line's beginning. */
const DIFFERENT_KEYS = /^.*" \((type here: [^)]*|value|expiry time)\).*/gm;

/** The fields that can quote a log: a termination message, and what the status makes of it. */
const QUOTING_FIELDS = ['message', 'reason', 'what'];

/** Masks the values of the release's Secrets in any text, and whatever looks like a credential. */
export class Redaction {
  private readonly forms: string[];

  public constructor(
    secretValues: readonly string[],
    private readonly topology: Topology,
  ) {
    const lines = secretValues.flatMap((value) => value.split('\n')).map((line) => line.trim());
    this.forms = lines
      .filter((line) => line.length >= 4)
      .flatMap((line) => [
        line,
        JSON.stringify(line).slice(1, -1),
        encodeURIComponent(line),
        Buffer.from(line).toString('base64').replaceAll('=', ''),
      ])
      .sort((one, other) => other.length - one.length);
  }

  public text(text: string): string {
    return this.forms
      .reduce((each, form) => each.replaceAll(form, MASK), text)
      .replaceAll(/(?<=:\/\/)[^\s/@]+@/g, `${MASK}@`)
      .replaceAll(SECRET_DIRECTIVE, `$1 ${MASK}`);
  }

  public log(text: string): string {
    return this.text(
      text
        .replaceAll(CRASH_DATA, `${MASK}\n`)
        .replaceAll(DIFFERENT_KEYS, `DIFFERENT keys: ${MASK}`)
        .replaceAll(EXPORTER_DEBUG, `$1 ${MASK}`)
        .replaceAll(QUOTED_DATA, `$1 ${MASK}`),
    );
  }

  /** Returns a redacted copy of any JSON value. */
  public value<T extends object>(value: T): T {
    const isOwn = ({ name }: { name: string }) => isOwnContainer(name, value, this.topology);
    return JSON.parse(JSON.stringify(value), (key, each) => {
      if (key === 'managedFields') return undefined;
      if (key === 'annotations')
        return Object.fromEntries(Object.keys(each).map((name) => [name, MASK]));
      if (/^(initC|ephemeralC|c)ontainers$/.test(key))
        return each.map((one: Container) => redactContainer(one, isOwn(one)));
      if (/^(initC|c)ontainerStatuses$/.test(key))
        return each.map((one: ContainerStatus) => redactStatus(one, isOwn(one)));
      if (QUOTING_FIELDS.includes(key) && typeof each === 'string') return this.log(each);
      return typeof each === 'string' ? this.text(each) : each;
    });
  }
}

function redactContainer(container: Container, isOwn: boolean): Container {
  const { name, image, resources, volumeMounts, env, args } = container;
  if (!isOwn) return { name, image, resources, volumeMounts };
  // Users add variables to the library's containers too.
  const isHarmless = ({ name, value }: { name: string; value?: string }) =>
    value === undefined || /^(MEMBERS|RELEASE|NAMESPACE|BACKUP|RETENTION|\w+_SECONDS)$/.test(name);
  // The exporter's arguments are the user's, and may have passwords and keys.
  const redactArgument = (arg: string) =>
    arg.startsWith('-') ? arg.replace(/=.*/s, `=${MASK}`) : MASK;
  return {
    ...container,
    args: name === 'exporter' ? args?.map(redactArgument) : args,
    env: env?.map((each) => (isHarmless(each) ? each : { ...each, value: MASK })),
  };
}

function redactStatus(status: ContainerStatus, isOwn: boolean) {
  const { name, ready, restartCount } = status;
  return isOwn ? status : { name, ready, restartCount };
}
