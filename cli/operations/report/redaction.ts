// Masks what must not leave the cluster: passwords, and the keys and values in the database.

import type { EnvVar } from 'kubernetes-types/core/v1';
import { COMPONENT_LABEL } from '../../../lib/internal';
import type { Container, ContainerStatus, KubeObject } from '../../kube';
import type { Topology } from '../../topology';

const MASK = '[redacted]';

const JOB_COMPONENTS = ['verification', 'backup', 'restore', 'copy'];
const JOB_CONTAINERS = [...JOB_COMPONENTS, 'upload', 'download'];

/**
 * Whether this library defines a container of a pod or workload. Any other container is the user's,
 * and its spec and log may contain anything. The name alone does not tell, because a user may add a
 * sidecar named `upload`, for example, to the members.
 */
export function isLibraryContainer(
  name: string,
  { metadata }: Partial<KubeObject>,
  topology: Topology,
): boolean {
  const component = metadata?.labels?.[COMPONENT_LABEL] ?? '';
  if (JOB_COMPONENTS.includes(component)) return JOB_CONTAINERS.includes(name);
  return ['redis', 'exporter', ...(topology.containers[component] ?? [])].includes(name);
}

/**
 * The start of a crash report's section with commands, keys, memory or configuration:
 * `------ CURRENT CLIENT INFO ------`.
 */
const SENSITIVE_SECTION_START = '^------ (\\w+ CLIENT INFO|REGISTERS|DUMPING CODE|CONFIG DEBUG)';
/**
 * What ends a section: the next section, `=== REDIS BUG REPORT END`, or the end of the text. The
 * last is written `$(?![^])`, because `$` alone matches at the end of every line.
 */
const SECTION_END = '^------ |^=== \\w+ BUG REPORT END|$(?![^])';
/** A sensitive section of a crash report. `[^]` matches any character, even a line break. */
const CRASH_DATA = new RegExp(`${SENSITIVE_SECTION_START}[^]*?(?=${SECTION_END})`, 'gm');

/** The phrases after which a server's log quotes a command or a key: `argv[1]: "user:42"`. */
const QUOTING_PHRASES = [
  'argv\\[\\d+\\]:',
  'Query buffer during protocol error:',
  'qbuf initial bytes:',
  'Latest backlog is:',
  'unknown command',
  'after processing the command',
  `\\b(?:key|stream)(?= ['"])`,
];
/** One of those phrases, and the rest of its line. */
const QUOTED_DATA = new RegExp(`(${QUOTING_PHRASES.join('|')}).*`, 'gi');

/**
 * A directive with a credential, such as `masterauth s3cret`, or a module with arguments. After a
 * configuration error, a server quotes it as `>>> 'masterauth s3cret'`.
 */
