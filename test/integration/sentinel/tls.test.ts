// TLS on a current Redis. The builds in TEST_ENGINES may lack TLS, so this uses the one that
// tools/testing/test-programs.sh installs.

import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Tls } from '../../../lib';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { engineIn, type InstalledEngine, programFolder } from '../../support/servers/engines';
import { LocalRelease, PASSWORD } from '../../support/servers/release';
import { expectShortcut } from '../../support/servers/shortcut';
import { withLogs } from '../../support/servers/with-release';

const PROGRAM = 'redis-server-tls';
const SERVER_NAME = 'redis.shop.svc';

function findEngine(): InstalledEngine | undefined {
  const folder = programFolder(PROGRAM);
  if (folder === undefined) return undefined;
  return engineIn(dirname(realpathSync(join(folder, PROGRAM))));
}

const engine = findEngine();

if (engine === undefined) {
  notRun(`TLS on a current Redis: no ${PROGRAM} in PATH; run tools/testing/test-programs.sh`);
} else {
  test(`${engine.name}: a planned stop with TLS takes the shortcut, and loses nothing`, async () => {
    const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
    const certificate = authority.sign({ name: SERVER_NAME, serial: 1 });
    const release = new LocalRelease({
      engine,
      redis: { tls: Tls.fromSecret('redis-tls') },
      secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': { ...certificate } },
      client: { password: PASSWORD, tls: authority.client(SERVER_NAME) },
    });
    try {
      release.start();
      await withLogs(release, () => expectShortcut(release));
    } finally {
      await release.close();
    }
  });
}
