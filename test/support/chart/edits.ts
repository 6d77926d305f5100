// Values that the tests of `helm upgrade` combine.

export const claim = (size: string, more = {}) => ({
  storage: { persistentVolumeClaim: { size, ...more } },
});
export const tls = (clientAuthentication: string, secret = 'tls') => ({
  tls: { fromSecret: { secret, clientAuthentication } },
});
export const redis = (version: string) => ({ engine: { redis: version } });
export const backup = (retention?: number) => ({
  backup: { schedule: '@daily', to: { volume: 'backups' }, retention },
});
export const APART = { placement: { antiAffinity: 'REQUIRED' } };
export const OPEN = { auth: { none: {} } };
export const CACHE = { storage: { emptyDir: {} } };
export const ONE = { members: 1 };
export const GROWN = { members: 3, proxy: {} };
export const SNAPSHOTS = { appendonly: false, save: '60 1' };
