import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { Namespace } from './namespace';

/** The host number of the test process itself, with its clients and fake services. */
export const TEST_HOST = 253;

/** What differs between the IP families. No real host has an address in these test ranges. */
const FAMILIES = {
  IPv4: {
    /** The router's address. It is the same on every link, because links do not see each other. */
    gateway: '169.254.1.1',
    /** In 198.18.0.0/15. */
    address: (subnet: number, last: number) =>
      `198.${18 + Math.floor(subnet / 256)}.${subnet % 256}.${last}`,
    subnetBits: 24,
    /** What follows an address in `ip address add`. */
    addressOptions: '/32',
    forwarding: '/proc/sys/net/ipv4/ip_forward',
  },
  IPv6: {
    gateway: 'fe80::1',
    /** In 2001:2::/48, and in the short form that the servers print. */
    address: (subnet: number, last: number) => `2001:2:0:${subnet + 1}::${last}`,
    subnetBits: 64,
    // With duplicate address detection, a new address is unusable for a second.
    addressOptions: '/128 nodad',
    forwarding: '/proc/sys/net/ipv6/conf/all/forwarding',
  },
};

export type NetworkFamily = keyof typeof FAMILIES;

const MAX_SUBNET_ATTEMPTS = 20;

/** The name of the router's end of its link to a host. */
const routerDevice = (host: number) => `host${host}`;

/**
 * The network of a release on this machine. Each pod has a network namespace of its own, and the
 * test runs in that of the machine. All are linked to a router, whose rules simulate the faults.
 *
 * A `host` is a number from 0 to `TEST_HOST` that stands for an address, such as a member's
 * ordinal. Like the address of a Service, it passes from a pod to its replacement.
 */
export class Network {
  private readonly router = new Namespace();
  private readonly subnet = claimSubnet(this.router);
  /** The router's rules that `heal` removes. */
  private faultRules: string[] = [];
  private hasFilters = false;
  /** The newest pod of each host. */
  private readonly pods = new Map<number, Namespace>();
  private readonly hostsWithoutHairpin = new Set<number>();
  private readonly family: (typeof FAMILIES)[NetworkFamily];

  /** Faults can be simulated only with IPv4. */
  constructor(family: NetworkFamily = 'IPv4') {
    this.family = FAMILIES[family];
    const { gateway, address, subnetBits, addressOptions, forwarding } = this.family;
    const { number, device } = this.subnet;
    const range = `${address(number, 0)}/${subnetBits}`;
    machineIp(`link set ${device} up`);
    machineIp(`address add ${this.address(TEST_HOST)}${addressOptions} dev ${device}`);
    this.router.run(['sh', '-c', `echo 1 > ${forwarding}`]);
    this.router.ip('link set lo up');
    this.routeTo(TEST_HOST);
    const source = this.address(TEST_HOST);
    machineIp(`route add ${range} via ${gateway} dev ${device} onlink src ${source}`);
  }

  /** Host 0 has the address that ends in 1, because 0 names the subnet. */
  address(host: number): string {
    return this.family.address(this.subnet.number, host + 1);
  }

  /** Adds a pod. The host's previous pod loses the address, as after a forced deletion. */
  join(host: number): Namespace {
    const pod = new Namespace();
    try {
      this.router.ip(`link del ${routerDevice(host)}`);
    } catch {
      // There was no previous pod, or its link has ended with it.
    }
    this.router.ip(`link add ${routerDevice(host)} type veth peer name eth0 netns ${pod.pid}`);
    this.routeTo(host);
    pod.ip(
      'link set lo up',
      `address add ${this.address(host)}${this.family.addressOptions} dev eth0`,
      'link set eth0 up',
      `route add default via ${this.family.gateway} dev eth0 onlink`,
    );
    this.pods.set(host, pod);
    if (this.hostsWithoutHairpin.has(host)) this.dropHairpin(host);
    return pod;
  }

  /** Until `restoreHairpin`, a connection from the host to its own address hangs. */
  dropHairpin(host: number): void {
    this.hostsWithoutHairpin.add(host);
    this.pods.get(host)?.ip(
      // An extra routing table sends these packets out of the pod, where nobody answers.
      `route replace ${this.address(host)}/32 dev eth0 table 10`,
      `rule add priority 10 iif lo to ${this.address(host)} table 10`,
      // Local addresses are looked up first, so move their rule behind the new one.
      'rule add priority 20 table local',
      'rule del priority 0',
    );
  }

  restoreHairpin(host: number): void {
    this.hostsWithoutHairpin.delete(host);
    this.pods.get(host)?.ip('rule del priority 10');
  }

  /** Until `heal`, no packet passes between the host and the others, as when a cable is pulled. */
  cut(host: number, others: readonly number[]): void {
    this.addRulesBetween(host, others, 'blackhole');
  }

  /**
   * Until `heal`, connections between the host and the others fail at once. Some hang instead,
   * because the router limits the rate of its errors.
   */
  refuse(host: number, others: readonly number[]): void {
    this.addRulesBetween(host, others, 'prohibit');
  }

