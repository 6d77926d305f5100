// What Prometheus has about a release: the series of its exporters, the kubelets and cert-manager,
// at each scrape. The labels are those of kube-prometheus-stack 88 with its defaults, whose monitors
// of the kubelets and kube-state-metrics keep a series' own namespace and pod.

import type { Series } from './promtool';

/** A state of a release between two events. What is not said is well. */
export interface State {
  /** The ordinals of the masters. @default [0] */
  readonly masters?: readonly number[];
  /** Members whose pods are gone. */
  readonly gone?: readonly number[];
  /** Members whose redis does not answer, though their exporters do. */
  readonly silent?: readonly number[];
  /** The members whose exporters do not answer. */
  readonly unseen?: readonly number[];
  /** The node of each member, or '' for one that is not scheduled. @default - one for each */
  readonly nodes?: readonly string[];
  /** Whether no backup has ever succeeded. */
  readonly hasNoBackup?: boolean;
  /** Whether cert-manager's monitor sets `honorLabels`. */
  readonly honorsLabels?: boolean;
  /** The config epoch of the sentinels. @default 1 */
  readonly epoch?: number;
  /**
   * Values of series that differ from those of a release that is well, by the beginning of the
   * series or all of it.
   */
  readonly differ?: Readonly<Record<string, number>>;
}

/** Series and their values at one scrape. */
export type Samples = Record<string, number>;

export interface Named {
  readonly name: string;
  readonly namespace: string;
  readonly members: number;
}

type Labels = Readonly<Record<string, string>>;
type SetSample = (metric: string, value: number, labels: Labels) => void;

/** Every series of kube-state-metrics has these labels, unless it has a `pod` of its own. */
export const KUBE_STATE_METRICS: Labels = {
  job: 'kube-state-metrics',
  service: 'prometheus-kube-state-metrics',
  endpoint: 'http',
  container: 'kube-state-metrics',
  pod: 'prometheus-kube-state-metrics-a',
  instance: '10.1.9.1:8080',
};

const KUBELET: Labels = {
  job: 'kubelet',
  service: 'prometheus-kube-prometheus-kubelet',
  endpoint: 'https-metrics',
  metrics_path: '/metrics',
};

/** Unless its monitor sets `honorLabels`, a certificate's namespace is in `exported_namespace`. */
const CERT_MANAGER: Labels = {
  job: 'cert-manager',
  service: 'cert-manager',
  endpoint: 'http-metrics',
  container: 'cert-manager-controller',
  pod: 'cert-manager-a',
  instance: '10.1.9.2:9402',
};

export const formatLabels = (labels: Labels) =>
  Object.entries(labels)
    .map(([label, text]) => `${label}="${text}"`)
    .join(',');

/** What the members know of their release at one scrape. The lists hold ordinals. */
interface View extends Named {
  readonly masters: readonly number[];
  readonly running: readonly number[];
  readonly answering: readonly number[];
  readonly unseen: readonly number[];
  readonly epoch: number;
  readonly masterAddress: string;
}

/**
 * The samples of a scrape. Counters do not move but for `differ`, whose value is what a counter
 * gains at each scrape.
 */
function scrape(release: Named, state: State, number: number): Samples {
  const { masters = [0], gone = [], silent = [], unseen = [], epoch = 1 } = state;
  const ordinals = Array.from({ length: release.members }, (_, ordinal) => ordinal);
  const running = ordinals.filter((ordinal) => !gone.includes(ordinal));
  const view: View = {
    ...release,
    masters,
    running,
    answering: running.filter((ordinal) => !silent.includes(ordinal)),
    unseen,
    epoch,
    masterAddress: `10.0.0.${masters[0]}`,
  };
  const samples: Samples = {};
  const set: SetSample = (metric, value, labels) => {
    samples[`${metric}{${formatLabels({ namespace: release.namespace, ...labels })}}`] = value;
  };
  for (const ordinal of running) scrapeMember(set, view, ordinal);
  scrapeOtherTargets(set, view, ordinals);
  scrapeBackups(set, view, state);
  scrapeCertificate(set, view, state);
  for (const ordinal of ordinals) {
    const pod = {
      ...KUBE_STATE_METRICS,
      pod: `${release.name}-${ordinal}`,
      node: state.nodes?.[ordinal] ?? `n${ordinal}`,
    };
    // kube-state-metrics may have several replicas.
    for (const instance of ['a', 'b']) set('kube_pod_info', 1, { ...pod, instance });
  }
  for (const [beginning, value] of Object.entries(state.differ ?? {})) {
    const series = Object.keys(samples).filter((each) => each.startsWith(beginning));
    if (series.length === 0) throw new Error(`no series begins with ${beginning}`);
    for (const each of series)
      samples[each] = /_total\b|resyncs_full/.test(each) ? value * number : value;
  }
  return samples;
}

