import { checkType, namespaceName, refuse } from '../../core';

// Hostnames contain the namespace, where a lazy value would become `[object Object]`.
export function checkNamespace(namespace: unknown): string {
  checkType('string', 'namespace', namespace);
  return namespaceName('namespace', namespace as string);
}

export function checkMembers(members: number): number {
  if (Number.isInteger(members) && members >= 1 && members <= 9 && members % 2 === 1)
    return members;
  let reason = 'must be a whole number';
  if (Number.isInteger(members)) {
    if (members < 1) reason = 'a release has at least one member';
    else if (members > 9) reason = 'more than nine Sentinels slow down elections and add no safety';
    else if (members === 2)
      reason = 'losing one of two members leaves no majority, so failover is impossible';
    else
      reason =
        `${members} members tolerate no more failures than ${members - 1}: a majority is ` +
        `${members / 2 + 1}`;
  }
  return refuse({
    prop: 'members',
    reason,
    got: members,
    allowed: '1 (development), 3, 5, 7 or 9',
    fix: 'use 3, or 5 to tolerate two failures',
  });
}

export function checkMasterName(name: string): string {
  // The characters that Sentinel accepts: sentinel.c, createSentinelRedisInstance. The length is a
  // limit of this library, because every hello message contains the name.
  if (/^[a-zA-Z0-9._-]{1,63}$/.test(name)) return name;
  return refuse({
    prop: 'masterName',
    reason: 'not a valid Sentinel master name',
    got: name,
    allowed: '1 to 63 letters, digits, dots, dashes and underscores',
    fix: "leave it out to use the release's name",
  });
}

export function checkName(name: string): void {
  if (name !== 'kubernetes') return;
  refuse({
    prop: 'name',
    reason: 'its Service would override KUBERNETES_SERVICE_HOST in every pod of the namespace',
    got: name,
    allowed: 'any other name',
    fix: "set a name like 'redis'",
  });
}
