import { namespaceName, refuse } from '../../lib/internal';
import { documentsOf, YamlFileError } from '../release/file';
import { reportLostRestrictions, reportOutdatedKeys, reportRemovedSafeguards } from './access';
import type { Chart, VersionRange } from './charts';
import { removeDefaults } from './defaults';
import type { Entry } from './entry';
import {
  type HelmRelease,
  refuseOperators,
  relatedKinds,
  releasesIn,
  type ValuesSection,
} from './helm-releases';
import { props } from './props';
import { failoverSteps } from './props/members';
import { assumedPolicySteps } from './props/network';
import { passwordsIn, removeCredentials, secretSteps } from './props/secrets';
import { recognize } from './recognition';
import { repair } from './repair';
import { type EntryDetails, Translation } from './translation';
import { allMerged, isTree, leavesOf, type Path, type Tree, valueAt } from './tree';
import { unknownKeys } from './unknown';

/** A values file, or an overlay on the preceding files. */
export interface ValuesFile {
  readonly name: string;
  readonly text: string;
}

export interface ImportOptions {
  /**
   * The chart name, optionally with a version: `bitnami/redis@18.4.0`.
   *
   * @default - detected from the keys
   */
  readonly chart?: string;
  /**
   * Whether to keep the chart's object names, so that applications need no change.
   *
   * @default true
   */
  readonly keepNames?: boolean;
  /**
   * The release's namespace.
   *
   * @default - the namespace in the file, if any
   */
  readonly namespace?: string;
  /**
   * The dangerous keys that the user accepts.
   *
   * @default - none
   */
  readonly accepted?: readonly string[];
}

/** A release that a chart's values describe. */
export interface ImportedRelease {
  readonly chart: Chart;
  readonly range: VersionRange;
  /** The content of the release file. */
  readonly release: Tree;
  /** The outcome for each key in the values. */
  readonly entries: readonly Entry[];
  /** The steps that the user must take before applying the release. */
  readonly steps: readonly string[];
  /** The prefix of the chart's object names. */
  readonly oldName: string;
}

/**
 * Converts a chart's values into a release.
 *
 * @param files the values, as Helm reads them: a later file overrides earlier ones
 * @throws if a file is not valid YAML, or the chart is unknown
 */
