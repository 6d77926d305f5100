import type { Release } from '../../server';
import { REDIS_ENDPOINT, SENTINEL_ENDPOINT } from '../metrics-service';

/** An alert of a release. */
export interface Alert {
  /** The name, which is also the title of its section in docs/runbooks/alerts.md. */
  readonly name: string;
  /** `critical`: clients are affected or data is at risk. `warning`: it can wait until morning. */
  readonly severity: 'critical' | 'warning';
  /** The PromQL expression. */
  readonly expression: string;
  /** The rule's `for` duration. */
  readonly seconds: number;
  /** What is wrong, in a few words. */
  readonly summary: string;
  /** The impact on clients, and what to check first. */
  readonly description: string;
}

/** What the alerts depend on. */
export interface AlertSettings {
  readonly release: Release;
  /** The scrape interval. */
  readonly scrapeSeconds: number;
  /** The directive `maxmemory-policy`. */
  readonly maxmemoryPolicy: string;
  /** Whether the data is on PVCs, whose usage the kubelet reports. */
  readonly hasClaims: boolean;
  readonly hasPasswords: boolean;
  /** The Secret with the certificate, and whether cert-manager renews it; undefined without TLS. */
  readonly certificate?: { readonly secret: string; readonly managed: boolean };
}

/** Selects one release's series. The name alone would also match releases in other namespaces. */
export class Series {
  private readonly members: string;
  private readonly proxies: string;

  public constructor({ namespace, metricsServiceName, proxyMetricsServiceName }: Release) {
    this.members = `namespace="${namespace}",job="${metricsServiceName}"`;
    this.proxies = `namespace="${namespace}",job="${proxyMetricsServiceName}"`;
  }

  /** A Redis exporter metric. */
  public redis(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.members, `endpoint="${REDIS_ENDPOINT}"`, ...matchers].join(',')}}`;
  }

  /** A Sentinel exporter metric. */
  public sentinel(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.members, `endpoint="${SENTINEL_ENDPOINT}"`, ...matchers].join(',')}}`;
  }

  /** A metric from or about both exporters, such as `up`. */
  public member(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.members, ...matchers].join(',')}}`;
  }

  /** A proxy metric. */
  public proxy(metric: string, ...matchers: string[]): string {
    return `${metric}{${[this.proxies, ...matchers].join(',')}}`;
  }
}

/** The time a failover takes, including one election retry. */
export function electionSeconds({ failover }: Release): number {
  return Math.ceil((failover.downAfterMilliseconds + 2 * failover.timeoutMilliseconds) / 1000);
}
