import type { Size } from 'cdk8s';
import {
  formatBytes,
  type HINTS,
  type k8s,
  parseBytes,
  parseMillicores,
  refuse,
  sizeText,
  toQuantity,
} from '../../core';

/** An amount of CPU. Compatible with a cdk8s-plus `Cpu`. */
export interface ICpuAmount {
  /** The amount as a Kubernetes quantity: `250m` or `1`. */
  readonly amount: string;
}

/** Resource requests and limits for one container. */
export interface RedisContainerResources {
  /**
   * The CPU request: `250m` or `1`.
   *
   * @default - depends on the container, and is never more than `cpuLimit`
   * @constraint at most `cpuLimit`
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly cpuRequest?: ICpuAmount | string;

  /**
   * The CPU limit. Unset by default, because a throttled server can be mistaken for a failed one.
   *
   * @default - no limit
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly cpuLimit?: ICpuAmount | string;

  /**
   * The memory request: `512Mi`.
   *
   * @default - depends on the container, and is never more than `memoryLimit`
   * @constraint at most `memoryLimit`
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly memoryRequest?: Size | string;

  /**
   * The memory limit. For Redis, the room for data is half of it minus 8Mi, and the buffers are
   * fixed shares of it.
   *
   * @default - depends on the container, and is never less than `memoryRequest`
   * @limit { minimum: 16Mi, reason: no process would start with so little memory,
   *   allowed: 'at least 16Mi, and for Redis 64Mi' }
   * @constraint for Redis, large enough for `maxmemory`
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly memoryLimit?: Size | string;

  /**
   * The ephemeral storage request: `1Gi`. Container logs and a disk-backed
   * `RedisStorage.emptyDir()` count toward it; PVCs and in-memory volumes do not. In a namespace
   * with an ephemeral storage quota, every container needs a request.
   *
   * @default - the same as `ephemeralStorageLimit`, or none
   * @constraint at most `ephemeralStorageLimit`
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly ephemeralStorageRequest?: Size | string;

  /**
   * The ephemeral storage limit. Kubernetes evicts a pod that exceeds it.
   *
   * @default - no limit
   * @constraint if the data is in an emptyDir on disk and any container of the pod has a limit,
   * Redis needs one that is large enough for that volume
   * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
   */
  readonly ephemeralStorageLimit?: Size | string;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly requests?: typeof HINTS.requests;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly limits?: typeof HINTS.limits;
}

/** Resource requests and limits for each container in a member pod. */
export interface ResourcesProps {
  /**
   * Resources for the `redis` container.
   *
   * @default - a CPU request of 100m, and a memory request and limit of 1Gi. If you set `maxmemory`
   * or use an in-memory volume, the memory is sized to fit.
   */
  readonly redis?: RedisContainerResources;

  /**
   * Resources for each exporter container.
   *
   * @default - a CPU request of 10m, a memory request of 16Mi, and a memory limit of 64Mi
   */
  readonly exporter?: RedisContainerResources;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly requests?: typeof HINTS.redisRequests;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly limits?: typeof HINTS.redisLimits;
}

/** The requests and limits of the server and the exporters. */
export interface ResourceSettings {
  readonly redis: k8s.ResourceRequirements;
  readonly exporter: k8s.ResourceRequirements;
  /** The `redis` container's memory limit, in bytes. */
  readonly memoryLimit: number;
}

/** A container's default requests and limit. */
export interface ResourceDefaults {
  readonly cpuRequest: string;
  /** @default - the memory limit */
  readonly memoryRequest?: string;
  readonly memoryLimit: string;
}

export const EXPORTER_RESOURCES: ResourceDefaults = {
  cpuRequest: '10m',
  memoryRequest: '16Mi',
  memoryLimit: '64Mi',
};

/**
 * Resolves the `resources` prop.
 *
 * @param memoryLimit the `redis` container's memory limit in bytes, given or derived
 * @throws if a request is larger than its limit
 */
