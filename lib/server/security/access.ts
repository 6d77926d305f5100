import { checkArguments } from '../../core';
import { isReadWriteRule } from './acl-syntax';

/** Maps each command to its ACL categories, such as `@write @slow`. */
export interface CommandCategories {
  readonly [command: string]: string;
}

/**
 * Commands that get around a user's key patterns, although they are not in `@dangerous`. Functions
 * and scripts are shared by all users. With `GEORADIUS ... STORE shop:1 STORE other`, most servers
 * check the permission for `shop:1`, but overwrite `other`.
 */
export const BYPASSING_COMMANDS: CommandCategories = {
  'function|load': '@write @slow @scripting',
  'function|delete': '@write @slow @scripting',
  'function|flush': '@write @slow @scripting',
  'function|restore': '@write @slow @scripting',
  'script|flush': '@slow @scripting',
  georadius: '@write @geo @slow',
  georadiusbymember: '@write @geo @slow',
};

/**
 * Commands in `@dangerous` that common frameworks need: BullMQ and its dashboards list workers, and
 * Rails and others use SORT. Its BY and GET options, which read other keys, work only for a user
 * that may read all keys.
 */
export const FRAMEWORK_COMMANDS = ['+client|list', '+sort', '+sort_ro'];

/** SCRIPT DEBUG blocks the server for all clients, but is not in `@dangerous`. */
const DENY_SCRIPT_DEBUG = '-script|debug';

/** The rules that allow SCRIPT DEBUG without naming it. */
const RULES_IMPLYING_SCRIPT_DEBUG = ['+@all', '+@scripting', '+@slow', '+script'];

/** The ACL categories of the XREADGROUP command. */
export const XREADGROUP_CATEGORIES = '@write @stream @slow @blocking';

/** A user's ACL permissions. */
export interface AclRights {
  /** All command rules in ACL syntax, including those that the library adds: `-@all`, `+get`. */
  readonly rules: string[];
  /** Only the rules that the user passed to `AclAccess.commands()`; empty for any other access. */
  readonly listed: string[];
  /** Whether the user may only read keys. */
  readonly readsOnly: boolean;
  /** Whether the user may log in to Redis, rather than only look up the master. */
  readonly onRedis: boolean;
  /** Whether the user may use all keys and all channels. */
  readonly unlimited: boolean;
  /** Additional rules for a user that may write all keys. */
  readonly rulesForAllKeys: string[];
  /** Additional rules for a user that may write only some keys. */
  readonly rulesForSomeKeys: string[];
}

/**
 * The commands that an ACL user may run. Key and channel permissions are separate props of the
 * user.
 */
export class AclAccess {
  /**
   * Allows all data, pub/sub, transaction and scripting commands. Admin and dangerous commands such
   * as FLUSHALL, KEYS, CONFIG and SHUTDOWN are denied. A user with write access to all keys may
   * also run FLUSHDB, which caches rely on. A user who is limited to some keys cannot run FLUSHDB,
   * modify functions or flush scripts, because that would affect other users. Such a user must also
   * use GEOSEARCH instead of GEORADIUS and GEORADIUSBYMEMBER.
   *
   * @example
   * const users = [{ name: 'shop', keys: ['*'], access: AclAccess.readWrite() }];
   * new Redis(chart, 'redis', { auth: Auth.acl({ users }) });
   */
  public static readWrite(): AclAccess {
    return new AclAccess({
      rules: ['+@all', '-@admin', '-@dangerous', DENY_SCRIPT_DEBUG, ...FRAMEWORK_COMMANDS],
      rulesForAllKeys: ['+flushdb'],
      rulesForSomeKeys: Object.keys(BYPASSING_COMMANDS).map((command) => `-${command}`),
    });
  }

