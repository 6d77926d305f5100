import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireEngine } from '../../support/servers/engines';
import { expectHandover } from '../../support/servers/events';
import { testFaults } from '../../support/servers/fault-tests';
import { disableShortcut } from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';

describe('redis-8.2', () => testFaults('redis-8.2'));

// Only the order is slow. If the checks before it are too, they race with MAX_SILENCE_MS, after
// which failover.sh rightly leaves the failover to an election.
test('a stopping Sentinel waits for the order to fail over, even if that is slow', async () => {
  const programs = mkdtempSync(join(tmpdir(), 'slow-cli-'));
  const cli = join(requireEngine('redis-8.2').programs, 'redis-cli');
  const script = `#!/bin/sh\ncase $* in *FAILOVER*) sleep 0.25 ;; esac\nexec ${cli} "$@"\n`;
  writeFileSync(join(programs, 'redis-cli'), script, { mode: 0o755 });
  await withRelease('redis-8.2', { programs }, async (release) => {
    disableShortcut(release);
    await expectHandover(release);
  }).finally(() => rmSync(programs, { recursive: true }));
});