function scrapeMember(set: SetSample, view: View, ordinal: number): void {
  const targetLabels = (endpoint: string, port: number) => ({
    job: `${view.name}-metrics`,
    endpoint,
    pod: `${view.name}-${ordinal}`,
    instance: `10.1.0.${ordinal}:${port}`,
    service: `${view.name}-metrics`,
  });
  const redis = targetLabels('http-metrics', 9121);
  const sentinel = targetLabels('http-sentinel', 9122);
  const isSeen = !view.unseen.includes(ordinal);
  for (const target of [redis, sentinel]) set('up', isSeen ? 1 : 0, target);
  if (!isSeen) return;
  const isAnswering = view.answering.includes(ordinal);
  set('redis_up', isAnswering ? 1 : 0, redis);
  set('redis_up', 1, sentinel);
  if (isAnswering) scrapeRedis(set, view, ordinal, redis);
  scrapeSentinel(set, view, sentinel);
}

function scrapeRedis(set: SetSample, view: View, ordinal: number, redis: Labels): void {
  const { masters, answering, masterAddress } = view;
  const role = masters.includes(ordinal) ? 'master' : 'slave';
  set('redis_instance_info', 1, { ...redis, role, run_id: `${ordinal}` });
  const replicas = answering.filter((other) => !masters.includes(other));
  if (role === 'slave') set('redis_master_link_up', 1, { ...redis, master_host: masterAddress });
  else
    for (const other of replicas)
      set('redis_connected_slave_lag_seconds', 1, {
        ...redis,
        slave_ip: `10.0.0.${other}`,
        slave_state: 'online',
      });
  for (const status of [
    'redis_aof_last_write_status',
    'redis_aof_last_bgrewrite_status',
    'redis_rdb_last_bgsave_status',
  ])
    set(status, 1, redis);
  set('redis_memory_used_bytes', 4e8, redis);
  // As much as a full server with the default limit has.
  set('redis_memory_used_rss_bytes', 6.5e8, redis);
  set('redis_memory_max_bytes', 5e8, redis);
  set('redis_db_keys', 1000, { ...redis, db: 'db0' });
  for (const counter of [
    'redis_rejected_connections_total',
    'redis_evicted_keys_total',
    'redis_evicted_clients_total',
    'redis_client_output_buffer_limit_disconnections_total',
    'redis_replica_resyncs_full',
  ])
    set(counter, 0, redis);
  set('redis_acl_access_denied_auth_total', 0, redis);
  set('redis_connected_clients', 40, redis);
  set('redis_max_clients', 10_000, redis);
  for (const err of ['ERR', 'OOM', 'NOREPLICAS']) set('redis_errors_total', 0, { ...redis, err });
}

