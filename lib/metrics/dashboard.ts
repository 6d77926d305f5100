import { createHash } from 'node:crypto';
import type { ApiObjectProps } from 'cdk8s';
import { k8s, shortHash } from '../core';
import type { Release } from '../server';
import { type MonitoringObjectProps, monitoringMetadata } from './monitoring-object';

/** A Grafana dashboard of the members' roles, failovers, write stalls and replication lag. */
export interface DashboardProps extends MonitoringObjectProps {
  /**
   * The Grafana folder for the dashboard, set as the `grafana_folder` annotation.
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

/** Unlike a script, a dashboard differs between releases, so there is no file to compare it with. */
const renderedHashes = new Set<string>();

/** Whether a text is a dashboard as this library rendered it, without a patch. */
export const isLibraryDashboard = (text: string) => renderedHashes.has(shortHash(text));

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
  renderedHashes.add(shortHash(dashboard));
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
