/** Explanations shared by several keys and charts. */

export const START = 'the release starts and stops its servers with its own scripts';
export const NO_COPY =
  'the release replicates from another server only if you set `migration`; otherwise it starts ' +
  'empty';
export const EGRESS =
  'the members connect only to each other and to DNS; to allow more, set networkPolicy.allowTo';
export const OWN_CLAIMS =
  "the release gives each member its own PVC, and starts without this PVC's data";
export const UNSEEN =
  "import can't read these settings, which may restrict access: put them in redisConfig and auth";
export const ADDRESSES = 'Sentinel announces IP addresses, which never change';
export const MONITOR = 'the ServiceMonitor finds the exporter ports';
export const ENV_FROM =
  "import can't read these environment variables, which may set a password: put any password in auth, and the other variables in pod.env";
export const OWN_USER = 'members and Sentinel log in as the default user';
export const LABELS = "a release's labels apply to every object: set `labels`";
export const ONE_SERVICE =
  'with Sentinel, the chart has one Service for all pods, set in sentinel.service';
export const PROBES =
  'the release has its own probes, which give a server unlimited time to load its data';
export const NO_API = "none of the release's pods uses the Kubernetes API";
export const RESTRICTED =
  'every container meets the restricted Pod Security Standard, with a read-only file system';
export const ONE_IMAGE = 'Sentinel uses the server image';
export const NO_HELPER = 'the release has no such container';
export const FIXED = 'the release controls this setting, because startup and shutdown depend on it';
export const BUDGET = 'the release has a PodDisruptionBudget that allows one eviction at a time';
export const FILES = 'passwords are always mounted as files';
export const SCRIPTS = "the release's scripts do this themselves";
export const PLACE = "the release stores the data at a fixed path on the member's volume";
export const NO_PERMISSIONS = "Kubernetes sets the volume's ownership through fsGroup";
export const SYSCTL =
  'a privileged container violates the restricted Pod Security Standard; set the kernel ' +
  'parameters on the nodes';
export const OTHER_OBJECTS =
  'a release file holds only the release; keep these objects in a separate file';
export const EXTERNAL =
  'clients outside the cluster connect through the proxy: set proxy and services.master.type ' +
  '(docs/how-to/reach-from-outside.md)';
export const OUTSIDE_SENTINEL = `this Service exposes the server and Sentinel, and Sentinel returns addresses that only work inside the cluster; ${EXTERNAL}`;

/** For settings that need a JSON patch in TypeScript, because a release file can't express them. */
export const patch = (object: string): string =>
  `a release file has no prop for this setting; import with --as typescript and add a JSON patch to redis.${object}`;

export const EXPORTER =
  'the release has its own exporter image; for another registry, set metrics.image';
export const METRICS_TLS = 'the release controls how metrics are served: check metrics.tls';
export const OPEN_METRICS =
  'the release serves metrics without a login: restrict the scrapers with ' +
  'networkPolicy.allowMetricsFrom';
export const LOCAL_METRICS =
  "the exporter listened only on localhost, but the release's exporter listens on the pod's " +
  'address: restrict access with networkPolicy.allowMetricsFrom';
