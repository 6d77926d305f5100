// Reads a Helm release from files: plain values, a Flux HelmRelease or an Argo CD Application.

import { refuse } from '../../lib/internal';
import { expandLists, parseDocuments, VALUES_FILE, YamlFileError } from '../release-file';
import { isEmpty, isTree, merge, nest, type Tree, toList, treesIn, valueAt } from './tree';

/** A values file, a Flux HelmRelease or an Argo CD Application. */
export interface ValuesFile {
  readonly name: string;
  readonly text: string;
}

/** The chart that Helm, a Flux HelmRelease or an Argo CD Application names for a release. */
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
  /** The keys of a Flux or Argo CD file that affect the release, but that import does not read. */
  readonly unreadKeys?: readonly string[];
  /** For an installed release, its values merged into the chart's defaults. */
  readonly computedValues?: Tree;
  /** The names of the files that an Argo CD Application passes to Helm, without their folders. */
  readonly valueFiles?: readonly string[];
  /** Whether the values include the defaults of an umbrella chart. */
  readonly hasParentValues?: boolean;
}

/**
 * Reads files as Helm does: a later file overrides earlier ones.
 *
 * @throws if a file is not valid YAML, or does not describe exactly one release
 */
export function readFiles(files: readonly ValuesFile[]): HelmRelease {
  const releases = resolveValueFiles(files.map((file) => ({ ...readFile(file), file: file.name })));
  return {
    // This merges the chart, the name and the namespace. The other two fields follow.
    ...merge(...releases),
    values: merge(...releases.map(({ values }) => values)),
    unreadKeys: releases.flatMap(({ unreadKeys = [] }) => unreadKeys),
  };
}

/**
 * If the user has passed each of an Application's `valueFiles`, puts them where Argo CD reads them:
 * in the Application's order, and beneath its own values.
 */
function resolveValueFiles(releases: readonly (HelmRelease & { file: string })[]): HelmRelease[] {
  const remaining = [...releases];
  const referenced: HelmRelease[] = [];
  for (const name of releases.flatMap(({ valueFiles = [] }) => valueFiles)) {
    const index = remaining.findIndex(({ file, chart }) => file === name && chart === undefined);
    if (index === -1) return [...releases, { values: {}, unreadKeys: ['helm.valueFiles'] }];
    referenced.push(...remaining.splice(index, 1));
  }
  return [...referenced, ...remaining];
}

function readFile(file: ValuesFile): HelmRelease {
  const parsed = parseFile(file);
  const isPlainValues = !parsed.some(isManifest);
  if (isPlainValues) return { values: merge(...parsed) };
  const documents = treesIn(expandLists(parsed));
  const releases = documents.flatMap(readManifest);
  if (releases.length !== 1)
    refuse({
      prop: 'values',
      reason: `the file has ${releases.length} Helm releases that import can read`,
      got: file.name,
      allowed: 'values, one Flux HelmRelease, or one Argo CD Application with one chart',
      fix: 'use --helm RELEASE, or put the values in a file of their own',
    });
  const [release] = releases;
  const { unreadKeys = [] } = release;
  // A policy in the same file may select the chart's pods, so the user must review it too.
  const policyKinds = documents.map(({ kind }) => String(kind)).filter(isPolicyKind);
  return { ...release, unreadKeys: [...unreadKeys, ...policyKinds] };
}

/** The first line of `helm get values`. What follows it may be `null`. */
const HELM_HEADING = /^(USER-SUPPLIED|COMPUTED) VALUES:/;

function parseFile({ name, text }: ValuesFile): Tree[] {
  const documents = parseDocuments(text.replace(HELM_HEADING, ''), VALUES_FILE);
  return documents.map(({ content, fault, findPosition }) => {
    if (isTree(content)) return content;
    const problem = fault ?? {
      ...findPosition(''),
      text: 'values must be a map: pass the file that you give to helm --values',
    };
    throw new YamlFileError([{ file: name, ...problem }]);
  });
}

/** Whether a document is a Kubernetes object, a kustomization or a Helmfile, and not values. */
function isManifest({ kind, apiVersion, spec, helmCharts, releases }: Tree): boolean {
  const isKubernetesObject = Boolean(kind && (apiVersion || spec));
  // A kustomization lists `helmCharts`, and a Helmfile lists `releases`.
  const listsCharts = Array.isArray(helmCharts ?? releases);
  return isKubernetesObject || listsCharts;
}

function readManifest(document: Tree): HelmRelease[] {
  if (document.kind === 'HelmRelease') return [readFlux(document)];
  if (document.kind === 'Application') return readArgo(document);
  return [];
}

