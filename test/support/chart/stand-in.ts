import { join } from 'node:path';
import type { Json } from '..';
import { template } from './helm';
import { installed } from './old-charts';

export const STAND_IN = join(__dirname, 'stand-in');

/** The objects of the stand-in as the Helm release `redis`. */
export async function renderStandIn(values: Json = {}): Promise<Json[]> {
  const { objects = [] } = await template(values, { chart: STAND_IN });
  return installed(objects);
}
