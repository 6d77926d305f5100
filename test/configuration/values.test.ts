import { parseRedisSize, replicaBufferLimit } from '../../lib/configuration/values';
import { refusal } from '../support';

describe('parseRedisSize', () => {
  it.each([
    ['100', 100],
    ['100b', 100],
    ['1k', 1000],
    ['1KB', 1024],
    ['64m', 64e6],
    ['64mb', 64 * 2 ** 20],
    ['1g', 1e9],
    ['2gb', 2 * 2 ** 30],
  ])('%s is %d bytes', (text, bytes) => {
    expect(parseRedisSize('p', text)).toBe(bytes);
  });
});

describe('replicaBufferLimit', () => {
  it('is the hard limit of replicas, under both names', () => {
    expect(
      replicaBufferLimit([
        ['pubsub', '1', '1', '1'],
        ['replica', '100mb', '0', '0'],
      ]),
    ).toBe(100 * 2 ** 20);
    expect(replicaBufferLimit([['SLAVE', '100mb', '0', '0']])).toBe(100 * 2 ** 20);
  });

  it('is undefined if the user sets none', () => {
    expect(replicaBufferLimit([['pubsub', '0', '0', '0']])).toBeUndefined();
  });

  it('fails for a limit without bound', () => {
    expect(refusal(() => replicaBufferLimit([['replica', '0', '0', '0']]))).toMatch(
      /client-output-buffer-limit replica'\]: .*\(got "0"/,
    );
  });

  it('fails for several kinds in one directive: the second could hide', () => {
    expect(
      refusal(() => replicaBufferLimit([['pubsub', '0', '0', '0', 'replica', '0', '0', '0']])),
    ).toMatch(/one class of clients/);
  });
});
