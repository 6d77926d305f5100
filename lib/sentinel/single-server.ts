// What a release with `members: 1` refuses. It is a plain server, without Sentinel or replicas.

import { ifEnabled, refuse } from '../core';
import type { ApplicationUser } from '../server';
import type { RedisProps } from './redis-props';

/** Why the one server refuses a prop. The Helm chart gives the same hint. */
export const SINGLE_SERVER_REFUSAL = {
  reason: 'this needs Sentinel, and a release with one member is a plain server',
  allowed: 'with 3, 5, 7 or 9 members',
  fix: 'leave it out, or set members: 3, with development: true on a laptop',
};

/** @throws if a prop needs Sentinel or replicas */
export function checkNeedsNoSentinel(props: RedisProps): void {
  const given = {
    proxy: ifEnabled(props.proxy),
    migration: props.migration,
    'services.replicas': props.services?.replicas,
    masterName: props.masterName,
    failover: unlessEmpty(props.failover),
    sentinelConfig: unlessEmpty(props.sentinelConfig),
    'resources.sentinel': unlessEmpty(props.resources?.sentinel),
    passwordlessDiscovery: props.passwordlessDiscovery,
    'metrics.sentinel': props.metrics?.sentinel,
    'metrics.sentinelPort': props.metrics?.sentinelPort,
  };
  for (const [prop, got] of Object.entries(given)) {
    if (got) refuse({ prop, got, ...SINGLE_SERVER_REFUSAL });
  }
}

/** @throws if a user may only look up the master */
export function checkUsersNeedNoSentinel(users: readonly ApplicationUser[]): void {
  const index = users.findIndex((user) => !user.mayLogInToRedis);
  if (index === -1) return;
  refuse({ prop: `auth.users[${index}].access`, got: 'discoveryOnly', ...SINGLE_SERVER_REFUSAL });
}

function unlessEmpty(settings: object = {}): object | undefined {
  const hasValue = Object.values(settings).some((value) => value !== undefined);
  return hasValue ? settings : undefined;
}
