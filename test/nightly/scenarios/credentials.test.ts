import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Tls } from '../../../lib';
import { describeReport } from '../../support/load';
import { Authority } from '../../support/servers/certificates';
import { TLS_ENGINE } from '../../support/servers/engines';
import { PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

test('a CA changes its key while clients write, in the three steps of the docs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'authority-'));
  const [old, next] = ['old', 'next'].map((name) => ({
    ...new Authority(folder, name).sign({ name: 'redis.shop.svc', serial: 1 }),
  }));
  const both = old['ca.crt'] + next['ca.crt'];
  const tls = { ca: both, servername: 'redis.shop.svc' };
  const secrets = { redis: { 'redis-password': PASSWORD }, 'redis-tls': old };
  await withRelease(
    TLS_ENGINE,
    { redis: { tls: Tls.fromSecret('redis-tls') }, secrets, client: { password: PASSWORD, tls } },
    async (release) => {
      const load = await release.load();
      for (const files of [{ ...old, 'ca.crt': both }, { ...next, 'ca.crt': both }, next]) {
        release.changeSecret('redis-tls', files);
        for (const ordinal of [2, 1, 0]) {
          await release.restart(ordinal);
          await release.settled();
        }
      }
      const report = await load.finish();
      process.stderr.write(`figure: ${describeReport('another authority', report)}\n`);
      expect(report.lost).toBe(0);
      expect(
        await release.ask(0, (redis) => redis.ping(), { tls: { ...tls, ca: next['ca.crt'] } }),
      ).toBe('PONG');
    },
  );
});
