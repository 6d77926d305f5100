import { Peer } from '../../../../lib';

describe('Peer', () => {
  it.each([
    ['every pod of the namespace', Peer.pods(), { podSelector: {} }],
    [
      'pods by their labels',
      Peer.pods({ app: 'shop' }),
      { podSelector: { matchLabels: { app: 'shop' } } },
    ],
    [
      'pods of another namespace',
      Peer.podsIn('billing', { app: 'invoices' }),
      {
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'billing' } },
        podSelector: { matchLabels: { app: 'invoices' } },
      },
    ],
    [
      'every pod of some namespaces',
      Peer.podsInNamespaces({ team: 'orders' }),
      { namespaceSelector: { matchLabels: { team: 'orders' } }, podSelector: {} },
    ],
    [
      'pods of any namespace',
      Peer.podsAnywhere({ app: 'shop' }),
      { namespaceSelector: {}, podSelector: { matchLabels: { app: 'shop' } } },
    ],
    ['addresses', Peer.addresses('192.0.2.0/24'), { ipBlock: { cidr: '192.0.2.0/24' } }],
  ])('is %s', (_, peer, rule) => {
    expect(peer._toKube()).toEqual(rule);
  });

  it.each(['0.0.0.0/0', '192.0.2.7/32', '::/0', '2001:db8::/32', '::1/128'])(
    'takes the range %s',
    (cidr) => {
      expect(Peer.addresses(cidr)._toKube()).toEqual({ ipBlock: { cidr } });
    },
  );

  it('is a peer as Kubernetes defines it', () => {
    for (const rule of [
      { ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/16'] } },
      { ipBlock: { cidr: '0.0.0.0/0', except: ['169.254.169.254/32'] } },
      { ipBlock: { cidr: 'fd00::1:0/112', except: ['FD00:0:0:0:0:0:1:ff00/120'] } },
      { podSelector: { matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] } },
      {
        podSelector: {
          matchExpressions: [{ key: 'app', operator: 'In', values: ['shop', 'cart'] }],
        },
      },
      { namespaceSelector: {} },
      { namespaceSelector: {}, podSelector: {} },
    ]) {
      expect(Peer.of(rule)._toKube()).toEqual(rule);
    }
  });
});
