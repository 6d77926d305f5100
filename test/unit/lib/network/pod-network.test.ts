import { Redis, RedisCluster, type RedisNetworkPolicyProps } from '../../../../lib';
import { createChart, findPodTemplate, ofKind } from '../../../support';
import { reaches } from '../../../support/network/reachability';

// To the network, a force-deleted master is only an address. Its replicas must still reach it.

const PORTS = [53, 443, 6379, 9121, 16379, 26379];
const PRIVATE = ['10.244.1.7', '172.31.0.7', '192.168.0.7', '100.96.0.7', 'fd00:10:244::7'];
const OTHERS = ['203.0.113.9', '172.32.0.7', '169.254.0.7', '2001:db8::9'];

type Props = { networkPolicy?: RedisNetworkPolicyProps; members?: number };

/** The ports at each address that a member may connect to. */
function openPorts(Release: typeof Redis | typeof RedisCluster, props: Props, addresses: string[]) {
  const chart = createChart('shop');
  new Release(chart, 'redis', props);
  const objects = chart.toJson();
  const labels = findPodTemplate(ofKind(objects, 'StatefulSet')[0])?.metadata?.labels;
  const member = { name: 'a member', namespace: 'shop', labels };
  const policies = ofKind(objects, 'NetworkPolicy');
  return addresses.map((address) =>
    PORTS.filter((port) => reaches(policies, member, { name: address, address }, port)),
  );
}

describe.each([
  ['Sentinel', Redis, [6379, 26379]],
  ['shards', RedisCluster, [6379, 16379]],
])('with %s, members reach', (_, Release, ownPorts) => {
  test('private addresses on their own ports, and no others', () => {
    expect(openPorts(Release, {}, PRIVATE)).toEqual(PRIVATE.map(() => ownPorts));
    expect(openPorts(Release, {}, OTHERS).flat()).toEqual([]);
  });

  test('only the given pod network', () => {
    const networkPolicy = { podNetwork: ['10.244.0.0/16', '2001:db8::/56'] };
    const addresses = ['10.244.1.7', '2001:db8::9', '10.0.0.7', '192.168.0.7'];
    expect(openPorts(Release, { networkPolicy }, addresses)).toEqual([ownPorts, ownPorts, [], []]);
  });

  test('no address with an empty list', () => {
    const networkPolicy = { podNetwork: [] };
    expect(openPorts(Release, { networkPolicy }, [...PRIVATE, ...OTHERS]).flat()).toEqual([]);
  });
});

test('one server, which has no replica, reaches no address', () => {
  expect(openPorts(Redis, { members: 1 }, PRIVATE).flat()).toEqual([]);
});