  /**
   * Allows read commands, subscriptions and client-side caching. The user's keys are read-only.
   *
   * @example
   * const users = [{ name: 'reports', keys: ['*'], access: AclAccess.readOnly() }];
   * new Redis(chart, 'redis', { auth: Auth.acl({ users }) });
   */
  public static readOnly(): AclAccess {
    const rules = [
      '-@all',
      '+@read',
      '+@transaction',
      '+subscribe',
      '+psubscribe',
      '+unsubscribe',
      '+punsubscribe',
      '+client|tracking',
      '+client|caching',
      '-@dangerous',
    ];
    return new AclAccess({ rules, readsOnly: true });
  }

  /**
   * Allows only the listed commands, plus connection commands such as PING, SELECT, INFO and ROLE.
   * To deny a connection command, list it with a minus sign. A rule can allow a whole command
   * category, such as `+@write`. Some categories contain commands that ignore key patterns, such as
   * FLUSHALL. Add `-@dangerous` to exclude those commands.
   *
   * @param rules command rules in ACL syntax, applied in order: `+get`, `+@hash`, `-hgetall`,
   * `+script|load`
   * @limit rules: aclRule
   * @throws if a rule is not an ACL command rule; the `Redis` constructor throws if the engine does
   * not know a command or category
   * @see https://valkey.io/topics/acl/
   * @example
   * const users = [{ name: 'queue', keys: ['*'], access: AclAccess.commands(['+@list', '+del']) }];
   * new Redis(chart, 'redis', { auth: Auth.acl({ users }) });
   */
  public static commands(rules: string[]): AclAccess {
    checkArguments('AclAccess.commands', 'access', { rules });
    const allRules = ['-@all', ...rules];
    const impliesScriptDebug = rules.some((rule) => RULES_IMPLYING_SCRIPT_DEBUG.includes(rule));
    const namesScriptDebug = rules.includes('+script|debug');
    if (impliesScriptDebug && !namesScriptDebug) allRules.push(DENY_SCRIPT_DEBUG);
    return new AclAccess({ rules: allRules, listed: [...rules] });
  }

  /**
   * Allows only looking up the master, with no access to Redis. Intended for a monitor or a proxy.
   * A release with one member refuses it.
   *
   * @example
   * const users = [{ name: 'monitor', access: AclAccess.discoveryOnly() }];
   * new Redis(chart, 'redis', { auth: Auth.acl({ users }) });
   */
  public static discoveryOnly(): AclAccess {
    return new AclAccess({ rules: [], onRedis: false });
  }

  /**
   * Allows all commands on all keys and channels, for administrators. Such a user can also change
   * settings that the release manages.
   *
   * @example
   * const users = [{ name: 'admin', access: AclAccess.unrestricted() }];
   * new Redis(chart, 'redis', { auth: Auth.acl({ users }) });
   */
  public static unrestricted(): AclAccess {
    return new AclAccess({ rules: ['+@all'], unlimited: true });
  }

  private readonly rights: AclRights;

  private constructor(rights: Partial<AclRights> & Pick<AclRights, 'rules'>) {
    this.rights = {
      listed: [],
      readsOnly: false,
      onRedis: true,
      unlimited: false,
      rulesForAllKeys: [],
      rulesForSomeKeys: [],
      ...rights,
    };
  }

  /**
   * The user's permissions in the ACL files.
   *
   * @internal
   */
  public _rights(): AclRights {
    return this.rights;
  }
}

/**
 * Whether a user's rules in an ACL file allow every command that they do not deny, as those of
 * `AclAccess.readWrite()` and `AclAccess.unrestricted()` do.
 */
export function allowsAllByDefault(rules: readonly string[]): boolean {
  return rules.includes('+@all');
}

/**
 * Whether a user's rules in an ACL file allow all read commands and no writable key, as those of
 * `AclAccess.readOnly()` do.
 */
export function allowsOnlyReads(rules: readonly string[]): boolean {
  return rules.includes('+@read') && !rules.some(isReadWriteRule);
}
