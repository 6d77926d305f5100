import type { AlertsProps } from '../../../../lib';
import { refusal, render } from '../../../support';

function rules(alerts: AlertsProps) {
  const { spec } = render({ metrics: { alerts } }, 'redis', 'shop').object('PrometheusRule');
  return spec.groups.flatMap((group) => group.rules);
}

test('an override changes only its own alert', () => {
  const alertLabels = { team: 'shop', tier: 'gold' };
  const changed = rules({
    alertLabels,
    overrides: {
      RedisDown: { enabled: false },
      RedisNoMaster: { severity: 'page', duration: '10m', labels: { team: 'db' } },
      // This release has no proxy.
      RedisProxyFull: { enabled: false },
    },
  });
  const [down, noMaster, ...others] = rules({ alertLabels });
  expect([down.alert, noMaster.alert]).toEqual(['RedisDown', 'RedisNoMaster']);
  expect(changed).toEqual([
    { ...noMaster, for: '600s', labels: { ...noMaster.labels, severity: 'page', team: 'db' } },
    ...others,
  ]);
});

test.each(['RedisBackupFials', 'redisbackupfails', 'BackupFails'])(
  '%s gets a suggestion',
  (name) => {
    expect(refusal(() => rules({ overrides: { [name]: {} } }))).toContain('write RedisBackupFails');
  },
);
