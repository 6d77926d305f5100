import { type RedisProps, RedisStorage } from '../../../../lib';
import { render } from '../../../support';

const storage = RedisStorage.emptyDir();

test.each<[string, RedisProps, number, number]>([
  ['PVCs', { maxmemory: '4Gi' }, 60, 0],
  ['PVCs, and a longer one', { pod: { terminationGracePeriod: '5m' } }, 300, 0],
  ['an emptyDir', { storage, maxmemory: '200Mi' }, 140, 80],
  ['more memory', { storage, maxmemory: '4Gi' }, 530, 470],
  ['more memory than an hour can copy', { storage, maxmemory: '100Gi' }, 3600, 3540],
  ['no persistence', { redisConfig: { appendonly: false }, maxmemory: '200Mi' }, 140, 80],
  ['an emptyDir, and a given one', { storage, pod: { terminationGracePeriod: '90s' } }, 90, 30],
])('the grace period with %s', (_, props, graceSeconds, copySeconds) => {
  const { files, pod } = render(props);
  expect(pod.terminationGracePeriodSeconds).toBe(graceSeconds);
  expect(files['release.env']).toContain(`\nCOPY_SECONDS=${copySeconds}\n`);
});

test('one server has nobody to wait for', () => {
  expect(render({ storage, members: 1 }).pod.terminationGracePeriodSeconds).toBe(60);
});
