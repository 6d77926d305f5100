import * as fc from 'fast-check';
import {
  canonicalName,
  type Directive,
  parseDirective,
  splitArguments,
} from '../../../../../lib/server/configuration/directives';
import { refusal, refusalForm } from '../../../../support';

describe('splitArguments', () => {
  // What sdssplitargs of redis 7.0 makes of the same lines.
  it.each([
    ['  a   b ', ['a', 'b']],
    ['', []],
    ['""', ['']],
    ["'a b' c", ['a b', 'c']],
    ["'it\\'s'", ["it's"]],
    ["'a\\nb'", ['a\\nb']],
    ['"a\\nb\\x41\\q"', ['a\nbAq']],
    ['a\\nb', ['a\\nb']],
    ['pre"fix"', ['prefix']],
    ['"\\x4"', ['x4']],
    ['x"a b"', ['xa b']],
    ["'\\\\\\''", ["\\\\'"]],
  ])('%p are the arguments %p', (text, args) => {
    expect(splitArguments(text)).toEqual(args);
  });

  it.each(['"a', "'a", '"a"b', "'a'b", '"a\\"', '"a""b"', "'\\\\'"])(
    '%p are not valid arguments',
    (text) => {
      expect(splitArguments(text)).toBeUndefined();
    },
  );
});

const parse = (key: string, value: string) => parseDirective(`redisConfig['${key}']`, key, value);
const line = ({ name, text }: Directive) => `${name} ${text}`;

describe('the setting of a directive', () => {
  it.each([
    ['save 3600 1', 'save'],
    ['client-output-buffer-limit pubsub 1 1 1', 'client-output-buffer-limit pubsub'],
    ['client-output-buffer-limit SLAVE 1 1 1', 'client-output-buffer-limit replica'],
    ['rename-command FLUSHALL ""', 'rename-command flushall'],
  ])('%s sets %s', (given, expected) => {
    expect(parse(given, '').setting).toBe(expected);
  });
});

describe('canonicalName', () => {
  it.each([
    ['slaveof', 'replicaof'],
    ['SlaveOf', 'replicaof'],
    ['slave-priority', 'replica-priority'],
    ['min-slaves-to-write', 'min-replicas-to-write'],
    ['repl-ping-slave-period', 'repl-ping-replica-period'],
    ['primaryauth', 'masterauth'],
    ['primaryuser', 'masteruser'],
    ['MaxMemory', 'maxmemory'],
    ['hash-max-listpack-entries', 'hash-max-listpack-entries'],
  ])('%s is %s', (name, expected) => {
    expect(canonicalName(name)).toBe(expected);
  });
});

describe('parseDirective', () => {
  it.each([
    ['slowlog-max-len', '256', 'slowlog-max-len 256'],
    ['notify-keyspace-events', '', 'notify-keyspace-events ""'],
    ['notify-keyspace-events', '  ', 'notify-keyspace-events ""'],
    [
      'client-output-buffer-limit pubsub',
      '64mb 16mb 60',
      'client-output-buffer-limit pubsub 64mb 16mb 60',
    ],
    ['rename-command FLUSHALL', '""', 'rename-command FLUSHALL ""'],
    ['rename-command FLUSHALL', '', 'rename-command FLUSHALL ""'],
    ['rename-command FLUSHALL ""', '', 'rename-command FLUSHALL ""'],
    ['loadmodule /modules/x.so', '', 'loadmodule /modules/x.so'],
    ['proc-title-template', '"{title} {role}"', 'proc-title-template "{title} {role}"'],
    [' slowlog-max-len ', ' 256 ', 'slowlog-max-len 256'],
    ['search.workers', '2', 'search.workers 2'],
  ])('%p: %p is the line %s', (key, value, expected) => {
    expect(line(parse(key, value))).toBe(expected);
  });

  it.each([
    ['a line break', 'save', '60 1\nport 1', /a line break or control character/],
    ['a line break in the key', 'save\nport', '1', /a line break or control character/],
    ['a carriage return', 'save', '60 1\r', /a line break or control character/],
    ['a tab', 'save', '60\t1', /a line break or control character/],
    ['a NUL', 'save', 'a\0b', /a line break or control character/],
    [
      'a placeholder',
      'proc-title-template',
      '@MASTER@',
      /contains a placeholder that the scripts replace/,
    ],
    ['no name', '', 'x', /the key is not a valid directive name/],
    ['a comment', '# save', 'x', /the key is not a valid directive name/],
    ['a quoted name', '"save"', 'x', /the key is not a valid directive name/],
    ['an open quote', 'save', '"60 1', /unbalanced quotes/],
    ['an open quote in the key', 'rename-command "A', 'B', /unbalanced quotes/],
    ['text after a quote', 'save', '"60"1', /unbalanced quotes/],
  ])('fails for %s', (_, key, value, message) => {
    const text = refusal(() => parse(key, value));
    expect(text).toMatch(message);
    expect(text).toMatch(refusalForm);
    expect(text.startsWith(`redisConfig['${key}']: `)).toBe(true);
  });

  it('never lets a value become a second line', async () => {
    await fc.assert(
      fc.property(fc.string(), (value) => {
        try {
          expect(line(parse('x', value))).not.toMatch(/[\r\n]/);
        } catch (error) {
          expect((error as Error).message).toMatch(/^redisConfig/);
        }
      }),
    );
  });
});
