import { refuse } from '../../lib/internal';
import { parseDocuments, YamlFileError } from '../release-file';
import { isEmpty, isTree, merge, nest, type Tree, trees, valueAt } from './tree';

/** A values file, a Flux HelmRelease or an Argo CD Application. */
export interface ValuesFile {
  readonly name: string;
  readonly text: string;
}

/** A chart, as Helm or a resource states it. */
export interface StatedChart {
  readonly name?: string;
  readonly version?: string;
  /** Names and addresses that show who publishes the chart. */
  readonly origins: readonly string[];
}

/** A Helm release: its values, and what else is known about it. */
export interface HelmRelease {
  readonly values: Tree;
  readonly chart?: StatedChart;
  readonly name?: string;
  readonly namespace?: string;
  /** The keys of a resource that supply further values, or change the chart's manifests. */
  readonly unread?: readonly string[];
  /** Whether the values include the defaults of an umbrella chart. */
  readonly hasParentValues?: boolean;
}

/**
 * Reads files as Helm does: a later file overrides earlier ones.
 *
 * @throws if a file is not valid YAML, or does not describe exactly one release
 */
export function readFiles(files: readonly ValuesFile[]): HelmRelease {
  const releases = files.map(readFile);
  return {
    ...merge(...releases),
    values: merge(...releases.map(({ values }) => values)),
    unread: releases.flatMap(({ unread = [] }) => unread),
  };
}

function readFile(file: ValuesFile): HelmRelease {
  const documents = parse(file);
  const isWrapped = documents.some(
    ({ kind, apiVersion, spec, helmCharts, releases }) =>
      (kind && (apiVersion || spec)) || Array.isArray(helmCharts ?? releases),
  );
  if (!isWrapped) return { values: merge(...documents) };
  const releases = documents.flatMap((document) => {
    if (document.kind === 'HelmRelease') return readFlux(document);
    return document.kind === 'Application' ? readArgo(document) : [];
  });
  if (releases.length !== 1)
    refuse({
      prop: 'values',
      reason: `the file has ${releases.length} Helm releases that import can read`,
      got: file.name,
      allowed: 'values, one Flux HelmRelease, or one Argo CD Application with one chart',
      fix: 'use --helm RELEASE, or put the values in a file of their own',
    });
  const policies = documents
    .map(({ kind }) => String(kind))
    .filter((kind) => /Policy$|^PeerAuthentication$/.test(kind));
  return { ...releases[0], unread: [...(releases[0].unread ?? []), ...policies] };
}

function parse({ name, text }: ValuesFile): Tree[] {
  return parseDocuments(text, { kind: 'a values file' }).map(({ content, fault, findPosition }) => {
    if (isTree(content)) return content;
    const problem = fault ?? {
      ...findPosition(''),
      text: 'values must be a map: pass the file that you give to helm --values',
    };
    throw new YamlFileError([{ file: name, ...problem }]);
  });
}

const FLUX_UNREAD = [
  'spec.valuesFrom',
  'spec.chart.spec.valuesFile',
  'spec.chart.spec.valuesFiles',
  'spec.postRenderers',
  'spec.commonMetadata',
];

function readFlux(document: Tree): HelmRelease {
  const field = (path: string) => textAt(document, path);
  const [name, target] = [field('metadata.name'), field('spec.targetNamespace')];
  return {
    values: merge(valueAt(document, 'spec.values')),
    chart: {
      name: field('spec.chart.spec.chart'),
      version: field('spec.chart.spec.version'),
      origins: [field('spec.chart.spec.sourceRef.name') ?? ''],
    },
    name: field('spec.releaseName') ?? (name && target ? `${target}-${name}` : name),
    namespace: target ?? field('metadata.namespace'),
    unread: FLUX_UNREAD.filter((key) => !isEmpty(valueAt(document, key))),
  };
}

const ARGO_UNREAD = ['helm.valueFiles', 'helm.fileParameters', 'plugin', 'kustomize'];

function readArgo(document: Tree): HelmRelease[] {
  const sources = trees(valueAt(document, 'spec.sources') ?? [valueAt(document, 'spec.source')]);
  return sources
    .filter(({ chart, helm }) => chart ?? helm)
    .map((source) => {
      const text = textAt(source, 'helm.values') ?? '';
      const parameters = trees(valueAt(source, 'helm.parameters'));
      return {
        values: merge(
          // Argo CD ignores `values` if `valuesObject` is set.
          valueAt(source, 'helm.valuesObject') ?? merge(...parse({ name: 'helm.values', text })),
          ...parameters.map(readParameter),
        ),
        chart: {
          name: textAt(source, 'chart'),
          version: textAt(source, 'targetRevision'),
          origins: [String(source.repoURL)],
        },
        name: textAt(source, 'helm.releaseName') ?? textAt(document, 'metadata.name'),
        namespace: textAt(document, 'spec.destination.namespace'),
        unread: [
          ...ARGO_UNREAD.filter((key) => !isEmpty(valueAt(source, key))),
          ...(parameters.some(({ name }) => String(name).includes('[')) ? ['helm.parameters'] : []),
        ],
      };
    });
}

/** As in `--set`, dots separate keys unless they are escaped, and two words are booleans. */
function readParameter({ name, value, forceString }: Tree): unknown {
  const path = String(name)
    .split(/(?<!\\)\./)
    .map((key) => key.replaceAll('\\.', '.'));
  const isBoolean = !forceString && (value === 'true' || value === 'false');
  return nest(path, isBoolean ? value === 'true' : value);
}

function textAt(document: Tree, path: string): string | undefined {
  const value = valueAt(document, path);
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}
