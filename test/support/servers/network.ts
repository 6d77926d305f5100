import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * The network of a release on this machine: each pod has a network namespace of its own, and a
 * router joins them. The test itself runs in the namespace of the machine. A pod has the address of
 * its Service, which a new pod takes over.
 */
export class Network {
  private readonly router = namespace();
  private readonly link: string;
  private readonly prefix: string;
  private readonly cuts: string[] = [];
  /** The newest pod of each address. */
  private readonly pods = new Map<number, Namespace>();
  private readonly withoutHairpin = new Set<number>();

  constructor() {
    // 198.18.0.0/15 is reserved for tests of networks, so no host has such an address.
    for (let attempt = 0; ; attempt++) {
      const number = (process.pid * 7 + attempt + Math.floor(Math.random() * 512)) % 512;
      this.prefix = `198.${18 + Math.floor(number / 256)}.${number % 256}.`;
      this.link = `redis-${number}`;
      try {
        ip(
          'link',
          'add',
          this.link,
          'type',
          'veth',
          'peer',
          'name',
          'outside',
          'netns',
          this.router.pid,
        );
        break;
      } catch (error) {
        if (attempt === 20) throw error;
      }
    }
    ip('address', 'add', `${this.prefix}254/32`, 'dev', this.link);
    ip('link', 'set', this.link, 'up');
    ip(
      'route',
      'add',
      `${this.prefix}0/24`,
      'via',
      GATEWAY,
      'dev',
      this.link,
      'onlink',
      'src',
      `${this.prefix}254`,
    );
    inside(this.router.pid, 'sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward');
    this.connect(this.router.pid, 'outside', `${this.prefix}254`);
  }

  address(number: number): string {
    return `${this.prefix}${number + 1}`;
  }

  /**
   * A new network namespace with this address. A pod that has the address loses it, as after a
   * forced deletion.
   */
  join(number: number): Namespace {
    const pod = namespace();
    const port = `pod${number}`;
    try {
      this.ip('link', 'del', port);
    } catch {} // the first pod
    this.ip('link', 'add', port, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', pod.pid);
    this.connect(this.router.pid, port, this.address(number));
    batch(
      pod.pid,
      'link set lo up',
      `address add ${this.address(number)}/32 dev eth0`,
      'link set eth0 up',
      `route add default via ${GATEWAY} dev eth0 onlink`,
    );
    this.pods.set(number, pod);
    if (this.withoutHairpin.has(number)) this.dropHairpin(number);
    return pod;
  }

  /** From now on, a connection from the pod with this address to the same address hangs. */
  dropHairpin(number: number): void {
    this.withoutHairpin.add(number);
    const pod = this.pods.get(number);
    if (pod === undefined) return;
    batch(
      pod.pid,
      `route replace ${this.address(number)}/32 dev eth0 table 10`,
      `rule add priority 10 iif lo to ${this.address(number)} table 10`,
      // Local addresses are looked up first, unless their rule is moved.
      'rule add priority 20 table local',
      'rule del priority 0',
    );
  }

  restoreHairpin(number: number): void {
    this.withoutHairpin.delete(number);
    const pod = this.pods.get(number);
    if (pod !== undefined) batch(pod.pid, 'rule del priority 10');
  }

  /**
   * Until `heal`, no packet passes between the address and the others, as when a cable is pulled.
   * 253 is the test itself.
   */
  cut(number: number, others: readonly number[], action = 'blackhole'): void {
    const rule = (from: number, to: number) =>
      `from ${this.address(from)} to ${this.address(to)} ${action}`;
    this.addRules(others.flatMap((other) => [rule(number, other), rule(other, number)]));
  }

  /**
   * Until `heal`, connections between the address and the others fail at once. Some hang instead,
   * because the router limits the rate of its errors.
   */
  refuse(number: number, others: readonly number[]): void {
    this.cut(number, others, 'prohibit');
  }

  /** Until `heal`, one connection hangs, as when a Service has sent it to a pod that is gone. */
  dropConnection(address: string, port: string): void {
    this.addRules([`from ${address} ipproto tcp sport ${port} blackhole`]);
  }

  /** Until `heal`, the address and the others can't reach each other's port 6379. */
  rejectClients(number: number, others: readonly number[]): void {
    this.cut(number, others, 'ipproto tcp dport 6379 prohibit');
  }

  heal(): void {
    batch(this.router.pid, ...this.cuts.splice(0).map((rule) => `rule del ${rule}`));
  }

  private addRules(rules: readonly string[]): void {
    batch(this.router.pid, ...rules.map((rule) => `rule add ${rule}`));
    this.cuts.push(...rules);
  }

  /** Limits the traffic to a pod, until `unthrottle` or the end of that pod. */
  throttle(number: number, megabits: number): void {
    const limit = ['tbf', 'rate', `${megabits}mbit`, 'burst', '32k', 'latency', '30ms'];
    inside(this.router.pid, 'tc', 'qdisc', 'replace', 'dev', `pod${number}`, 'root', ...limit);
  }

  unthrottle(number: number): void {
    inside(this.router.pid, 'tc', 'qdisc', 'del', 'dev', `pod${number}`, 'root');
  }

  /** The link of this machine vanishes with the router. */
  close(): void {
    this.router.end();
  }

  private connect(pid: string, device: string, address: string): void {
    batch(
      pid,
      'link set lo up',
      `address add ${GATEWAY}/32 dev ${device}`,
      `link set ${device} up`,
      `route add ${address}/32 dev ${device}`,
    );
  }

  private ip(...words: string[]): void {
    inside(this.router.pid, 'ip', ...words);
  }
}

/** The router's address at each of its ends, which do not see each other. */
const GATEWAY = '169.254.1.1';

/** A network namespace, which exists as long as its process. */
export interface Namespace {
  readonly pid: string;
  end(): void;
}

function namespace(): Namespace {
  // It ends with this process, however that ends.
  const holder: ChildProcess = spawn(
    'setpriv',
    ['--pdeathsig', 'KILL', 'unshare', '--net', 'sleep', 'infinity'],
    { stdio: 'ignore' },
  );
  const pid = String(holder.pid);
  // `unshare` has done its part then.
  while (!readFileSync(`/proc/${pid}/cmdline`, 'utf8').startsWith('sleep'))
    if (/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'utf8')))
      throw new Error('cannot create a network namespace: these tests need root');
  return { pid, end: () => void holder.kill('SIGKILL') };
}

/** Commands of `ip` in one process: each new process stops the clients of the test for a moment. */
function batch(pid: string, ...commands: string[]): void {
  execFileSync('nsenter', ['--target', pid, '--net', 'ip', '-batch', '-'], {
    input: `${commands.join('\n')}\n`,
    stdio: 'pipe',
  });
}

function inside(pid: string, ...command: string[]): void {
  execFileSync('nsenter', ['--target', pid, '--net', ...command], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
}

function ip(...words: string[]): void {
  execFileSync('ip', words, { stdio: ['ignore', 'ignore', 'pipe'] });
}
