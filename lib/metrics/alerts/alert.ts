import type { Release } from '../../release';
import { REDIS_ENDPOINT, SENTINEL_ENDPOINT } from '../metrics-service';

/** An alert of a release. */
export interface Alert {
  /** The name, which is also the title of its section in docs/runbooks/alerts.md. */
  readonly name: string;
  /** `critical`: clients notice, or data is in danger. `warning`: it can wait until the morning. */
  readonly severity: 'critical' | 'warning';
  /** The expression in PromQL. */
  readonly expression: string;
  /** How long the expression must have a result. */
  readonly seconds: number;
  /** What is wrong, in a few words. */
  readonly summary: string;
  /** What clients notice, and what to look at first. */
  readonly description: string;
}

/** What the alerts depend on. */
export interface AlertSettings {
  readonly release: Release;
  /** The time between two scrapes. */
  readonly scrapeSeconds: number;
  /** The directive `maxmemory-policy`. */
  readonly maxmemoryPolicy: string;
  /** Whether the data is on claims, whose use the kubelets measure. */
  readonly hasClaims: boolean;
  readonly hasPasswords: boolean;
  readonly hasProxy: boolean;
  /** Whether the release is a standby, which has no master of its own. */
  readonly isStandby: boolean;
  /** The Secret with the certificate, and whether cert-manager renews it; undefined without TLS. */
  readonly certificate?: { readonly secret: string; readonly managed: boolean };
}

/**
 * Selects the series of one release. A name alone would also select the releases of this name in
 * other namespaces.
 */
export class Series {
  private readonly members: string;
  private readonly proxies: string;

  public constructor({ namespace, metricsServiceName, proxyMetricsServiceName }: Release) {
    this.members = `namespace="${namespace}",job="${metricsServiceName}"`;
    this.proxies = `namespace="${namespace}",job="${proxyMetricsServiceName}"`;
  }

  /** A metric of the exporters of Redis. */
  public redis(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.members, `endpoint="${REDIS_ENDPOINT}"`, ...matchers].join(',')}}`;
  }

  /** A metric of the exporters of Sentinel. */
  public sentinel(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.members, `endpoint="${SENTINEL_ENDPOINT}"`, ...matchers].join(',')}}`;
  }

  /** A metric of both exporters, or of Prometheus about them, like `up`. */
  public member(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.members, ...matchers].join(',')}}`;
  }

  /** A metric of the proxies. */
  public proxy(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.proxies, ...matchers].join(',')}}`;
  }
}

/** The time until another member is master, including one repeated election. */
export function electionSeconds({ failover }: Release): number {
  return Math.ceil((failover.downAfterMilliseconds + 2 * failover.timeoutMilliseconds) / 1000);
}
