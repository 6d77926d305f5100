import type { Json } from '../../support';
import type { Answer, Call, Script } from './kubectl';

// What kubectl answers for a release with three members, of which tests break something.

export const labels = {
  'cdk8s-redis-ha/release': 'redis',
  'app.kubernetes.io/instance': 'redis',
};
/** A StatefulSet with no more than the command line needs to know it as a release. */
export function statefulSet(namespace = 'shop', spec: Json = {}, descriptor: object = {}) {
  const group = { name: 'redis', members: 3 };
  const text = JSON.stringify({ version: 1, topology: 'sentinel', group, ...descriptor });
  const metadata = { annotations: { 'cdk8s-redis-ha/descriptor': text } };
  return {
    metadata: { name: 'redis', namespace, labels },
    spec: { replicas: 3, ...spec, template: { metadata, ...spec.template } },
  };
}

const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

export interface Cluster {
  readonly pods?: Json;
  /** What the members answer, by their ordinals. An error stands for a kubectl that fails. */
  readonly answers?: { readonly [ordinal: number]: string | Error };
  readonly nodes?: Error;
  readonly statefulSets?: Json[];
  /** The status of the CronJob for backups. */
  readonly backups?: Json;
  /** A Job with its status, and that of its pod. */
  readonly job?: { readonly component: string; readonly status: Json; readonly pod?: Json };
  readonly nodeIsLost?: boolean;
  /** Fields of the StatefulSet's spec, and its status. */
  readonly spec?: Json;
  readonly status?: Json;
  /** The revisions of the pods. */
  readonly revisions?: readonly string[];
  /** Answers that come first, by a pattern of the command line. */
  readonly first?: { readonly [pattern: string]: Answer | ((call: Call) => Answer) };
}

export function answer(
  ordinal: number,
  { master = 0, link = 'up', used = 10, keys = 7 } = {},
): string {
  const role = ordinal === master ? 'role:master' : `role:slave\r\nmaster_link_status:${link}`;
  const replicas = [0, 1, 2]
    .filter((each) => each !== master)
    .map((each, index) => `slave${index}:ip=${addresses[each]},port=6379,offset=90`);
  const info = [
    '# Server',
    'redis_version:8.2.99',
    role,
    ...replicas,
    'master_repl_offset:100',
    `used_memory:${used}`,
    'maxmemory:100',
    'connected_clients:5',
    `db0:keys=${keys},expires=1`,
  ];
  const sentinel = ['name', 'redis', 'ip', addresses[master], 'role-reported-time', '7200000'];
  return `=== members\n${addresses.join(' ')}\n=== info\n${info.join('\r\n')}\n=== sentinel\n${sentinel.join('\n')}
=== quorum\nOK 3 usable Sentinels\n=== volume\n/dev/sda 1000 100 900 10% /data\n=== certificate\n`;
}

export function cluster({
  pods = {},
  answers = {},
  nodes,
  statefulSets,
  backups,
  job,
  nodeIsLost,
  spec,
  status,
  revisions = [],
  first = {},
}: Cluster = {}): Script {
  const ofJob = {
    name: 'job',
    labels: { 'app.kubernetes.io/component': job?.component, 'job-name': 'job' },
  };
  const set = { ...statefulSet('shop', spec), status };
  const pod = (ordinal: number) => ({
    metadata: {
      name: `redis-${ordinal}`,
      labels: { 'controller-revision-hash': revisions[ordinal] },
    },
    spec: { nodeName: `node-${ordinal}` },
    status: {
      phase: 'Running',
      containerStatuses: [{ restartCount: ordinal, state: {} }],
      conditions: [{ type: 'Ready', status: 'True' }],
      ...pods[ordinal],
    },
  });
  return (call) => {
    const [verb, what] = call.args;
    for (const [pattern, said] of Object.entries(first))
      if (new RegExp(pattern).test(call.line))
        return typeof said === 'function' ? said(call) : said;
    if (verb === 'delete' || verb === 'logs') return '';
    const given = {
      'statefulsets.apps': () => statefulSets ?? [set],
      pods: () => [
        ...[0, 1, 2].map(pod),
        ...(job?.pod ? [{ metadata: ofJob, status: job.pod }] : []),
      ],
      nodes: () => {
        if (nodes) throw nodes;
        const status = { conditions: [{ type: 'Ready', status: nodeIsLost ? 'Unknown' : 'True' }] };
        return [
          {
            metadata: { name: 'node-0', labels: { 'topology.kubernetes.io/zone': 'north' } },
            status,
          },
        ];
      },
      services: () =>
        addresses.map((clusterIP, ordinal) => ({
          metadata: { name: `redis-${ordinal}` },
          spec: { clusterIP },
        })),
      'deployments.apps': () => [],
      'cronjobs.batch': () => (backups ? [{ spec: {}, status: backups }] : []),
      'jobs.batch': () => (job ? [{ metadata: ofJob, status: job.status }] : []),
    }[what as 'pods'];
    if (call.line.includes('has_master')) return '1\n';
    if (verb === 'get') return JSON.stringify({ items: given?.() ?? [] });
    const ordinal = Number(what.slice(-1));
    const said = answers[ordinal] ?? answer(ordinal);
    if (said instanceof Error) throw said;
    return said;
  };
}
