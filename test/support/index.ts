import { App, Chart, Testing } from 'cdk8s';
import { Redis, type RedisProps } from '../../lib';
import { QUIET_CONTEXT } from '../../lib/internal';
import type { SentinelReleaseProps } from '../../lib/sentinel/release';
import { SentinelRelease } from '../../lib/sentinel/release';
import { find, type Kind, type Manifest, named } from './manifests';

export * from './manifests';

/** A synthesized release, and functions to read its objects. */
export class Rendered {
  readonly objects: Manifest[];

  constructor(readonly redis: Redis) {
    this.objects = Testing.synth(Chart.of(redis));
  }

  /** The one object of a kind and name; the name defaults to that of the release. */
  object<K extends Kind>(kind: K, name: string = this.redis.name) {
    return find(this.objects, kind, name);
  }

  names(): string[] {
    return this.objects.map((object) => `${object.kind} ${object.metadata.name}`);
  }

  get statefulSet() {
    return this.object('StatefulSet').spec;
  }

  get pod() {
    return this.statefulSet.template.spec;
  }

  container(name: string) {
    return named([...this.pod.containers, ...(this.pod.initContainers ?? [])], name);
  }

  /** The ConfigMap with the members' settings. */
  get configMap() {
    return this.hashedConfigMap('config');
  }

  get scriptsConfigMap() {
    return this.hashedConfigMap('scripts');
  }

  private hashedConfigMap(part: string) {
    const prefix = `${this.redis.name}-${part}-`;
    return find(
      this.objects.filter(({ metadata }) => metadata.name.startsWith(prefix)),
      'ConfigMap',
    );
  }

  /** The files that a member mounts. */
  get files(): Record<string, string> {
    return { ...this.scriptsConfigMap.data, ...this.configMap.data };
  }

  /** The directives of a conf file without comments, one a line. */
  directives(file: string): string[] {
    return this.files[file].split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  }
}

/** A chart in its own app. Its releases do not print their warnings. */
export function createChart(namespace?: string): Chart {
  const chart = new Chart(new App(), 'test', { namespace });
  chart.node.setContext(QUIET_CONTEXT, true);
  return chart;
}

/** A release in a separate chart. */
export function render(props: RedisProps = {}, id = 'redis', namespace?: string): Rendered {
  const chart = createChart(namespace);
  return new Rendered(new Redis(chart, id, props));
}

/** The identity and settings of a release that is called `redis`. */
export function createRelease(props: SentinelReleaseProps = {}): SentinelRelease {
  return new SentinelRelease('redis', undefined, props);
}

/** The message of a refusal. */
export function refusal(build: () => unknown): string {
  try {
    build();
  } catch (error) {
    // Without the path of the release, which comes first.
    return (error as Error).message.replace(/^[\w-]*(\/[\w.-]+)+: /, '');
  }
  throw new Error('nothing was refused');
}

/**
 * The form of a refusal: the prop, what is wrong, the value got, the values allowed, the fix; no
 * final period. The word after the prop begins in lower case.
 */
export const refusalForm =
  /^[a-zA-Z][^:]*: [^A-Z].* \(got .*(, allowed: .+\); [^A-Z].*[^.]|\); [^A-Z].*[^.] \(allowed: .+\))$/s;
