import type { Release } from '../../server';
import { REDIS_ENDPOINT } from '../monitoring-object';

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

/** A release's alerts, by the name of their rule group. */
export interface AlertGroups {
  readonly [name: string]: Alert[];
}

/** Returns the PromQL selector for a metric. */
export type Series = (metric: string, ...matchers: string[]) => string;

/**
 * Selects the series that are scraped through one of the release's Services. Its name alone would
 * also match releases in other namespaces.
 *
 * @param endpoint the name of one of its ports; omit to select all
 */
export function serviceSeries({ namespace }: Release, service: string, endpoint?: string): Series {
  const target = [
    `namespace="${namespace}"`,
    `job="${service}"`,
    ...(endpoint ? [`endpoint="${endpoint}"`] : []),
  ];
  return (metric, ...matchers) => `${metric}{${[...target, ...matchers].join(',')}}`;
}

/** Selects the series of the Redis exporters. */
export function redisSeries(release: Release): Series {
  return serviceSeries(release, release.metricsServiceName, REDIS_ENDPOINT);
}
