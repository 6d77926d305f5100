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
export interface Directive {
  readonly directive: string;
}

/** The value enables a prop, and is false by default. */
export interface Switch {
  readonly switches: string;
}

/** The key is not converted, and nothing is lost, for this reason. */
export interface Harmless {
  readonly harmless: string;
}

/** The key is not converted, so the user must decide. The text says what to do instead. */
export interface Dangerous {
  readonly dangerous: string;
  /** Whether it is `false` that asks for something. */
  readonly ifOff?: boolean;
}

/** A named input that `cli/import/props` combines with others to produce a prop. */
export type InputName =
  | 'name'
  | 'nameOverride'
  | 'members'
  | 'replicas'
  | 'nodes'
  | 'replicasPerShard'
  | `image${'Registry' | 'Repository' | 'Tag' | 'Digest'}`
  | 'pullSecrets'
  | 'auth'
  | 'password'
  | `sentinel${'Auth' | 'Password' | 'PasswordEnabled' | 'TlsPort' | 'TlsAuthClients' | 'Conf'}`
  | `acl${'Users' | 'UserMap' | 'File' | 'Secret'}`
  | `tls${'Generated' | 'Clients' | 'AuthClients' | 'Port'}`
  | 'persistence'
  | 'storageClass'
  | 'preset'
  // The server reads these in this order.
  | 'earlyConf'
  | 'redisConf'
  | 'memberConf'
  | 'flags'
  | 'disabledCommands'
  | 'affinity'
  | 'antiAffinity'
  | 'spread'
  | 'securityContext'
  | 'env'
  | `exporter${'Registry' | 'Repository' | 'Tag' | 'Env' | 'Arguments'}`
  | 'policy'
  | 'proxyPolicy'
  | 'openPolicy'
  | 'openMetrics'
  | `${'client' | 'metrics'}${'Namespaces' | 'Pods'}`
  | 'ingress'
  | 'port';

/**
 * A chart's rules by key. A key also covers any keys under it that have no rule of their own. If a
 * key ends in `.enabled` and is false, the other keys of its section have no effect.
 */
export interface Keys {
  readonly [key: string]: Rule;
}

const copied =
  (type: Copied['type']) =>
  (prop: string, caution?: string): Rule => ({ prop, type, caution });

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
export const harmless = (why: string): Rule => ({ harmless: why });
export const dangerous = (why: string): Rule => ({ dangerous: why });

/** The same rule for several keys, which white space separates. */
export function sameRule(keys: string, rule: Rule): Keys {
  return Object.fromEntries(keys.split(/\s+/).map((key) => [key, rule]));
}

/** Nests a table's keys under another key. */
export function underKey(key: string, keys: Keys): Keys {
  return Object.fromEntries(Object.entries(keys).map(([name, rule]) => [`${key}.${name}`, rule]));
}

/** Replaces the rules of some sections, which the chart does not read. */
export function withoutSections(keys: Keys, sections: string, why: string): Keys {
  const names = sections.split(' ');
  const isKept = (key: string) => !names.some((name) => key.startsWith(`${name}.`));
  return {
    ...Object.fromEntries(Object.entries(keys).filter(([key]) => isKept(key))),
    ...sameRule(sections, harmless(why)),
  };
}

/** The requests and limits under a `resources` key. */
export function resources(container: string, key = 'resources'): Keys {
  const props = (suffix: string): Keys => ({
    cpu: text(`${container}.cpu${suffix}`),
    memory: text(`${container}.memory${suffix}`),
    'ephemeral-storage': text(`${container}.ephemeralStorage${suffix}`),
  });
  return {
    ...underKey(`${key}.requests`, props('Request')),
    ...underKey(`${key}.limits`, props('Limit')),
  };
}
