// Each supported chart has a table that gives a rule for each of its keys. These are the kinds of
// rules, and the functions with which the tables are written. For example:
//
// - `'sentinel.masterSet': text('masterName')` copies the key's value to the prop `masterName`.
// - `'image.tag': 'imageTag'` names an input, which the code in `cli/import/props` converts.
// - `kubeVersion: harmless('...')` leaves the key out, and says why nothing is lost.

/** How the importer handles a chart key. */
export type Rule = Copied | Directive | Switch | InputName | Harmless | Dangerous;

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
  /** Why the key is dangerous although it is copied. */
  readonly caution?: string;
}

/** The value is the argument of a redis.conf directive. */
interface Directive {
  readonly directive: string;
}

/** The key is a toggle, off by default. If it is on, it enables a prop, as in `proxy: {}`. */
interface Switch {
  readonly switches: string;
}

/** The key is not converted, and nothing is lost. The text says why. */
interface Harmless {
  readonly harmless: string;
}

/** The key is not converted, so the user must decide. The text says what to do instead. */
export interface Dangerous {
  readonly dangerous: string;
  /** Whether the key is dangerous when it is off, rather than when it is on. */
  readonly isDangerousWhenOff?: boolean;
  /** Whether any value has an effect, even `"false"`, as in annotations. */
  readonly isAlwaysOn?: boolean;
}

/**
 * A name for what a key means, whatever the chart calls it. The code in `cli/import/props` reads
 * the key by this name, because its prop depends on other keys too.
 */
export type InputName =
  // Names. `name` is the chart's `fullnameOverride`.
  | 'name'
  | 'nameOverride'
  // Counts. `members` includes the master, `replicas` does not, and `nodes` is for all shards.
  | 'members'
  | 'masters'
  | 'replicas'
  | 'nodes'
  | 'replicasPerShard'
  // The server's image.
  | 'imageRegistry'
  | 'imageRepository'
  | 'imageTag'
  | 'imageDigest'
  | 'pullSecrets'
  // Passwords. `sentinelAuth` makes Sentinel ask for the server's password, whereas
  // `sentinelPasswordEnabled` gives it a password of its own.
  | 'auth'
  | 'password'
  | 'sentinelAuth'
  | 'sentinelPassword'
  | 'sentinelPasswordEnabled'
  // ACL users as a list, a map or the text of an ACL file, and the Secret with their passwords.
  | 'aclUsers'
  | 'aclUserMap'
  | 'aclFile'
  | 'aclSecret'
  // TLS. `tlsRequireClientCert` is a boolean, whereas the `AuthClients` inputs are "yes" or "no".
  | 'tlsGenerated'
  | 'tlsVolume'
  | 'tlsRequireClientCert'
  | 'tlsAuthClients'
  | 'tlsPort'
  | 'sentinelTlsAuthClients'
  | 'sentinelTlsPort'
  // The five sources of the server's directives, in the order in which it reads them.
  | 'earlyConf'
  | 'redisConf'
  | 'memberConf'
  | 'flags'
  | 'disabledCommands'
  // Sentinel's directives.
  | 'sentinelConf'
  // The pods and their volumes.
  | 'persistence'
  | 'storageClass'
  | 'resourcesPreset'
  | 'affinity'
  | 'antiAffinity'
  | 'topologySpread'
  | 'securityContext'
  | 'env'
  // The metrics exporter.
  | 'exporterRegistry'
  | 'exporterRepository'
  | 'exporterTag'
  | 'exporterEnv'
  | 'exporterArguments'
  | 'proxyMetrics'
  // The NetworkPolicy: whether it exists, and whom it admits.
  | 'policyEnabled'
  | 'proxyPolicyEnabled'
  | 'allowAnyClient'
  | 'allowAnyScraper'
  | 'clientNamespaces'
  | 'clientPods'
  | 'metricsNamespaces'
  | 'metricsPods'
  | 'ingress'
  // Any port of a server, a Sentinel or a Service.
  | 'port';

/**
 * A chart's rules by key. A key also covers any keys under it that have no rule of their own. If a
 * key ends in `.enabled` and is false, the other keys of its section have no effect.
 *
 * If two keys set the same single value, the first in the table wins. Lists and maps are merged,
 * except for the entries in which a master and its replicas differ: see props/roles.ts.
 */
export interface Keys {
  readonly [key: string]: Rule;
}

export function isHarmless(rule: Rule): rule is Harmless {
  return typeof rule === 'object' && 'harmless' in rule;
}

/** Makes a shorthand for `Copied` rules of one type: `text('masterName')` copies to that prop. */
function copied(type: Copied['type']): (prop: string, caution?: string) => Rule {
  return (prop, caution) => ({ prop, type, caution });
}

export const text = copied('text');
export const number = copied('number');
/** A number of milliseconds, which becomes a duration. */
export const milliseconds = copied('milliseconds');
/** A number of seconds, which becomes a duration. */
export const seconds = copied('seconds');
export const flag = copied('flag');
/** A map of strings: labels, annotations. */
export const stringMap = copied('stringMap');
export const list = copied('list');
export const enumValue = copied('enumValue');
export const enumValues = copied('enumValues');
export const directive = (name: string): Rule => ({ directive: name });
export const switches = (prop: string): Rule => ({ switches: prop });
export const harmless = (reason: string): Rule => ({ harmless: reason });
export const dangerous = (reason: string): Rule => ({ dangerous: reason });

/** Gives several keys the same rule. The keys are separated by white space: `'command args'`. */
export function sameRule(keys: string, rule: Rule): Keys {
  return Object.fromEntries(keys.split(/\s+/).map((key) => [key, rule]));
}

/** Nests a table's keys under another key: under `tls`, `enabled` becomes `tls.enabled`. */
export function underKey(parent: string, keys: Keys): Keys {
  return Object.fromEntries(Object.entries(keys).map(([key, rule]) => [`${parent}.${key}`, rule]));
}

/**
 * Replaces all rules in some sections with a harmless one, because the chart does not read them.
 *
 * @param sections the keys of the sections, separated by spaces
 */
export function ignoreSections(keys: Keys, sections: string, reason: string): Keys {
  const names = sections.split(' ');
  const isKept = (key: string) => !names.some((name) => key.startsWith(`${name}.`));
  const keptKeys = Object.fromEntries(Object.entries(keys).filter(([key]) => isKept(key)));
  return { ...keptKeys, ...sameRule(sections, harmless(reason)) };
}

/**
 * The rules for the requests and limits of a container.
 *
 * @param container the prop with the container's resources, such as `resources.redis`
 * @param key the chart's key for them
 */
export function resources(container: string, key = 'resources'): Keys {
  const quantities = (suffix: 'Request' | 'Limit'): Keys => ({
    cpu: text(`${container}.cpu${suffix}`),
    memory: text(`${container}.memory${suffix}`),
    'ephemeral-storage': text(`${container}.ephemeralStorage${suffix}`),
  });
  return {
    ...underKey(`${key}.requests`, quantities('Request')),
    ...underKey(`${key}.limits`, quantities('Limit')),
  };
}