  /** Until `heal`, the host and the others can't reach each other's port 6379. */
  rejectClients(host: number, others: readonly number[]): void {
    this.addRulesBetween(host, others, 'ipproto tcp dport 6379 prohibit');
  }

  /** Until `heal`, nobody reaches the host's servers, but it still reaches the others'. */
  dropIncoming(host: number): void {
    const rule = (port: number) => `to ${this.address(host)} ipproto tcp dport ${port} blackhole`;
    this.addRules([6379, 26379].map(rule));
  }

  /** Until `heal`, one connection hangs, as when a Service has sent it to a pod that is gone. */
  dropConnection(address: string, port: string): void {
    this.addRules([`from ${address} ipproto tcp sport ${port} blackhole`]);
  }

  /**
   * Until `heal`, drops the packets from these hosts to those that match an nftables expression,
   * such as `tcp dport 6379`.
   */
  filter(from: readonly number[], to: readonly number[], match = '', verdict = 'drop'): void {
    const list = (hosts: readonly number[]) => `{ ${hosts.map((host) => this.address(host))} }`;
    const chain = `type filter hook forward priority 0
      ip saddr ${list(from)} ip daddr ${list(to)} ${match} counter ${verdict}`;
    this.router.run(['nft', '-f', '-'], `table ip faults {\nchain forward {\n${chain}\n}\n}\n`);
    this.hasFilters = true;
  }

  /** Whether there are filters, and none has met a packet. */
  get hasIdleFilters(): boolean {
    return this.hasFilters && !/packets [1-9]/.test(this.router.run(['nft', 'list', 'ruleset']));
  }

  /** Until `heal`, each packet from these hosts to those is this late. Works once per network. */
  delay(from: readonly number[], to: readonly number[], milliseconds: number): void {
    this.router.ip(
      'tuntap add delay mode tun',
      `address add ${this.family.gateway}/32 dev delay`,
      'link set delay up',
      'route add default dev delay table 10',
    );
    // The packets return on a device that is not their sender's.
    this.router.run(['sh', '-c', 'echo 2 > /proc/sys/net/ipv4/conf/delay/rp_filter']);
    this.router.start(['python3', join(__dirname, 'delay.py'), 'delay', String(milliseconds)]);
    const awaitCarrier = 'until ip link show delay | grep -q LOWER_UP; do sleep 0.05; done';
    this.router.run(['timeout', '60', 'sh', '-c', awaitCarrier]);
    for (const host of from)
      this.addRules(
        to.map((other) => `iif ${routerDevice(host)} to ${this.address(other)} table 10`),
      );
  }

  heal(): void {
    this.router.ip(...this.faultRules.map((rule) => `rule del ${rule}`));
    this.faultRules = [];
    if (this.hasFilters) this.router.run(['nft', 'flush', 'ruleset']);
    this.hasFilters = false;
  }

  /** Limits the traffic to a pod, until `unthrottle` or the end of that pod. */
  throttle(host: number, megabits: number): void {
    const limit = ['tbf', 'rate', `${megabits}mbit`, 'burst', '32k', 'latency', '30ms'];
    this.router.run(['tc', 'qdisc', 'replace', 'dev', routerDevice(host), 'root', ...limit]);
  }

  unthrottle(host: number): void {
    this.router.run(['tc', 'qdisc', 'del', 'dev', routerDevice(host), 'root']);
  }

  /** Ends the router, and with it all links, including the machine's. */
  close(): void {
    this.router.end();
  }

  private addRulesBetween(host: number, others: readonly number[], action: string): void {
    const rule = (from: number, to: number) =>
      `from ${this.address(from)} to ${this.address(to)} ${action}`;
    this.addRules(others.flatMap((other) => [rule(host, other), rule(other, host)]));
  }

  private addRules(rules: readonly string[]): void {
    this.router.ip(...rules.map((rule) => `rule add ${rule}`));
    this.faultRules.push(...rules);
  }

  private routeTo(host: number): void {
    const device = routerDevice(host);
    this.router.ip(
      `address add ${this.family.gateway}${this.family.addressOptions} dev ${device}`,
      `link set ${device} up`,
      `route add ${this.address(host)} dev ${device}`,
    );
  }
}

/**
 * Picks a free subnet, and links the machine to the router. The machine's device is named after
 * the subnet, so it cannot be created while another test has that subnet.
 */
function claimSubnet(router: Namespace): { number: number; device: string } {
  const routerEnd = `name ${routerDevice(TEST_HOST)} netns ${router.pid}`;
  for (let attempt = 1; ; attempt++) {
    const number = randomInt(512);
    const device = `redis-${number}`;
    try {
      machineIp(`link add ${device} type veth peer ${routerEnd}`);
      return { number, device };
    } catch (error) {
      if (attempt === MAX_SUBNET_ATTEMPTS) throw error;
    }
  }
}

/** Runs an `ip` command in the machine's namespace. */
function machineIp(command: string): void {
  execFileSync('ip', command.split(' '), { stdio: 'pipe' });
}