const SECRET_DIRECTIVE =
  /^((?:>>> ')?(?:[\w.-]*(?:pass|password|auth|secret|token)|loadmodule \S+)) \S.*/gm;

/** The credentials in a URL: `user:s3cret@` in `redis://user:s3cret@host`. */
const URL_CREDENTIALS = /(?<=:\/\/)[^\s/@]+@/g;

/**
 * The exporter's debug lines, which show its options, commands and replies:
 * `level=debug msg="..."`, or in JSON `"level":"debug","msg":"..."`.
 */
const EXPORTER_DEBUG = /(level(?:=|":")(?:debug|trace)"?,? ?"?msg).*/g;

/**
 * The copy Job's list of keys that differ: `DIFFERENT in database 0: string "user:42" (value)`.
 * It matches by the end of the line, because a termination message may start in mid-line.
 */
const DIFFERENT_KEYS = /^.*" \((type here: [^)]*|value|expiry time)\).*/gm;

/**
 * The fields that can contain lines from a container's log: a container's termination `message`,
 * and in a release's status, a Job's `reason` and a problem's description, `what`.
 */
const QUOTING_FIELDS = ['message', 'reason', 'what'];

const CONTAINER_FIELDS = ['containers', 'initContainers', 'ephemeralContainers'];
const CONTAINER_STATUS_FIELDS = ['containerStatuses', 'initContainerStatuses'];

/** Masking anything shorter would hide ordinary words and numbers. */
const MIN_SECRET_LENGTH = 4;

/** The ways in which a text can appear in a log or an object: as is, in JSON, a URL or Base64. */
function listEncodings(text: string): string[] {
  const jsonWithoutQuotes = JSON.stringify(text).slice(1, -1);
  const base64WithoutPadding = Buffer.from(text).toString('base64').replaceAll('=', '');
  return [text, jsonWithoutQuotes, encodeURIComponent(text), base64WithoutPadding];
}

/** Masks the values of the release's Secrets in any text, and whatever looks like a credential. */
export class Redaction {
  /** Longest first: if one secret contains another, the longer one must be masked as a whole. */
  private readonly secrets: string[];

  public constructor(
    secretValues: readonly string[],
    private readonly topology: Topology,
  ) {
    const lines = secretValues.flatMap((value) => value.split('\n')).map((line) => line.trim());
    this.secrets = lines
      .filter((line) => line.length >= MIN_SECRET_LENGTH)
      .flatMap(listEncodings)
      .sort((a, b) => b.length - a.length);
  }

  /** Masks the values of the Secrets, and credentials in URLs and in config directives. */
  private redactCredentials(text: string): string {
    let masked = text;
    for (const secret of this.secrets) masked = masked.replaceAll(secret, MASK);
    return masked
      .replaceAll(URL_CREDENTIALS, `${MASK}@`)
      .replaceAll(SECRET_DIRECTIVE, `$1 ${MASK}`);
  }

  /** Masks credentials, and the data that a log can quote. */
  public redactLog(text: string): string {
    return this.redactCredentials(
      text
        .replaceAll(CRASH_DATA, `${MASK}\n`)
        .replaceAll(DIFFERENT_KEYS, `DIFFERENT keys: ${MASK}`)
        .replaceAll(EXPORTER_DEBUG, `$1 ${MASK}`)
        .replaceAll(QUOTED_DATA, `$1 ${MASK}`),
    );
  }

  /** Returns a redacted copy of any JSON value. */
  public redactObject<T extends object>(root: T): T {
    return JSON.parse(JSON.stringify(root), (field, value) => this.redactField(root, field, value));
  }

  /**
   * The reviver for `JSON.parse`, which calls it for every field of `root`, innermost first.
   *
   * @returns the new value, or undefined to remove the field
   */
  private redactField(root: object, field: string, value: unknown): unknown {
    const isFromLibrary = ({ name }: { name: string }) =>
      isLibraryContainer(name, root, this.topology);
    if (field === 'managedFields') return undefined;
    if (field === 'annotations') return maskValues(value as object);
    if (CONTAINER_FIELDS.includes(field))
      return (value as Container[]).map((container) =>
        isFromLibrary(container)
          ? redactLibraryContainer(container)
          : summarizeContainer(container),
      );
    if (CONTAINER_STATUS_FIELDS.includes(field))
      return (value as ContainerStatus[]).map((status) =>
        isFromLibrary(status) ? status : summarizeStatus(status),
      );
    if (typeof value !== 'string') return value;
    return QUOTING_FIELDS.includes(field) ? this.redactLog(value) : this.redactCredentials(value);
  }
}

const maskValues = (fields: object) =>
  Object.fromEntries(Object.keys(fields).map((name) => [name, MASK]));

/** Masks what users can add to the library's containers, which is variables. */
function redactLibraryContainer(container: Container): Container {
  return { ...container, env: container.env?.map(redactVariable) };
}

/** The library's variables that hold no secret, such as `RELEASE` or `POLL_SECONDS`. */
const HARMLESS_VARIABLE = /^(MEMBERS|RELEASE|NAMESPACE|BACKUP|RETENTION|\w+_SECONDS)$/;

function redactVariable(variable: EnvVar): EnvVar {
  const isHarmless = variable.value === undefined || HARMLESS_VARIABLE.test(variable.name);
  return isHarmless ? variable : { ...variable, value: MASK };
}

/** The fields of a user's container that cannot hold a secret. */
function summarizeContainer({ name, image, resources, volumeMounts }: Container): Container {
  return { name, image, resources, volumeMounts };
}

function summarizeStatus({ name, ready, restartCount }: ContainerStatus): Partial<ContainerStatus> {
  return { name, ready, restartCount };
}
