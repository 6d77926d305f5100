/** Explanations shared by several keys and charts. */

export const START = 'the release starts and stops its servers with its own scripts';
export const NO_COPY =
  'the release copies another server only if you set the prop `migration`; otherwise it starts without data';
export const EGRESS = 'the members connect to each other and to DNS only';
export const OWN_CLAIMS =
  'the release gives each member a claim of its own, and starts without the data of this one';
export const UNSEEN =
  'import does not see these settings, which may restrict access: write them into redisConfig and auth';
export const ADDRESSES = 'Sentinel announces IP addresses, which never change';
export const MONITOR = 'the ServiceMonitor finds the ports of the exporters';
export const ENV_FROM =
  'import does not see these variables, which may set a password: list the others in pod.env';
export const OWN_USER = 'members and Sentinel log in as the user default';
export const LABELS = 'the labels of a release are for every object: set `labels`';
export const ONE_SERVICE =
  'with Sentinel, the chart has one Service for all pods, by sentinel.service';
export const PROBES =
  'the release has its own probes, which let a server load its data for as long as it takes';
export const NO_API = 'no pod of the release uses the Kubernetes API';
export const RESTRICTED =
  'every container passes Pod Security restricted, with a read-only file system';
export const ONE_IMAGE = 'Sentinel runs from the image of the server';
export const NO_HELPER = 'the release has no such container';
export const FIXED = 'the release sets this itself: its start and its stop depend on it';
export const BUDGET = 'the release has a PodDisruptionBudget, which lets one member go at a time';
export const FILES = 'passwords are always mounted as files';
export const SCRIPTS = 'the scripts of the release do this themselves';
export const PLACE = 'the data has a fixed place on the volume of its member';
export const NO_PERMISSIONS = 'Kubernetes gives the volume to the group of the processes (fsGroup)';
export const SYSCTL =
  'a privileged container violates Pod Security restricted; set the kernel parameters on the nodes';
export const OTHER_OBJECTS =
  'a release file holds the release only; keep these objects in a file of their own';
export const EXTERNAL =
  'clients outside of the cluster connect through the proxy: set proxy, and services.master.type (docs/how-to/reach-from-outside.md)';
export const OUTSIDE_SENTINEL = `this Service exposes the server and Sentinel, and Sentinel returns addresses that only work inside the cluster; ${EXTERNAL}`;

/** For settings that need a JSON patch in TypeScript, because a release file can't express them. */
export const patch = (object: string): string =>
  `a release file has no prop for it; import with --as typescript and add a JSON patch on redis.${object}`;

export const EXPORTER =
  'the release has an exporter image of its own; for another registry set metrics.image';
export const OPEN_METRICS =
  'passwords are not copied, so the metrics need none: set the variables for basic auth in metrics.env, from a Secret';
