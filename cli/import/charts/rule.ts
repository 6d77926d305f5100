/** How the importer handles a chart key. */
export type Rule = Copied | Directive | Switch | InputName | Omitted;

/** The value is copied to a prop. */
export interface Copied {
  /** The prop's dotted path in a release file. */
  readonly prop: string;
  /**
   * The prop's type, needed because values files often quote numbers and booleans. `enumValue`
   * converts Kubernetes spelling (`LoadBalancer`) to a member name (`LOAD_BALANCER`), and
   * `enumValues` does so for a list.
   */
  readonly type:
    | 'text'
    | 'number'
    | 'milliseconds'
    | 'seconds'
    | 'flag'
    | 'stringMap'
    | 'list'
    | 'enumValue'
    | 'enumValues';
  /** An additional note for the report. */
  readonly note?: string;
}

/** The value is the argument of a redis.conf directive. */
export interface Directive {
  readonly directive: string;
}

/** The value enables or disables props, including everything under them. */
export interface Switch {
  /**
   * The paths of the props in a release file. The first prop may be an empty map; the others exist
   * only together with it.
   */
  readonly switches: readonly [string, ...string[]];
}

/** A named input that `cli/import/props` combines with others to produce a prop. */
export type InputName =
  | 'name'
  | 'nameOverride'
  | 'architecture'
  | 'sentinel'
  | 'members'
  | 'replicas'
  | 'imageRegistry'
  | 'imageRepository'
  | 'imageTag'
  | 'imageDigest'
  | 'pullSecrets'
  | 'auth'
  | 'password'
  | 'sentinelAuth'
  | 'sentinelPassword'
  | 'sentinelPasswordEnabled'
  | 'acl'
  | 'aclUserMap'
  | 'aclFile'
  | 'aclUsers'
  | 'aclSecret'
  | 'tlsGenerated'
  | 'tlsClients'
  | 'tlsPort'
  | 'sentinelTlsPort'
  | 'persistence'
  | 'storageClass'
  | 'retention'
  | 'preset'
  | 'redisConf'
  | 'memberConf'
  | 'flags'
  | 'disabledCommands'
  | 'sentinelConf'
  | 'affinity'
  | 'antiAffinity'
  | 'spread'
  | 'securityContext'
  | 'budget'
  | 'env'
  | 'sentinelEnv'
  | 'exporterRegistry'
  | 'exporterRepository'
  | 'exporterTag'
  | 'exporterEnv'
  | 'exporterArguments'
  | 'policy'
  | 'openPolicy'
  | 'openMetrics'
  | 'metricsNamespaces'
  | 'metricsPods'
  | 'clientNamespaces'
  | 'clientPods'
  | 'ingress'
  | 'port';

/** The value is not carried over to the release. */
export interface Omitted {
  readonly omitted: 'without effect' | 'not needed' | 'not possible' | 'dangerous';
  /** The reason, and what to do instead. */
  readonly why: string;
}

/** A chart's rules by key. A key also covers any keys under it that have no rule of their own. */
export interface Keys {
  readonly [key: string]: Rule;
}

export const text = (prop: string, note?: string): Rule => ({ prop, type: 'text', note });
export const number = (prop: string): Rule => ({ prop, type: 'number' });
/** A number of milliseconds, which becomes a duration. */
export const milliseconds = (prop: string): Rule => ({ prop, type: 'milliseconds' });
/** A number of seconds, which becomes a duration. */
export const seconds = (prop: string): Rule => ({ prop, type: 'seconds' });
export const flag = (prop: string): Rule => ({ prop, type: 'flag' });
/** A map of strings: labels, annotations. */
export const stringMap = (prop: string): Rule => ({ prop, type: 'stringMap' });
export const list = (prop: string): Rule => ({ prop, type: 'list' });
export const enumValue = (prop: string, note?: string): Rule => ({ prop, type: 'enumValue', note });
export const enumValues = (prop: string): Rule => ({ prop, type: 'enumValues' });
export const directive = (name: string): Rule => ({ directive: name });
export const switches = (...props: Switch['switches']): Rule => ({ switches: props });

export const ineffective = (why: string): Rule => ({ omitted: 'without effect', why });
export const unneeded = (why: string): Rule => ({ omitted: 'not needed', why });
export const impossible = (why: string): Rule => ({ omitted: 'not possible', why });
export const dangerous = (why: string): Rule => ({ omitted: 'dangerous', why });

/** The same rule for several keys. */
export function sameRule(keys: string, rule: Rule): Keys {
  return Object.fromEntries(keys.split(' ').map((key) => [key, rule]));
}

/** Nests a table's keys under another key. */
export function underKey(key: string, keys: Keys): Keys {
  return Object.fromEntries(Object.entries(keys).map(([name, rule]) => [`${key}.${name}`, rule]));
}

/** A container's requests and limits. */
export function resources(container: string): Keys {
  const props = (suffix: string): Keys => ({
    cpu: text(`${container}.cpu${suffix}`),
    memory: text(`${container}.memory${suffix}`),
    'ephemeral-storage': text(`${container}.ephemeralStorage${suffix}`),
  });
  return { ...underKey('requests', props('Request')), ...underKey('limits', props('Limit')) };
}
