import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Engine, ExternalRedis, type RedisProps } from '../../../../../lib';
import { findRefusal } from '../../../../../lib/core/refusal';
import { closestLines } from '../../../../../lib/server/engine';
import { render } from '../../../../support';

const root = join(__dirname, '../../../../..');
const [{ commands }] = closestLines(Engine.redis('8.2')).lines;

/** The commands that a pattern captures in the files of some folders. */
function sent(pattern: RegExp, name: RegExp, ...folders: string[]): string[] {
  const words = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => name.test(file))
      .flatMap((file) => [...readFileSync(join(root, folder, file), 'utf8').matchAll(pattern)])
      .map(([, word]) => word.toLowerCase()),
  );
  // `COMMAND` is a placeholder in the comments of the scripts.
  return [...new Set(words)].filter((word) => commands.has(word) && word !== 'command');
}

function canDisable(command: string, props: RedisProps = {}): boolean {
  try {
    render({ ...props, redisConfig: { [`rename-command ${command}`]: '' } });
    return true;
  } catch (error) {
    if (!findRefusal(error)?.prop.startsWith('redisConfig')) throw error;
    return false;
  }
}

test('no command that a script depends on can be renamed', () => {
  const call = /\b(?:redis|redis_ok|ask_redis|ask 6379) \S+ (?:-x )?([A-Z]+)\b/g;
  const found = sent(call, /\.(sh|ts)$/, 'lib', 'cli');
  expect(found).toEqual(expect.arrayContaining(['config', 'client', 'set']));
  // dump.sh checks whether BGSAVE is renamed, and then streams the snapshot instead.
  const standby = { from: ExternalRedis.server({ host: 'east.example.com' }) };
  expect(found.filter((command) => canDisable(command, { standby }))).toEqual(['bgsave']);
});

test('no command that the proxy sends can be renamed', () => {
  const found = sent(/(?:send "|\\\\n)([A-Z]+)/g, /haproxy/, 'lib/sentinel/proxy');
  expect(found).toContain('info');
  expect(found.filter((command) => canDisable(command, { proxy: {} }))).toEqual([]);
});

test('no command that the copy Job sends can be renamed in a release that has one', () => {
  const found = sent(/'([A-Z]+)'/g, /^copy\.lua$/, 'lib/backup');
  const copy = { from: ExternalRedis.server({ host: 'old.example.com' }) };
  expect(found).toContain('restore');
  expect(found.filter((command) => canDisable(command, { copy }))).toEqual([]);
});

test('the commands that hardening guides disable can be disabled', () => {
  const usual = 'FLUSHALL FLUSHDB KEYS DEBUG SHUTDOWN SAVE BGSAVE MONITOR MIGRATE EVAL RESTORE';
  expect(usual.split(' ').filter((command) => !canDisable(command))).toEqual([]);
  expect(canDisable('SLOWLOG', { metrics: { enabled: false } })).toBe(true);
});

test('FUNCTION keeps its name if a rewrite of the append-only file writes that command', () => {
  const engine = Engine.valkey('9.1.1');
  const plain = { 'aof-use-rdb-preamble': false };
  const renamed = { 'rename-command FUNCTION': 'hidden' };
  expect(() => render({ engine, redisConfig: { ...plain, ...renamed } })).toThrow(/FUNCTION/);
  for (const redisConfig of [plain, renamed, { ...plain, ...renamed, appendonly: false }])
    expect(() => render({ engine, redisConfig })).not.toThrow();
});
