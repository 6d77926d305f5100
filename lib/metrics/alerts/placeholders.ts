// Alerts are defined once for all releases, because the Helm chart gets them as a generated file.
// Whatever depends on the release is a placeholder, which synth or Helm replaces.

/** The placeholder for one of the values in values.ts, or for a formula such as `3 * members`. */
export function releaseValue(nameOrFormula: string): string {
  return `{{${nameOrFormula}}}`;
}

export const NAMESPACE = releaseValue('namespace');
export const RELEASE_NAME = releaseValue('name');
export const METRICS_SERVICE = releaseValue('metrics-service');
export const MEMBERS = releaseValue('members');
export const REPLICAS = releaseValue('replicas');

/** How long a failover may take, plus two scrapes for Prometheus to see that it has ended. */
export const FAILOVER_SECONDS = releaseValue('failover-seconds + 2 * scrape-seconds');

/** An alert's own threshold, or the user's. */
export const THRESHOLD = '$threshold';
