import type { Directive } from '../charts/rule';
import type { ChartValue, Translation } from '../translation';
import { isTree } from '../tree';
import { flagsOf, type Line, linesOf } from './lines';
import { variablesOf } from './pods';

/** The directives that the chart passes to its servers, from all values. The last one wins. */
export interface Configuration {
  readonly redis: readonly Line[];
  readonly sentinel: readonly Line[];
}

export function configurationOf(translation: Translation): Configuration {
  const lines = (chartValue: ChartValue) => linesOf(withoutNulls(chartValue));
  // Chart defaults come first.
  const common = commonValues(translation).reverse().flatMap(lines);
  const variables = (input: 'env' | 'sentinelEnv') =>
    translation.chartValues.filter(({ rule }) => rule === input).flatMap(ofVariables);
  const given = forMaster(translation, [
    ...argumentsOf(translation).filter(({ chartValue }) => chartValue.isChartDefault),
    ...common,
    ...argumentsOf(translation).filter(({ chartValue }) => !chartValue.isChartDefault),
    ...notOverridden(translation, translation.all('memberConf').flatMap(lines), common),
    ...translation.all('flags').flatMap(flagsOf),
    ...variables('env'),
    ...translation.all('disabledCommands').flatMap(disabled),
    ...translation.chartValues.flatMap(ofCommand),
  ]);
  return {
    redis: [...serverDefaults(translation, common, given), ...given],
    sentinel: [...translation.all('sentinelConf').flatMap(lines), ...variables('sentinelEnv')],
  };
}

/** The values with redis.conf. In redis-ha, `redis.customConfig` replaces `redis.config`. */
function commonValues(translation: Translation): ChartValue[] {
  const all = translation.all('redisConf');
  const custom = all.find(({ key }) => key === 'redis.customConfig');
  if (custom === undefined) return all;
  const why = `${custom.key} replaces it`;
  for (const each of all)
    if (each !== custom && !each.isChartDefault)
      translation.addEntries(each, { outcome: 'without effect', why });
  return [custom];
}

/** The directives that decide which data a server keeps. */
const OF_DATA = /^(appendonly|appendfsync|save|databases|maxmemory(-policy)?)$/;

/**
 * Without Sentinel, a chart configures its replicas separately, often to keep less than the master.
 * Any member of a release can be the master, so the master's settings for data apply to all.
 */
function forMaster(translation: Translation, lines: readonly Line[]): readonly Line[] {
  if (!translation.hasInput('replicas')) return lines;
  const ofReplicas = lines.filter(
    ({ chartValue, name }) => /^(replica|slave)\./.test(chartValue.key) && OF_DATA.test(name),
  );
  const kept = lines.filter((line) => !ofReplicas.includes(line));
  for (const { chartValue, part, name, args } of ofReplicas) {
    const isSame = kept.some((line) => line.name === name && line.args === args);
    translation.addEntries(chartValue, {
      part,
      outcome: isSame ? 'not needed' : 'not possible',
      why: "any member can be the master, so all of them use the master's setting",
    });
  }
  return kept;
}

/** In Helm, null removes a key from a map. */
function withoutNulls(chartValue: ChartValue): ChartValue {
  if (!isTree(chartValue.value)) return chartValue;
  const entries = Object.entries(chartValue.value).filter(([, args]) => args !== null);
  return { ...chartValue, value: Object.fromEntries(entries) };
}

/**
 * With Sentinel, Bitnami's servers read `commonConfiguration` after `replica.configuration`. Its
 * default enables the append-only file and disables snapshots.
 */
function notOverridden(translation: Translation, lines: Line[], common: readonly Line[]): Line[] {
  if (translation.hasInput('replicas')) return lines;
  const isDefault = !translation.chartValues.some(({ rule }) => rule === 'redisConf');
  // `save ""` clears the earlier `save` lines, and any other `save` line adds to them.
  const clears = ({ args }: Line) => /^(""|'')?$/.test(args);
  const isOverridden = (line: Line) =>
    isDefault
      ? /^(appendonly|save)$/.test(line.name)
      : common.some(
          (later) =>
            later.name === line.name &&
            (line.name === 'save' ? clears(later) || clears(line) : !REPEATABLE.test(line.name)),
        );
  return lines.filter((line) => {
    const { chartValue, part } = line;
    if (!/^(replica|slave)\./.test(chartValue.key) || !isOverridden(line)) return true;
    const why =
      'with Sentinel, the chart reads the common configuration last, which overrides this directive';
    translation.addEntries(chartValue, { part, outcome: 'without effect', why });
    return false;
  });
}

