import { App, Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-27';
import {
  Auth,
  ClientAuthentication,
  type ConnectProps,
  Engine,
  EnvStyle,
  Redis,
  type RedisAttributes,
  Tls,
} from '../../../../../lib';
import { createChart, type Manifest, render } from '../../../../support';

type Settings = Partial<RedisAttributes>;

const ONE_SERVER = { members: 1 };
const GROWN = { members: 3, proxy: {} };

const AUTH: Record<string, Auth> = {
  'no password': Auth.none(),
  'a password': Auth.fromSecret(),
  users: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] }),
};
const TLS: Record<string, Tls> = {
  plaintext: Tls.none(),
  TLS: Tls.fromSecret('tls'),
  'client certificates': Tls.fromSecret('tls', {
    clientAuthentication: ClientAuthentication.REQUIRED,
  }),
};
const STYLES = Object.values(EnvStyle).filter((each) => each !== EnvStyle.SENTINEL);

/** The objects of an application in its own chart: a Deployment and its egress policy. */
function application(settings: Settings, props: ConnectProps, isInSameApp: boolean): Manifest[] {
  const chart = createChart('shop');
  const attributes = { name: 'redis', namespace: 'data', ...settings };
  const redis = isInSameApp
    ? new Redis(new Chart(App.of(chart), 'data'), 'redis', attributes)
    : Redis.fromReleaseAttributes(chart, 'redis', attributes);
  const web = new kplus.Deployment(chart, 'web', { containers: [{ image: 'web:1' }] });
  const volume = kplus.Volume.fromEmptyDir(chart, 'volume', 'tls');
  web.addVolume(volume);
  const certificate = { name: 'tls', mountPath: '/tls' };
  redis.connect(web, { ...props, egress: true, waitForMaster: true, certificate });
  return Testing.synth(chart);
}

describe.each(Object.keys(AUTH))('growth with %s', (auth) => {
  describe.each(Object.keys(TLS))('and %s', (tls) => {
    const settings = { auth: AUTH[auth], tls: TLS[tls], engine: Engine.valkey('9.1') };

    it.each(STYLES)('changes no object of an application in the style %s', (style) => {
      for (const isInSameApp of [true, false]) {
        const before = application({ ...settings, ...ONE_SERVER }, { style }, isInSameApp);
        expect(before.map(({ kind }) => kind)).toEqual(['Deployment', 'NetworkPolicy']);
        expect(application({ ...settings, ...GROWN }, { style }, isInSameApp)).toEqual(before);
      }
    });
  });

  it('needs no other password, so the proxies can log in to the running server', () => {
    const passwords = (props: object) =>
      render({ auth: AUTH[auth], ...props }).pod.volumes.find(({ name }) => name === 'auth');
    expect(passwords(ONE_SERVER)).toEqual(passwords(GROWN));
  });
});
