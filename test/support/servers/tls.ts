// A release with TLS on this machine.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Tls } from '../../../lib';
import { Authority } from './certificates';
import { PASSWORD } from './workloads';

export const SERVER_NAME = 'redis.shop.svc';

export const createAuthority = (name?: string): Authority =>
  new Authority(mkdtempSync(join(tmpdir(), 'authority-')), name);

/** The options of a release whose certificate, like the guide's, names no member's address. */
export function tlsSetup(authority = createAuthority()) {
  const certificate = authority.sign({ name: SERVER_NAME, serial: 1 });
  return {
    redis: { tls: Tls.fromSecret('redis-tls') },
    secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': { ...certificate } },
    client: { password: PASSWORD, tls: authority.client(SERVER_NAME) },
  };
}
