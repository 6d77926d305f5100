import { run } from '../../../cli';
import { ofKind } from '../manifests';
import type { LocalRelease } from '../servers/release';
import { cluster, type Faults } from './cluster';
import { type Call, failed, fakeKubectl } from './kubectl';

/** Runs the command line against a simulated API server, whose `exec` reaches the real pods. */
export async function runAgainst(release: LocalRelease, faults: Faults, args: string[]) {
  const exec = async ({ args: words }: Call) => {
    const [, pod] = words;
    const container =
      pod === release.proxy?.name
        ? release.proxy.container('haproxy')
        : release.pod(release.member(pod).number).container('redis');
    const { code, output } = await container.exec(words.slice(words.indexOf('--') + 1));
    return code === 0 ? output : failed(output);
  };
  const services = ofKind(release.manifests, 'Service');
  const withAddresses = services.map((service) => {
    const ordinal = release.numbers.find((number) => service.metadata.name === `redis-${number}`);
    const clusterIP = ordinal === undefined ? undefined : release.network.address(ordinal);
    return { ...service, spec: { ...service.spec, clusterIP } };
  });
  const apiServer = cluster({
    ...faults,
    podLabels: release.member(0).statefulSet.spec.template.metadata.labels,
    proxyLabels:
      release.proxy && release.manifest('Deployment', 'redis-proxy').spec.template.metadata.labels,
    first: { '^get services': withAddresses },
  });
  fakeKubectl((call) => (call.args[0] === 'exec' ? exec(call) : apiServer(call)));
  try {
    return await run(args);
  } finally {
    jest.restoreAllMocks();
  }
}
