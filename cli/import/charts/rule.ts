// Each supported chart has a table that gives a rule for each of its keys. These are the kinds of
// rules, and the functions with which the tables are written.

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
  /** Whether the key is dangerous when it is off, rather than when it is on. */
  readonly ifOff?: boolean;
}

/**
 * A name for what a key means, whatever the chart calls it. The code in `cli/import/props` reads
 * the key by this name, because its prop depends on other keys too.
 */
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
  // The five sources of directives, in the order in which the server reads them.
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

export function isCopied(rule: Rule): rule is Copied {
  return typeof rule === 'object' && 'prop' in rule;
}

export function isDirective(rule: Rule): rule is Directive {
  return typeof rule === 'object' && 'directive' in rule;
}

export function isSwitch(rule: Rule): rule is Switch {
  return typeof rule === 'object' && 'switches' in rule;
}

export function isHarmless(rule: Rule): rule is Harmless {
  return typeof rule === 'object' && 'harmless' in rule;
}

export function isDangerous(rule: Rule): rule is Dangerous {
  return typeof rule === 'object' && 'dangerous' in rule;
}

/** Returns the function that makes the rules for props of one type, as in `text('masterName')`. */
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
export const harmless = (why: string): Rule => ({ harmless: why });
export const dangerous = (why: string): Rule => ({ dangerous: why });

/** The same rule for several keys, which white space separates. */
export function sameRule(keys: string, rule: Rule): Keys {
  return Object.fromEntries(keys.split(/\s+/).map((key) => [key, rule]));
}

/** Nests a table's keys under another key. */
export function underKey(parent: string, keys: Keys): Keys {
  return Object.fromEntries(Object.entries(keys).map(([key, rule]) => [`${parent}.${key}`, rule]));
}

/** Marks whole sections as harmless, because the chart does not read them. Spaces separate them. */
export function withoutSections(keys: Keys, sections: string, why: string): Keys {
  const names = sections.split(' ');
  const isKept = (key: string) => !names.some((name) => key.startsWith(`${name}.`));
  const keptKeys = Object.fromEntries(Object.entries(keys).filter(([key]) => isKept(key)));
  return { ...keptKeys, ...sameRule(sections, harmless(why)) };
}

/**
 * The requests and limits under a `resources` key.
 *
 * @param container the prop with the container's resources, such as `resources.redis`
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
