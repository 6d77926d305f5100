import { App, Chart } from 'cdk8s';
import { Redis, type RedisProps } from '../../lib';
import { findRefusal, type Refusal } from '../../lib/internal';
import { propValue } from '../release/file';
import type { Tree } from './tree';

/** Returns a release's manifests as JSON text, or the first refusal. */
export function synthesize({ namespace, ...release }: Tree): string | Refusal {
  const { warn } = console;
  try {
    // The release is synthesized repeatedly, and would warn each time.
    console.warn = () => {};
    const chart = new Chart(new App(), 'import', { namespace: namespace as string | undefined });
    new Redis(chart, 'redis', propValue('RedisProps', release, '') as RedisProps);
    return JSON.stringify(chart.toJson());
  } catch (error) {
    const refusal = findRefusal(error);
    if (refusal === undefined) throw error;
    return refusal;
  } finally {
    console.warn = warn;
  }
}
