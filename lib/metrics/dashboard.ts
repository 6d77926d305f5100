import { createHash } from 'node:crypto';
import type { ApiObject, ApiObjectProps } from 'cdk8s';
import type { Construct } from 'constructs';
import { createObject, k8s } from '../core';
import type { Release } from '../server';
import { type MonitoringObjectProps, monitoringMetadata } from './monitoring-object';

/** A Grafana dashboard of the members' roles, failovers, write stalls and replication lag. */
export interface DashboardProps extends MonitoringObjectProps {
  /**
   * The Grafana folder for the dashboard, set as the `grafana_folder` annotation. In the values of
   * Grafana's chart, `sidecar.dashboards` needs `folderAnnotation: grafana_folder` and
   * `provider: { foldersFromFilesStructure: true }`.
   *
   * @default - the Grafana sidecar's default folder
   */
  readonly folder?: string;
}

/** A dashboard variable, which Grafana shows as a drop-down list. */
interface Variable {
  readonly name: string;
  readonly current?: { readonly text: string; readonly value: string };
}

/** A Grafana dashboard in JSON form, with the variables `namespace` and `release`. */
export interface DashboardModel {
  readonly templating: { readonly list: Variable[] };
}

/** The label by which Grafana's dashboard sidecar finds the ConfigMaps to load. */
const SIDECAR_LABELS = { grafana_dashboard: '1' };

/** The type of the construct metadata that holds a dashboard's text as it was before any patch. */
const ORIGINAL_TEXT = 'cdk8s-redis-ha/dashboard';

/** Adds a dashboard's ConfigMap. Unlike a script, it has no file that a review can compare with. */
export function addDashboard(scope: Construct, manifest: ApiObjectProps): ApiObject {
  const configMap = createObject(scope, 'Dashboard', manifest);
  const [text] = Object.values(manifest.data);
  configMap.node.addMetadata(ORIGINAL_TEXT, text);
  return configMap;
}

/** The dashboards in a scope as this library rendered them, without patches. */
export function listLibraryDashboards(scope: Construct): string[] {
  const entries = scope.node.findAll().flatMap(({ node }) => node.metadata);
  return entries.filter(({ type }) => type === ORIGINAL_TEXT).map(({ data }) => data);
}

/** Builds the `<name>-dashboard` ConfigMap, labeled for the Grafana dashboard sidecar. */
export function dashboardConfigMap(
  release: Release,
  props: DashboardProps,
  model: DashboardModel,
): ApiObjectProps {
  const metadata = monitoringMetadata(
    release,
    'metrics.dashboard',
    props,
    '-dashboard',
    SIDECAR_LABELS,
  );
  const { namespace, name } = release;
  const qualifiedName = namespace === undefined ? name : `${namespace}/${name}`;
  // Grafana requires a unique UID of at most 40 characters for each dashboard.
  const uid = createHash('sha256')
    .update(`cdk8s-redis-ha ${qualifiedName}`)
    .digest('hex')
    .slice(0, 32);
  const dashboard = renderDashboard(model, uid, qualifiedName, { namespace, release: name });
  // k8s-sidecar 2.10 reads the annotation that FOLDER_ANNOTATION names: see its README.md.
  const folderAnnotation = props.folder ? { grafana_folder: props.folder } : undefined;
  const fileName = `${qualifiedName.replace('/', '-')}.json`;
  return k8s.KubeConfigMap.manifest({
    metadata: { ...metadata, annotations: { ...metadata.annotations, ...folderAnnotation } },
    data: { [fileName]: dashboard },
  });
}

/**
 * Returns the JSON of one release's dashboard.
 *
 * @param qualifiedName the release's `namespace/name`, for the title
 * @param initialValues the initial values of the dashboard's variables
 */
export function renderDashboard(
  model: DashboardModel,
  uid: string,
  qualifiedName: string,
  initialValues: { readonly [variable: string]: string | undefined },
): string {
  const variables = model.templating.list.map((variable) => {
    const value = initialValues[variable.name];
    return value === undefined ? variable : { ...variable, current: { text: value, value } };
  });
  return JSON.stringify({
    ...model,
    uid,
    title: `Redis ${qualifiedName}`,
    templating: { list: variables },
  });
}
