import type { Chart, VersionRange } from '../charts';
import type { Translation } from '../translation';
import { auth, type PasswordSource } from './auth';
import { configurationOf } from './configuration';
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
import { storage } from './storage';
import { switches } from './switches';
import { tls } from './tls';

export type { Names } from './name';

/**
 * Converts a chart's values into release props.
 *
 * @returns the prefix of the chart's object names, and the source of the password
 */
export function props(
  translation: Translation,
  chart: Chart,
  range: VersionRange,
  names: Names,
  keepNames: boolean,
): { oldName: string; password: PasswordSource } {
  omitted(translation);
  copied(translation, range.keys);
  const old = name(translation, chart, names, keepNames);
  members(translation, range);
  engine(translation, chart, range);
  const configuration = configurationOf(translation);
  const password = auth(translation, configuration);
  exporter(translation);
  pods(translation);
  switches(translation, range.keys);
  if (range.masterSuffix !== undefined && keepNames)
    translation.set('services.master.name', `${old}${range.masterSuffix}`);
  tls(translation, old);
  storage(translation);
  directives(translation, configuration);
  placement(translation);
  network(translation, old, range, chart.policy);
  ports(translation);
  return { oldName: old, password };
}