export function resolveResources(
  props: ResourcesProps | undefined,
  memoryLimit: number,
  development = false,
): ResourceSettings {
  const { redis = {}, exporter = {} } = props ?? {};
  const defaults = {
    cpuRequest: development ? '50m' : '100m',
    memoryLimit: formatBytes(memoryLimit),
  };
  return {
    redis: resourceRequirements('resources.redis', defaults, redis),
    exporter: resourceRequirements('resources.exporter', EXPORTER_RESOURCES, exporter),
    memoryLimit,
  };
}

/** A container's memory limit. If the user has set none, the default or a larger request. */
export function effectiveMemoryLimit(
  defaults: ResourceDefaults,
  { memoryLimit, memoryRequest }: RedisContainerResources = {},
): Size | string {
  if (memoryLimit !== undefined) return memoryLimit;
  if (memoryRequest === undefined) return defaults.memoryLimit;
  const exceedsDefault = parseBytes(memoryRequest) > parseBytes(defaults.memoryLimit);
  return exceedsDefault ? memoryRequest : defaults.memoryLimit;
}

/**
 * The requests and limits of one container.
 *
 * @param path the path of the prop, for error messages: `resources.redis`
 * @throws if a request is larger than its limit
 */
export function resourceRequirements(
  path: string,
  defaults: ResourceDefaults,
  given: RedisContainerResources,
): k8s.ResourceRequirements {
  const memoryLimit = sizeText(effectiveMemoryLimit(defaults, given));
  const cpuLimit = cpuText(given.cpuLimit);
  const memoryRequest = resolveRequest({
    prop: `${path}.memoryRequest`,
    request: given.memoryRequest,
    defaultRequest: defaults.memoryRequest ?? memoryLimit,
    limit: memoryLimit,
    parse: parseBytes,
  });
  const cpuRequest = resolveRequest({
    prop: `${path}.cpuRequest`,
    request: cpuText(given.cpuRequest),
    defaultRequest: defaults.cpuRequest,
    limit: cpuLimit,
    parse: parseMillicores,
  });
  const ephemeralStorageRequest = resolveRequest({
    prop: `${path}.ephemeralStorageRequest`,
    request: given.ephemeralStorageRequest,
    limit: given.ephemeralStorageLimit,
    parse: parseBytes,
  });
  return {
    requests: toQuantities({
      cpu: cpuRequest,
      memory: memoryRequest,
      'ephemeral-storage': ephemeralStorageRequest,
    }),
    limits: toQuantities({
      memory: memoryLimit,
      cpu: cpuLimit,
      'ephemeral-storage': given.ephemeralStorageLimit,
    }),
  };
}

/** An amount of CPU as a Kubernetes quantity. */
export function cpuText(cpu: ICpuAmount | string | undefined): string | undefined {
  return typeof cpu === 'object' ? cpu.amount : cpu;
}

/** Converts the amounts that are defined, and leaves out the others. */
function toQuantities(
  amounts: Record<string, Size | string | undefined>,
): Record<string, k8s.Quantity> {
  const quantities: Record<string, k8s.Quantity> = {};
  for (const [resource, amount] of Object.entries(amounts)) {
    if (amount !== undefined) quantities[resource] = toQuantity(amount);
  }
  return quantities;
}

/** What the request for one resource, such as CPU, depends on. */
interface RequestInputs<Amount> {
  readonly prop: string;
  /** The user's request. */
  readonly request?: Amount;
  readonly defaultRequest?: Amount;
  readonly limit?: Amount;
  /** Converts an amount to a number, for comparison. */
  readonly parse: (amount: Amount) => number;
}

/**
 * Returns the user's request. If there is none, returns the default, but no more than the limit.
 *
 * @throws if the user's request is larger than the limit
 */
function resolveRequest<Amount extends Size | string>(
  inputs: RequestInputs<Amount>,
): Amount | undefined {
  const { prop, request, defaultRequest, limit, parse } = inputs;
  if (limit === undefined) return request ?? defaultRequest;
  if (request === undefined) {
    if (defaultRequest === undefined) return undefined;
    return parse(defaultRequest) <= parse(limit) ? defaultRequest : limit;
  }
  if (parse(request) <= parse(limit)) return request;
  return refuse({
    prop,
    reason: 'the request is larger than the limit',
    got: sizeText(request),
    allowed: `at most the limit, ${sizeText(limit)}`,
    fix: 'lower the request or raise the limit',
  });
}