/** Whether objects of this kind may control access to the chart's pods, as a NetworkPolicy does. */
function isPolicyKind(kind: string): boolean {
  return kind.endsWith('Policy') || kind === 'PeerAuthentication';
}

/** The keys of a HelmRelease that supply further values, or change the chart's manifests. */
const FLUX_UNREAD_KEYS = [
  'spec.valuesFrom',
  'spec.chart.spec.valuesFile',
  'spec.chart.spec.valuesFiles',
  'spec.postRenderers',
  'spec.commonMetadata',
];

function readFlux(document: Tree): HelmRelease {
  return {
    values: merge(valueAt(document, 'spec.values')),
    chart: {
      name: textAt(document, 'spec.chart.spec.chart'),
      version: textAt(document, 'spec.chart.spec.version'),
      origins: [textAt(document, 'spec.chart.spec.sourceRef.name') ?? ''],
    },
    name: textAt(document, 'spec.releaseName') ?? defaultFluxReleaseName(document),
    namespace: textAt(document, 'spec.targetNamespace') ?? textAt(document, 'metadata.namespace'),
    unreadKeys: FLUX_UNREAD_KEYS.filter((key) => !isEmpty(valueAt(document, key))),
  };
}

/** Flux names the Helm release after the object, prefixed by any target namespace: `shop-redis`. */
function defaultFluxReleaseName(document: Tree): string | undefined {
  const name = textAt(document, 'metadata.name');
  const targetNamespace = textAt(document, 'spec.targetNamespace');
  return name && targetNamespace ? `${targetNamespace}-${name}` : name;
}

/** The keys of an Application's source that supply further values, or change the manifests. */
const ARGO_UNREAD_KEYS = ['helm.fileParameters', 'plugin', 'kustomize'];

/** One Helm release for each source of the Application that is a Helm chart. */
function readArgo(application: Tree): HelmRelease[] {
  const sources = valueAt(application, 'spec.sources') ?? [valueAt(application, 'spec.source')];
  return treesIn(sources)
    .filter(isHelmSource)
    .map((source) => readArgoSource(application, source));
}

/** A chart from a Helm repository has `chart`. One from Git is recognized by its `helm` options. */
function isHelmSource({ chart, helm }: Tree): boolean {
  return Boolean(chart ?? helm);
}

function readArgoSource(application: Tree, source: Tree): HelmRelease {
  const parameters = treesIn(valueAt(source, 'helm.parameters'));
  const unreadKeys = ARGO_UNREAD_KEYS.filter((key) => !isEmpty(valueAt(source, key)));
  // `readParameter` does not understand an index, as in `tolerations[0].key`.
  const setsListElement = parameters.some(({ name }) => String(name).includes('['));
  if (setsListElement) unreadKeys.push('helm.parameters');
  return {
    values: merge(readArgoValues(source), ...parameters.map(readParameter)),
    chart: {
      name: textAt(source, 'chart'),
      version: textAt(source, 'targetRevision'),
      origins: [String(source.repoURL)],
    },
    name: textAt(source, 'helm.releaseName') ?? textAt(application, 'metadata.name'),
    namespace: textAt(application, 'spec.destination.namespace'),
    valueFiles: toList(valueAt(source, 'helm.valueFiles') ?? []).map((path) =>
      String(path).replace(/.*\//, ''),
    ),
    unreadKeys,
  };
}

/** Argo CD ignores `values` if `valuesObject` is set. */
function readArgoValues(source: Tree): unknown {
  const text = textAt(source, 'helm.values') ?? '';
  return valueAt(source, 'helm.valuesObject') ?? merge(...parseFile({ name: 'helm.values', text }));
}

/** A dot without a backslash before it: only the first one in `podLabels.example\.com/team`. */
const KEY_SEPARATOR = /(?<!\\)\./;

/** The values of `--set` that are not text. A number with a leading zero or a dot is text. */
const TYPED_PARAMETER = /^(true|false|null|0|-?[1-9]\d{0,14})$/i;

/** Reads a parameter as Helm reads `--set`. */
function readParameter({ name, value, forceString }: Tree): unknown {
  const path = String(name)
    .split(KEY_SEPARATOR)
    .map((key) => key.replaceAll('\\.', '.'));
  const isTyped = !forceString && TYPED_PARAMETER.test(String(value));
  return nest(path, isTyped ? JSON.parse(String(value).toLowerCase()) : value);
}

/** The string or number at a path, as a string; undefined for any other value. */
function textAt(document: Tree, path: string): string | undefined {
  const value = valueAt(document, path);
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}
