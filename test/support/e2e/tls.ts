import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Tls } from '../../../lib';
import { Authority } from '../servers/certificates';

/** What a release with TLS needs: its props, its Secret, and the options of its clients. */
export function createTlsSetup(rsaBits?: number) {
  const folder = mkdtempSync(join(tmpdir(), 'tls-'));
  const authority = new Authority(folder);
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'redis-tls' },
    stringData: authority.sign({ name: 'redis', serial: 1, rsaBits }),
  };
  const client = authority.client('redis');
  rmSync(folder, { recursive: true });
  return { props: { tls: Tls.fromSecret('redis-tls') }, secret, client };
}
