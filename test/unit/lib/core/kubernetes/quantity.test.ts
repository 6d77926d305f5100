import * as fc from 'fast-check';
import {
  formatBytes,
  formatExactBytes,
  MEBIBYTE,
  parseBytes,
  parseMillicores,
} from '../../../../../lib/core/kubernetes';
import { refusal, refusalForm } from '../../../../support';
import { inFormat } from '../../../../support/formats';

const checkSize = inFormat('Size');
const checkCpu = inFormat('Cpu');

describe('parseBytes', () => {
  it.each([
    ['1048576', MEBIBYTE],
    ['512Mi', 512 * MEBIBYTE],
    ['1.5Gi', 1536 * MEBIBYTE],
    ['8G', 8e9],
    ['1k', 1000],
    ['1Ki', 1024],
    ['2Ti', 2 * 2 ** 40],
    ['0.5Ki', 512],
    ['1.0001Ki', 1024],
  ])('%s is %d bytes', (text, bytes) => {
    expect(parseBytes(text)).toBe(bytes);
  });

  it.each([
    ['0', 'must be at least one byte'],
    ['0Mi', 'must be at least one byte'],
    ['0.0001', 'must be at least one byte'],
    ['9999Pi', 'the size is too large'],
    ['512', 'a number without a suffix means bytes'],
  ])('fails for %p, which is valid and out of range', (text, problem) => {
    expect(refusal(() => checkSize('p', text))).toContain(`p: ${problem} (got "${text}"`);
  });

  it.each([
    '',
    'x',
    '512mi',
    '512MB',
    '512 Mi',
    ' 512Mi',
    '512Mi\n',
    '-1Gi',
    '1e3',
    '100m',
    '1Gi1',
    '.5Gi',
    'NaN',
  ])('fails for %p', (text) => {
    const message = refusal(() => checkSize('storage.size', text));
    expect(message).toMatch(refusalForm);
    expect(message).toContain(`storage.size: not a valid size (got ${JSON.stringify(text)}`);
  });

  it.each([
    [512 * MEBIBYTE, '512Mi'],
    [1024 * MEBIBYTE, '1Gi'],
    [8, '8 bytes'],
    [1e9, '1000000000 bytes'],
  ])('shows %d bytes without rounding', (bytes, text) => {
    expect(formatExactBytes(bytes)).toBe(text);
  });

  it('reads back what formatBytes writes, rounded up to a mebibyte', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 50 }), (bytes) => {
        const back = parseBytes(formatBytes(bytes));
        expect(back).toBeGreaterThanOrEqual(bytes);
        expect(back).toBeLessThan(bytes + MEBIBYTE);
      }),
    );
  });
});

describe('parseMillicores', () => {
  it.each([
    ['1', 1000],
    ['250m', 250],
    ['0.1', 100],
    ['1.5', 1500],
    ['0.001', 1],
    ['2.3', 2300],
  ])('%s is %d', (text, millicores) => {
    expect(parseMillicores(text)).toBe(millicores);
  });

  it.each(['', 'x', '1 ', '-1', '1c', '1M'])('fails for %p', (text) => {
    expect(refusal(() => checkCpu('p', text))).toMatch(/^p: not a valid CPU quantity \(got /);
  });

  it.each(['0', '0m', '0.0001', '1.5m'])(
    'fails for %p, which is not a whole number of thousandths',
    (text) => {
      expect(refusal(() => checkCpu('p', text))).toMatch(
        /^p: must be a whole number of millicores, at least 1m \(got /,
      );
    },
  );
});

describe('formatBytes', () => {
  it.each([
    [488 * MEBIBYTE, '488Mi'],
    [2 ** 30, '1Gi'],
    [3 * 2 ** 30, '3Gi'],
    [1, '1Mi'],
    [MEBIBYTE + 1, '2Mi'],
    [0, '0Mi'],
  ])('%d is %s', (bytes, text) => {
    expect(formatBytes(bytes)).toBe(text);
  });
});