export function importValues(
  files: readonly ValuesFile[],
  { chart: named, keepNames = true, namespace, accepted = [] }: ImportOptions = {},
): ImportedRelease {
  // It is not one of the values, so `repair` would drop it without an entry in the report.
  if (namespace !== undefined) namespaceName('namespace', namespace);
  const contents = files.map(contentsOf);
  const releases = contents.map(helmReleaseOf);
  const sections = releases
    .flatMap((release) => release.sections)
    .filter(({ values }) => Object.keys(values).length > 0);
  const last = <T>(field: (release: HelmRelease) => T | undefined) =>
    releases.map(field).reduce((one, other) => other ?? one, undefined);
  const content = allMerged(sections.map((section) => section.values));
  const { chart, range, path, values, alternatives, hasVersion } = recognize(
    content,
    {
      words: [...releases.map(({ words }) => words), ...files.map(({ name }) => name)].join(' '),
      chart: last((release) => release.chart),
      version: last(({ version }) => version),
    },
    named,
  );

  const inFile = (below: Path): string => {
    const isShared = below[0] === 'global' && valueAt(content, below) !== undefined;
    const whole = isShared ? below : [...path, ...below];
    const [section = sections[0]] = sections
      .filter((each) => valueAt(each.values, whole) !== undefined)
      .reverse();
    return [...section.path, ...whole].join('.');
  };
  const translation = new Translation(
    range,
    values,
    inFile,
    unknownKeys(chart, range, path.length > 0),
  );
  const { oldName, password } = props(
    translation,
    chart,
    range,
    {
      release: last(({ name }) => name),
      section: path[path.length - 1],
      namespace: namespace ?? last((release) => release.namespace),
    },
    keepNames,
  );
  const before = structuredClone({ release: translation.release, entries: translation.entries });
  removeCredentials(translation, passwordsIn(content));
  const manifests = repair(translation);
  reportRemovedSafeguards(translation, before);
  reportLostRestrictions(translation);
  if (!hasVersion) reportOutdatedKeys(translation);
  if (path.length > 0 && releases.some((release) => installs(release, chart)))
    translation.addEntry(inFile([]), { outcome: 'dangerous', why: NESTED });
  for (const key of releases.flatMap(({ references }) => references))
    translation.addEntry(key, { outcome: 'dangerous', why: UNREAD });
  for (const key of releases.flatMap(({ patches }) => patches))
    translation.addEntry(key, { outcome: 'dangerous', why: PATCHED });
  for (const part of relatedKinds(contents.flat()))
    translation.addEntry('kind', { part, outcome: 'dangerous', why: RELATED });
  const secret = { name: `${oldName}${chart.secretSuffix ?? ''}`, key: chart.secretKey };
  const steps = [
    ...(alternatives.length > 0 ? [assumptionStep(chart, alternatives)] : []),
    memoryStep(manifests),
    ...failoverSteps(translation),
    ...(hasVersion ? [] : assumedPolicySteps(translation, chart.policy)),
    ...translation.steps,
    ...secretSteps(translation, secret, password),
    ...(keepNames ? [hasSameStatefulSet(chart, range) ? SAME_STATEFUL_SET : SAME_NAMES] : []),
    chart.family === 'redis' ? `${DATA} ${MODULES}` : DATA,
  ];
  removeDefaults(translation, manifests);
  translation.end();
  return {
    chart,
    range,
    release: translation.release,
    entries: everyKey(translation, contents.flat(), sections).map((entry) =>
      entry.outcome === 'dangerous' && accepted.includes(entry.key)
        ? { ...entry, outcome: 'accepted' }
        : entry,
    ),
    steps,
    oldName,
  };
}

