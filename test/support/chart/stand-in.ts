import { join } from 'node:path';
import type { Manifest, Values } from '../manifests';
import { template } from './helm';
import { installed } from './old-charts';

export const STAND_IN = join(__dirname, 'stand-in');

/** The objects of the stand-in as the Helm release `redis`. */
export async function renderStandIn(values: Values = {}): Promise<Manifest[]> {
  const { objects = [] } = await template(values, { chart: STAND_IN });
  return installed(objects);
}
