import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Engine, Tls } from '../../lib';
import { installedSuite } from '../support/e2e/suite';
import { Authority } from '../support/servers/certificates';

// A failover with TLS, for clients that verify the members' certificate.

const folder = mkdtempSync(join(tmpdir(), 'tls-'));
afterAll(() => rmSync(folder, { recursive: true }));

const authority = new Authority(folder);
const secret = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'redis-tls' },
  stringData: authority.sign({ name: 'redis', serial: 1 }),
};
const props = { tls: Tls.fromSecret('redis-tls') };
const { release, survives } = installedSuite(Engine.valkey('9.1'), props, secret);
release.connection = { ...release.connection, tls: authority.client('redis') };

survives('deleted');