/** Whether a Helm release is of this chart itself, and not of an umbrella chart. */
function installs({ chart: name = '', words }: HelmRelease, chart: Chart): boolean {
  const given = name.replace(/^oci:.*\//, '');
  return [chart.chart, chart.name].includes(given) && chart.origin.test(words);
}

/** The outcome for every key in file order, including keys outside the values. */
function everyKey(
  translation: Translation,
  contents: readonly Tree[],
  sections: readonly ValuesSection[],
): Entry[] {
  const reported = new Set(translation.entries.map(({ key }) => key));
  const keys = [
    ...contents.flatMap((content) => leavesOf(content)),
    ...sections.flatMap(({ values, path }) => leavesOf(values, path)),
  ];
  const order = new Map(keys.map(({ path }, index) => [path.join('.'), index]));
  for (const key of order.keys())
    if (!reported.has(key)) translation.addEntry(key, besideValues(key, sections));
  const indexOf = ({ key, isChartDefault }: Entry) =>
    isChartDefault ? keys.length : (order.get(key) ?? 0);
  return [...translation.entries].sort((one, other) => indexOf(one) - indexOf(other));
}

/** The entry for a key that is not one of the values. */
function besideValues(key: string, sections: readonly ValuesSection[]): EntryDetails {
  const hasValues = sections.some(({ path }) => `${path.join('.')}[`.startsWith(`${key}[`));
  return hasValues
    ? { outcome: 'taken over', why: 'the values under this key are listed separately' }
    : { outcome: 'not a value' };
}

function assumptionStep({ name }: Chart, others: readonly Chart[]): string {
  const names = others.map((chart) => chart.name).join(' or ');
  return (
    `These values match several charts, and were read as ${name} values. If \`helm list\` ` +
    `shows ${names}, import again with --chart.`
  );
}

const NESTED =
  'import used the values under this key, but the chart ignores them unless it is a subchart: ' +
  'remove the key, or move the values that you want to the top level, and import again';
const UNREAD =
  "import can't read these values, which may restrict access: pass them as additional files";
const PATCHED =
  "import does not apply changes to the chart's manifests, and these changes may restrict access " +
  'or protect data: make the same changes in the release file';
const RELATED =
  "import does not convert this object, which may restrict access to the chart's pods or " +
  'override its values: make the same changes in the release file';

const MODULES = 'If the server has JSON, search, Bloom or time series data, set `modules` first.';
const SAME_NAMES =
  "The release keeps the chart's names. If you apply it without `migration` while the chart is " +
  "running, it overwrites the chart's Services, and clients connect to an empty release. " +
  'See docs/how-to/move-from-a-chart.md#4-move-the-data-and-apply.';

const SAME_STATEFUL_SET =
  "The release has the same name as the chart's StatefulSet, so they cannot run side by side. For " +
  'a live migration or a copy, import again with --names new. Otherwise, uninstall the chart ' +
  'before you apply. See docs/how-to/move-from-a-chart.md#4-move-the-data-and-apply.';

function hasSameStatefulSet({ plainStatefulSet }: Chart, { isStandalone }: VersionRange): boolean {
  return plainStatefulSet === 'always' || (plainStatefulSet === 'replicated' && !isStandalone);
}

const DATA =
  "The release starts empty. To migrate the running server's data, see " +
  'docs/how-to/move-a-running-redis.md.';

/**
 * Without maxmemory, a chart stores data until it is OOM-killed. A release stores only what fits
 * safely.
 */
function memoryStep(manifests: string): string {
  const [, maxmemory] = /\\nmaxmemory (\w+)/.exec(manifests) ?? [];
  return `The release has a maxmemory of ${maxmemory}. Run \`redis-cli info memory\` on the running server. If used_memory_human is higher, raise resources.redis.memoryLimit.`;
}

const VALUES = { kind: 'a values file', empty: 'the file has no values' };

function contentsOf({ name, text }: ValuesFile): Tree[] {
  return documentsOf(text, VALUES).map(({ content, fault, positionOf }) => {
    const reserved = reservedKeyIn(content);
    if (reserved !== undefined)
      throw new YamlFileError([
        { file: name, ...positionOf(''), text: `no chart has the key ${reserved}: remove it` },
      ]);
    if (isTree(content)) return content;
    const problem = fault ?? {
      ...positionOf(''),
      text: 'values must be a map: pass the file that you give to helm --values',
    };
    throw new YamlFileError([{ file: name, ...problem }]);
  });
}

/** Finds a key that would shadow a built-in JavaScript object property. */
function reservedKeyIn(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  return (
    ['__proto__', 'constructor', 'toString'].find((key) => Object.hasOwn(value, key)) ??
    Object.values(value).map(reservedKeyIn).find(Boolean)
  );
}

/** Finds the Redis or Valkey release in a file that may also contain others. */
function helmReleaseOf(contents: readonly Tree[]): HelmRelease {
  const all = contents
    .flatMap((content) => releasesIn(content, embedded))
    .filter(({ sections }) => sections.some(({ values }) => Object.keys(values).length > 0));
  const likely = all.filter(({ words }) => /redis|valkey/i.test(words));
  const found = likely.length > 0 ? likely : all;
  if (likely.length === 0) refuseOperators(contents);
  if (found.length === 1) return found[0];
  return refuse({
    prop: 'values',
    reason: found.length === 0 ? 'the file has no chart values' : 'the file has several releases',
    got: found.map(({ name, words }) => name ?? words),
    allowed: 'the values of one Redis or Valkey release',
    fix:
      found.length === 0
        ? 'pass the file that you give to helm --values'
        : 'put each release in its own file',
  });
}

/** Parses embedded values. Ignoring invalid ones could drop a password. */
function embedded(text: string): unknown {
  const isBlank = text.split('\n').every((line) => /^\s*(#|$)/.test(line));
  if (isBlank) return {};
  const documents = contentsOf({ name: 'the embedded values', text });
  if (documents.length === 1) return documents[0];
  return refuse({
    prop: 'values',
    reason: 'the embedded values have several YAML documents',
    got: documents.length,
    allowed: 'one document',
    fix: 'pass the output of `helm get values`',
  });
}
