import type { Directive } from '../charts/rule';
import type { ChartValue, Translation } from '../translation';
import { flagsOf, type Line, linesOf } from './lines';
import { variablesOf } from './pods';

/** The directives that the chart passes to its servers, from all values. The last one wins. */
export interface Configuration {
  readonly redis: readonly Line[];
  readonly sentinel: readonly Line[];
}

export function configurationOf(translation: Translation): Configuration {
  const lines = (value: ChartValue) => linesOf(value);
  // Chart defaults come first.
  const common = commonValues(translation).reverse().flatMap(lines);
  const variables = (input: 'env' | 'sentinelEnv') =>
    translation.chartValues.filter(({ rule }) => rule === input).flatMap(ofVariables);
  return {
    redis: forMaster(translation, [
      ...serverDefaults(common),
      ...argumentsOf(translation).filter(({ chartValue }) => chartValue.isChartDefault),
      ...common,
      ...argumentsOf(translation).filter(({ chartValue }) => !chartValue.isChartDefault),
      ...translation.all('memberConf').flatMap(lines),
      ...translation.all('flags').flatMap(flagsOf),
      ...variables('env'),
      ...translation.all('disabledCommands').flatMap(disabled),
      ...translation.chartValues.flatMap(ofCommand),
    ]),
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

/**
 * A user's configuration replaces the chart's, so missing directives get the server's default
 * rather than the chart's.
 */
function serverDefaults(common: readonly Line[]): Line[] {
  const [first] = common;
  const appends = common.find(({ name }) => name === 'appendonly')?.args;
  if (first === undefined || first.chartValue.isChartDefault || appends === 'yes') return [];
  const missingLines = [
    ...(appends === undefined ? ['appendonly no'] : []),
    ...(common.some(({ name }) => name === 'save') ? [] : ['save 3600 1 300 100 60 10000']),
  ];
  return linesOf({ ...first.chartValue, value: missingLines.join('\n'), isChartDefault: true });
}

function argumentsOf(translation: Translation): Line[] {
  return translation.chartValues.flatMap((chartValue) => {
    const { directive } = chartValue.rule as Partial<Directive>;
    const args = String(chartValue.value ?? '');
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
