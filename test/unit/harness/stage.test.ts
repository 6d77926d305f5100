import { existsSync } from 'node:fs';
import { master, play, type Scene, when } from '../../support/stage';
import { whyUnavailable } from '../../support/stage/run';

function trace(script: string, changes: Scene = {}): Promise<string> {
  const files = { 'library.sh': '', 'test.sh': `. /etc/redis/library.sh\n${script}` };
  return play(files, 'test.sh', when('* INFO', master()), changes);
}

// Otherwise, the stage has reported why it cannot run.
if (whyUnavailable() === undefined)
  describe('a staged script', () => {
    test('gets only the sections of INFO that it asks for', async () => {
      const lines = await trace('cli INFO server keyspace');
      expect(lines.match(/^\w+(?=:)/gm)).toEqual(['run_id', 'db0']);
    });

    test('gets all sections of INFO if it names none', async () => {
      expect(await trace('cli INFO')).toMatch(/run_id:.*loading:.*role:.*db0:/s);
    });

    test('gets OK for a real command without a prepared reply', async () => {
      expect(await trace('cli CONFIG SET maxmemory 0')).toMatch(/^OK$/m);
    });

    test.each(['REPLICOF NO ONE', 'CONFIG STE maxmemory 0', 'SENTINEL FAILOVR redis'])(
      'fails its test by sending %s',
      (command) => expect(trace(`cli ${command}`)).rejects.toThrow(/not known/),
    );

    test("fails its test if it never gets the test's reply", () =>
      expect(trace('cli PING', when('peer PING', null))).rejects.toThrow(/never got.*peer PING/));

    test('fails its test if a reply that should change does not', () => {
      const scene = when('self PING', { first: 'PONG', after: 'sleep', later: null });
      return expect(trace('cli PING', scene)).rejects.toThrow(/never got.*self PING/);
    });

    test("has the container's folders, and does not write to this machine's", async () => {
      expect(await trace('touch /data/staged')).toContain('file /data/staged');
      expect(existsSync('/data/staged')).toBe(false);
    });
  });
