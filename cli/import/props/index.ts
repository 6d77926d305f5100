import type { Chart, VersionRange } from '../charts';
import type { Translation } from '../translation';
import { auth } from './auth';
import { copied } from './copied';
import { directives } from './directives';
import { engine } from './engine';
import { exporter } from './exporter';
import { members } from './members';
import { type Names, name } from './name';
import { network, ports } from './network';
import { omitted } from './omitted';
import { placement } from './placement';
import { pods } from './pods';
import { secretStep } from './secrets';
import { storage } from './storage';
import { switches } from './switches';
import { tls } from './tls';

export type { Names } from './name';

/**
 * Makes the props of a release from the values of a chart.
 *
 * @returns the name that the chart's objects begin with
 */
export function props(
  translation: Translation,
  chart: Chart,
  range: VersionRange,
  names: Names,
  keepNames: boolean,
): string {
  omitted(translation);
  copied(translation, range.keys);
  const old = name(translation, chart, names, keepNames);
  members(translation);
  engine(translation, chart);
  auth(translation);
  secretStep(translation, { name: old, key: chart.secretKey });
  exporter(translation);
  pods(translation);
  switches(translation, range.keys);
  tls(translation, old);
  storage(translation);
  directives(translation);
  placement(translation);
  network(translation, old);
  ports(translation);
  return old;
}