function scrapeSentinel(set: SetSample, view: View, sentinel: Labels): void {
  const { name, members, masters, running, answering, epoch, masterAddress } = view;
  const named = { ...sentinel, master_name: name, master_address: `${masterAddress}:6379` };
  if (masters.length > 0) set('redis_sentinel_master_status', 1, { ...named, master_status: 'ok' });
  set('redis_sentinel_master_config_epoch', epoch, named);
  set('redis_sentinel_master_sentinels', members, named);
  set('redis_sentinel_master_ok_sentinels', running.length, named);
  set('redis_sentinel_master_slaves', members - 1, named);
  set('redis_sentinel_master_ok_slaves', Math.max(0, answering.length - 1), named);
  set('redis_sentinel_master_ckquorum_status', running.length > members / 2 ? 1 : 0, {
    ...sentinel,
    message: `${running.length} usable`,
  });
  set('redis_evicted_clients_total', 0, sentinel);
  set('redis_sentinel_tilt', 0, sentinel);
  set('redis_acl_access_denied_auth_total', 0, sentinel);
}

/** The kubelets and the proxies. */
function scrapeOtherTargets(set: SetSample, { name, masters }: View, ordinals: number[]): void {
  for (const ordinal of ordinals) {
    const claim = {
      ...KUBELET,
      persistentvolumeclaim: `data-${name}-${ordinal}`,
      node: `n${ordinal}`,
    };
    set('kubelet_volume_stats_available_bytes', 6e9, claim);
    set('kubelet_volume_stats_capacity_bytes', 8e9, claim);
  }
  for (const pod of ['a', 'b']) {
    const proxy = { job: `${name}-proxy-metrics`, endpoint: 'http-metrics', pod, proxy: 'master' };
    set('haproxy_backend_active_servers', masters.length, proxy);
    set('haproxy_frontend_current_sessions', 900, proxy);
    set('haproxy_frontend_limit_sessions', 1024, proxy);
  }
}

function scrapeCertificate(set: SetSample, { name, namespace }: View, state: State): void {
  const renamed = { namespace: 'cert-manager', exported_namespace: namespace };
  set('certmanager_certificate_renewal_timestamp_seconds', 1e6, {
    ...CERT_MANAGER,
    ...(state.honorsLabels ? {} : renamed),
    name: `${name}-tls`,
  });
  const secret = { secret_namespace: namespace, secret_name: `${name}-tls`, secret_key: 'tls.crt' };
  set('x509_cert_not_after', 1e7, { namespace: 'monitoring', job: 'x509-exporter', ...secret });
}

/** `kube_cronjob_created` is left out, because not every platform collects it. */
function scrapeBackups(set: SetSample, { name }: View, state: State): void {
  const cronJob = { ...KUBE_STATE_METRICS, cronjob: `${name}-backup` };
  set('kube_cronjob_status_last_schedule_time', 2, cronJob);
  if (!state.hasNoBackup) set('kube_cronjob_status_last_successful_time', 3, cronJob);
  set('kube_cronjob_next_schedule_time', 1e6, cronJob);
  set('kube_cronjob_spec_suspend', 0, cronJob);
  set('redis_backup_suspect', 0, { job: `${name}-backup` });
  // The first backup failed.
  const job = { ...KUBE_STATE_METRICS, job_name: `${name}-backup-1` };
  set('kube_job_status_start_time', 1, job);
  set('kube_job_failed', 1, { ...job, condition: 'true' });
}

/** Some scrapes in one state. */
export type Stretch<Each = State> = readonly [scrapes: number, state: Each];

export function timeline(release: Named, ...stretches: readonly Stretch[]): Series[] {
  return toSeries(stretches, (state, number) => scrape(release, state, number));
}

/**
 * The values of all series over the time, as promtool reads them. A series that ends is marked, as
 * Prometheus does.
 */
export function toSeries<Each>(
  stretches: readonly Stretch<Each>[],
  sample: (state: Each, number: number) => Samples,
): Series[] {
  const scrapes = stretches
    .flatMap(([count, state]) => Array.from({ length: count }, () => state))
    .map(sample);
  const all = new Set(scrapes.flatMap((samples) => Object.keys(samples)));
  return [...all].map((series) => {
    const values = scrapes.map((samples, at) => {
      if (samples[series] !== undefined) return samples[series];
      return scrapes[at - 1]?.[series] === undefined ? '_' : 'stale';
    });
    return { series, values: values.join(' ') };
  });
}
