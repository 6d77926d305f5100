import type { RedisProps } from '../../../../lib';
import { checkLimits } from '../../../../lib/core';
import { refuse } from '../../../../lib/core/refusal';
import { refusal, refusalForm, render } from '../../../support';

describe('refuse', () => {
  it('says what is wrong, the value, the allowed values, and the fix', () => {
    const message = refusal(() =>
      refuse({ prop: 'members', reason: 'too many', got: 12, allowed: '1 to 9', fix: 'use 3' }),
    );
    expect(message).toBe('members: too many (got 12, allowed: 1 to 9); use 3');
    expect(message).toMatch(refusalForm);
  });

  it.each([
    ['', '""'],
    [' x', '" x"'],
    [undefined, 'nothing'],
    [['a', 1], '["a", 1]'],
    [Number.NaN, 'NaN'],
    [{ password: 'secret', n: 1 }, 'an object with password, n'],
    [{}, '{}'],
    ['x'.repeat(200), `"${'x'.repeat(99)}...`],
    [Array.from({ length: 200 }, (_, index) => index), '[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, ...]'],
  ])('shows %p visibly', (got, shown) => {
    expect(
      refusal(() => refuse({ prop: 'p', reason: 'x', got, allowed: 'y', fix: 'z' })),
    ).toContain(`(got ${shown}, `);
  });
});

describe('a password in a directive', () => {
  const planted = 'planted-secret';

  it.each<RedisProps>([
    ...[
      'requirepass',
      'masterauth',
      'primaryauth',
      'user',
      'RequirePass',
      ' requirepass ',
      'tls-key-file-pass',
      'tls-client-key-file-pass',
    ].map((name) => ({ redisConfig: { [name]: planted } })),
    { redisConfig: { [`requirepass ${planted}`]: '' } },
    { redisConfig: { requirepass: `"${planted}` } },
    { redisConfig: { requirepass: `${planted}\nport 1` } },
    { redisConfig: { [`requirepass\n${planted}`]: '' } },
    { redisConfig: { user: `app on >${planted} ~* +@all` } },
    { sentinelConfig: { requirepass: planted } },
    { sentinelConfig: { user: `app on >${planted}` } },
    { sentinelConfig: { 'sentinel auth-pass': planted } },
    { sentinelConfig: { [`sentinel auth-pass redis ${planted}`]: '' } },
    { sentinelConfig: { 'SENTINEL  sentinel-pass': planted } },
  ])('fails for %j without showing it', (props) => {
    const message = refusal(() => render(props));
    expect(message).toMatch(refusalForm);
    expect(message).toContain('(got a value that is not shown, ');
    expect(message).not.toContain(planted);
  });

  it('shows the value of other directives', () => {
    expect(refusal(() => render({ redisConfig: { port: '6380' } }))).toContain('(got "6380", ');
    expect(refusal(() => render({ redisConfig: { masteruser: 'repl' } }))).toContain(
      '(got "repl", ',
    );
    expect(refusal(() => render({ labels: { user: 'a b' } }))).toContain('(got "a b", ');
  });
});

describe('a range that follows from other props', () => {
  const check = (value: number) =>
    checkLimits('number', 'p', value, [{ minimum: 1 }, { maximum: 3 }]);

  it.each([1, 3])('includes %p', (value) => {
    expect(() => check(value)).not.toThrow();
  });

  it.each([
    [0, 'the number is too small'],
    [4, 'the number is too large'],
    [1.5, 'must be a whole number'],
    [Number.NaN, 'must be a whole number'],
    [Number.POSITIVE_INFINITY, 'must be a whole number'],
  ])('fails for %p', (value, problem) => {
    expect(refusal(() => check(value))).toBe(
      `p: ${problem} (got ${value}, allowed: a whole number from 1 to 3); leave it out to use ` +
        'the default',
    );
  });
});
