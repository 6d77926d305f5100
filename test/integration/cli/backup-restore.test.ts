import { cluster, created, expectNoHelpers, restore } from '../../support/cli/backup-restore';
import type { Call } from '../../support/cli/kubectl';
import { CTRL_C, DOWN, ENTER, inTerminal } from '../../support/cli/terminal';

describe('restore', () => {
  it('wants the name typed, and deletes its helper on Ctrl-C', async () => {
    for (const [key, code] of [
      [`yes${ENTER}`, 1],
      [CTRL_C, 130],
    ] as const) {
      const calls: Call[] = [];
      const kubectl = cluster({ instead: (call) => void calls.push(call) });
      const keys = [[/4001 keys.*confirm\./s, key] as const];
      expect(await inTerminal(restore(), { kubectl, keys })).toMatchObject({ code });
      expect(calls.filter(({ args }) => args.includes('replace.sh'))).toEqual([]);
      expect(created(calls, 'Job')).toHaveLength(1);
      expectNoHelpers(calls);
    }
  });

  it.each([
    ['the newest by default', ENTER, '2026-12-25T02-00-09Z'],
    ['or the one before', DOWN + ENTER, '2026-12-24T02-00-10Z'],
  ])('asks which backup "latest" means after a drop in keys: %s', async (_, key, name) => {
    const { screen } = await inTerminal([...restore('latest'), '--dry-run'], {
      kubectl: cluster(),
      keys: [[/Which backup/, key]],
    });
    expect(screen).toMatch(new RegExp(`Backup: .* in ${name}`));
  });
});

describe('backup', () => {
  it('asks in a terminal, and creates no Job without a yes', async () => {
    const calls: Call[] = [];
    const { screen, code } = await inTerminal(['backup', 'create'], {
      kubectl: cluster({ instead: (call) => void calls.push(call) }),
      keys: [[/Back up redis\?/, 'n']],
    });
    expect(screen).toContain('not confirmed');
    expect(code).toBe(1);
    expect(calls.filter(({ line }) => /^create (?!.*--dry-run)/.test(line))).toEqual([]);
  });
});

describe('promote', () => {
  const chosen = (calls: readonly Call[]) =>
    calls.filter(({ line }) => line.endsWith('/choose-copy.sh')).map(({ args }) => args[1]);

  it('shows all copies, and promotes the one that the user picks', async () => {
    const calls: Call[] = [];
    const { screen, code } = await inTerminal(['promote', '--no-save'], {
      kubectl: cluster({ isMasterLost: true, instead: (call) => void calls.push(call) }),
      keys: [
        [/want to keep/, DOWN + ENTER],
        [/confirm\./, `redis${ENTER}`],
      ],
    });
    expect(screen).toMatch(/redis-0 +down[\s\S]*TIE/);
    expect(screen).not.toContain('kubectl');
    expect(code).toBe(0);
    expect(chosen(calls)).toEqual(['redis-2']);
  });
});
