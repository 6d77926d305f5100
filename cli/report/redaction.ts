import type { Json } from '../kubectl';

// What must not leave the cluster: passwords, and the keys and values in the database.

const MASK = '[redacted]';

/** The library's containers. Any other is the user's, and its spec and log may contain anything. */
const OWN_CONTAINERS =
  /^(redis|sentinel|(sentinel-)?exporter|haproxy|verification|backup|upload|download|restore|copy)$/;

export const isOwnContainer = (name: string) => OWN_CONTAINERS.test(name);

/** The parts of a crash report with commands, keys, memory or configuration. */
const CRASH_DATA =
  /^------ (\w+ CLIENT INFO|REGISTERS|DUMPING CODE|CONFIG DEBUG)[\s\S]*?(?=^------ |^=== \w+ BUG REPORT END|$(?![\s\S]))/gm;

/** Log lines in which a server quotes a command or a key. */
const QUOTED_DATA =
  /(argv\[\d+\]:|Query buffer during protocol error:|qbuf initial bytes:|after processing the command|\bkey ['"]).*/gi;

/** Masks the values of the release's Secrets in any text, and whatever looks like a credential. */
export class Redaction {
  private readonly forms: string[];

  public constructor(secretValues: readonly string[]) {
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
      .replaceAll(
        /^((?:>>> ')?(?:[\w.-]*(?:pass|password|auth|secret|token)|rename-command \S+|loadmodule \S+)) \S.*/gm,
        `$1 ${MASK}`,
      );
  }

  public log(text: string): string {
    return this.text(
      text.replaceAll(CRASH_DATA, `${MASK}\n`).replaceAll(QUOTED_DATA, `$1 ${MASK}`),
    );
  }

  /** Returns a redacted copy of any JSON value. */
  public value(value: Json): Json {
    return JSON.parse(JSON.stringify(value), (key, each) => {
      if (key === 'managedFields') return undefined;
      if (key === 'annotations')
        return Object.fromEntries(Object.keys(each).map((name) => [name, MASK]));
      if (/^(initC|ephemeralC|c)ontainers$/.test(key)) return each.map(containerOf);
      if (/^(initC|c)ontainerStatuses$/.test(key)) return each.map(statusOf);
      if (key === 'message' && typeof each === 'string') return this.log(each);
      return typeof each === 'string' ? this.text(each) : each;
    });
  }
}

function containerOf(container: Json): Json {
  const { name, image, resources, volumeMounts, env } = container;
  if (!isOwnContainer(name)) return { name, image, resources, volumeMounts };
  // Users add variables to the library's containers too.
  const isHarmless = ({ name, value }: Json) =>
    value === undefined || /^(MEMBERS|RELEASE|NAMESPACE|BACKUP|RETENTION|\w+_SECONDS)$/.test(name);
  return {
    ...container,
    env: env?.map((each: Json) => (isHarmless(each) ? each : { ...each, value: MASK })),
  };
}

function statusOf(status: Json): Json {
  const { name, ready, restartCount } = status;
  return isOwnContainer(name) ? status : { name, ready, restartCount };
}
