import { parseDuration } from '../../../../../lib/core/kubernetes';
import { refusal, refusalForm } from '../../../../support';
import { inFormat } from '../../../../support/formats';

const checkDuration = inFormat('Duration');

describe('parseDuration', () => {
  it.each([
    ['1ms', 1],
    ['30s', 30_000],
    ['5m', 300_000],
    ['2h', 7_200_000],
    ['2160h', 7_776_000_000],
  ])('reads %p', (text, milliseconds) => {
    expect(parseDuration(text)).toBe(milliseconds);
  });

  it.each(['', '10', 's', '1.5s', '-1s', '1 s', '1d', '1h30m', '10S', '12345678h', '1s\n'])(
    'fails for %p',
    (text) => {
      const message = refusal(() => checkDuration('p', text));
      expect(message).toMatch(refusalForm);
      expect(message).toContain('p: not a valid duration');
    },
  );
});
