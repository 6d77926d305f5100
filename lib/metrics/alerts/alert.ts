import type { Conditional, TemplateValues } from '../../core';
import { REDIS_ENDPOINT } from '../monitoring-object';
import { METRICS_SERVICE, NAMESPACE } from './placeholders';

/**
 * An alerting rule. The summary and the description are Prometheus templates, with tags such as
 * `{{ $value }}`. `when` and `unless` name the values in values.ts that decide which releases get
 * it.
 */
export interface Alert extends Conditional {
  /** The name, which is also the title of its section in docs/runbooks/alerts.md. */
  readonly name: string;
  /** `critical`: clients are affected or data is at risk. `warning`: it can wait until morning. */
  readonly severity: 'critical' | 'warning';
  /** The PromQL expression. */
  readonly expression: string;
  /** The default of `THRESHOLD` in the expression, which the user may override. */
  readonly threshold?: Threshold;
  /** How long the expression must hold before the alert fires: a number or a `releaseValue()`. */
  readonly seconds: number | string;
  /** What is wrong, in a few words. */
  readonly summary: string;
  /** The impact on clients, and what to check first. */
  readonly description: string;
}

export interface Threshold {
  readonly value: number;
  /** Whether the expression compares a ratio, and so gets 0.9 for the value 90. */
  readonly isPercentage: boolean;
}

export const percentage = (value: number): Threshold => ({ value, isPercentage: true });
export const count = (value: number): Threshold => ({ value, isPercentage: false });

/** A rule group. */
export interface AlertGroup {
  readonly name: string;
  readonly alerts: Alert[];
}

/** A topology's alerts, and the values that fill their templates for one release. */
export interface AlertRules {
  readonly groups: AlertGroup[];
  readonly values: TemplateValues;
}

/** Returns the PromQL selector for a metric, such as `redis_up{namespace="shop",job="redis"}`. */
export type SeriesSelector = (metric: string, ...matchers: string[]) => string;

/**
 * Selects the series that are scraped through one of the release's Services. It also matches the
 * namespace, because a release in another namespace may have a Service of the same name.
 *
 * @param endpoint the name of one of the Service's ports; omit to select all
 */
export function serviceSeries(service: string, endpoint?: string): SeriesSelector {
  const targetMatchers = [`namespace="${NAMESPACE}"`, `job="${service}"`];
  if (endpoint) targetMatchers.push(`endpoint="${endpoint}"`);
  return (metric, ...matchers) => {
    const allMatchers = [...targetMatchers, ...matchers].join(',');
    return `${metric}{${allMatchers}}`;
  };
}

/** Selects the series of the Redis exporters. */
export const redisSeries = serviceSeries(METRICS_SERVICE, REDIS_ENDPOINT);
