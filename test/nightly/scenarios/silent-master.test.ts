// With TLS, failover.sh may replace a master until the master has been silent for 5 s.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Tls } from '../../../lib';
import { LOGGED } from '../../support/logged';
import { type Crash, withCrash } from '../../support/servers/announcement';
import { Authority } from '../../support/servers/certificates';
import { TLS_ENGINE } from '../../support/servers/engines';
import { awaitSuccessor } from '../../support/servers/events';
import { until } from '../../support/servers/poll';
import { fieldValue, PASSWORD } from '../../support/servers/release';

function withTlsCrash(attack: (crash: Crash) => Promise<boolean>): Promise<void> {
  const name = 'redis.shop.svc';
  const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
  const files = { ...authority.sign({ name, serial: 1 }) };
  const props = {
    redis: { tls: Tls.fromSecret('redis-tls') },
    secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': files },
    client: { password: PASSWORD, tls: { ca: files['ca.crt'], servername: name } },
  };
  return withCrash(attack, props, TLS_ENGINE);
}

async function crashAfterSilence(crash: Crash, milliseconds: number): Promise<void> {
  const { release, master } = crash;
  release.pod(master).container('redis').signal('STOP');
  await until('the silence', 60, async () => {
    const fields = (await release.askSentinel(master, 'MASTER', 'redis')) as string[];
    return Number(fieldValue(fields, 'last-ok-ping-reply')) > milliseconds;
  });
  await crash.run();
  await awaitSuccessor(release, master);
}

test('a master that hangs for 2 s and then crashes needs no election', () =>
  withTlsCrash(async (crash) => {
    await crashAfterSilence(crash, 2000);
    return crash.wasFirst;
  }));

test('a master that hangs for half of downAfter and then crashes is left to an election', () =>
  withTlsCrash(async (crash) => {
    await crashAfterSilence(crash, 5000);
    expect(crash.log).not.toMatch(new RegExp(`${LOGGED.orderedFailover}|${LOGGED.tookShortcut}`));
    return crash.log.includes(LOGGED.silentTooLong);
  }));