const REPEATABLE = /^(rename-command|client-output-buffer-limit|user|loadmodule|include)$/;

/**
 * The server's defaults that differ from the release's. A user's configuration replaces the
 * chart's, so missing directives get the server's default rather than the chart's.
 */
function serverDefaults(
  translation: Translation,
  common: readonly Line[],
  all: readonly Line[],
): Line[] {
  const last = (name: string) => all.filter((line) => line.name === name).pop();
  const implied = (chartValue: ChartValue, value: string) =>
    linesOf({ ...chartValue, value, isChartDefault: true });
  const own = translation.chartValues.find(({ rule }) => rule === 'redisConf');
  const [appends, replicas] = [last('appendonly'), last('min-replicas-to-write')];
  const isImplied = appends === undefined && common.length > 0;
  const isAppending = !isImplied && !/^["']?no/i.test(appends?.args ?? '');
  const hasSave = common.some(({ name }) => name === 'save');
  return [
    ...(own && isImplied ? implied(own, 'appendonly no') : []),
    ...(own && !isAppending && !hasSave ? implied(own, 'save 3600 1 300 100 60 10000') : []),
    ...(replicas && !last('min-replicas-max-lag')
      ? implied(replicas.chartValue, 'min-replicas-max-lag 10')
      : []),
  ];
}

function argumentsOf(translation: Translation): Line[] {
  const hasLimit = translation.chartValues.some(
    ({ key, value }) => key === 'config.maxMemory' && Boolean(value),
  );
  return translation.chartValues.flatMap((chartValue) => {
    const { directive } = chartValue.rule as Partial<Directive>;
    const args = String(chartValue.value ?? '');
    // A maxmemory from config.extraConfig leaves the server at noeviction.
    if (chartValue.key === 'config.maxMemoryPolicy' && !hasLimit) {
      const why = 'the chart reads this key only together with config.maxMemory';
      if (!chartValue.isChartDefault)
        translation.addEntries(chartValue, { outcome: 'without effect', why });
      return [];
    }
    return directive === undefined || args === '' ? [] : [{ chartValue, name: directive, args }];
  });
}

/** Accepts a list of commands or a comma-separated string. */
function disabled(chartValue: ChartValue): Line[] {
  const commands =
    [chartValue.value]
      .flat()
      .join()
      .match(/[^\s,]+/g) ?? [];
  return commands.map((command) => ({
    chartValue,
    part: command,
    name: 'rename-command',
    args: `${command} ""`,
  }));
}

/** The directives that an image's entrypoint derives from environment variables. */
function ofVariables(chartValue: ChartValue): Line[] {
  return variablesOf(chartValue).flatMap(({ name: variable, value }): Line[] => {
    const part = String(variable);
    const [, setting = ''] = /^(?:REDIS|VALKEY)_(?:SENTINEL_)?(.*)/.exec(part) ?? [];
    const line = (name: string) => [{ chartValue, part, name, args: String(value ?? 'unseen') }];
    if (value === '') return [];
    if (/^PASSWORD(_FILE)?$/.test(setting)) return line('requirepass');
    if (setting === 'ACLFILE') return line('aclfile');
    if (setting.startsWith('TLS_')) return line(setting.toLowerCase().replaceAll('_', '-'));
    if (!/^(EXTRA_FLAGS|ARGS|DISABLE_COMMANDS)$/.test(setting)) return [];
    // A value from a Secret or ConfigMap is as invisible as an included file.
    if (value === undefined) return line('include');
    return (setting === 'DISABLE_COMMANDS' ? disabled : flagsOf)({ ...chartValue, value });
  });
}

/** The release does not run a custom command or script, but keeps a password that one sets. */
function ofCommand(chartValue: ChartValue): Line[] {
  const isCommand = /(command|args|preExecCmds|lifecycle(Hooks)?|customScripts)$/i;
  return isCommand.test(chartValue.key) && /requirepass/i.test(JSON.stringify(chartValue.value))
    ? [{ chartValue, part: 'requirepass', name: 'requirepass', args: 'unseen' }]
    : [];
}
