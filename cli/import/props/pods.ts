import type { Conversion } from '../conversion';
import { isEmpty, isOn, isTree, toList } from '../tree';
import { convertEnv } from './env';
import { toNumber } from './notation';
import { DEFAULT_MEMBERS } from './ranges';

/** The memory limit of each `resourcesPreset`, as Bitnami's `common` chart defines it. */
const PRESET_LIMITS = new Map([
  ['nano', '192Mi'],
  ['micro', '384Mi'],
  ['small', '768Mi'],
  ['medium', '1536Mi'],
  ['large', '3Gi'],
  ['xlarge', '6Gi'],
  ['2xlarge', '12Gi'],
]);

const CLAIM_PROP = 'storage.persistentVolumeClaim';

/** Converts the number of members, their server containers and their volumes. */
export function convertPods(conversion: Conversion): void {
  convertMembers(conversion);
  convertResourcesPreset(conversion);
  convertSecurityContext(conversion);
  convertPullSecrets(conversion);
  for (const setting of conversion.readAll('env')) convertEnv(conversion, setting, 'pod.env');
  convertStorage(conversion);
}

/** A chart counts either all of its servers, or only the replicas. */
function convertMembers(conversion: Conversion): void {
  const members = conversion.read('members');
  const replicas = conversion.read('replicas');
  const masters = countMasters(conversion);
  if (conversion.mode.name === 'standalone') conversion.setDefault('members', 1);
  else if (members) conversion.set('members', toNumber(members.value), members);
  else if (replicas?.isChartDefault)
    convertDefaultPods(conversion, Number(replicas.value) + masters);
  else if (replicas) conversion.set('members', Number(replicas.value) + masters, replicas);
  if (conversion.get('members') !== 1) return;

  if (conversion.mode.name === 'Sentinel') {
    const reason = "one member has no Sentinel, which the chart's clients may use";
    conversion.adjustProp('members', 3, reason);
    return;
  }
  conversion.removeUnusedProp('proxy', 'one server has the Service <name>-master without a proxy');
  conversion.removeUnusedProp('services.replicas', 'one server has no replicas');
}

function countMasters(conversion: Conversion): number {
  const setting = conversion.read('masters');
  const masters = Number(setting?.value ?? 1);
  if (masters !== 1)
    conversion.reportDangerous(setting, `the chart runs ${masters} masters, and a release has one`);
  return masters;
}

/** A number that the user has not chosen is no reason for more than a release's three members. */
function convertDefaultPods(conversion: Conversion, pods: number): void {
  if (pods === DEFAULT_MEMBERS) return;
  conversion.reportAdjusted(
    { key: 'members' },
    `${DEFAULT_MEMBERS} instead of the ${pods} pods that the chart runs`,
  );
}

function convertResourcesPreset(conversion: Conversion): void {
  const preset = conversion.read('resourcesPreset');
  if (preset === undefined) return;
  const limit = PRESET_LIMITS.get(String(preset.value));
  if (conversion.get('resources.redis'))
    conversion.reportHarmless(preset, 'resources take precedence');
  else if (limit !== undefined) conversion.set('resources.redis.memoryLimit', limit, preset);
}

/** If the security context is disabled, the platform assigns the user ID, as OpenShift does. */
function convertSecurityContext(conversion: Conversion): void {
  const disabled = conversion.readAll('securityContext').filter(({ value }) => !isOn(value));
  if (disabled.length === 0) return;
  conversion.removeUnusedProp('pod.securityContext', `${disabled[0].key} is not true`);
  conversion.set('pod.securityContext.assignedByPlatform', true, ...disabled);
}

/** Charts take a pull secret as `my-secret` or as `{ name: my-secret }`. */
function convertPullSecrets(conversion: Conversion): void {
  for (const setting of conversion.readAll('pullSecrets')) {
    const names = toList(setting.value).map((secret) => (isTree(secret) ? secret.name : secret));
    conversion.append('pod.imagePullSecrets', names, setting);
  }
}

function convertStorage(conversion: Conversion): void {
  const persistence = conversion.read('persistence');
  const storageClass = conversion.read('storageClass');
  if (storageClass) {
    const name = String(storageClass.value);
    // Charts use `-` for the empty storage class.
    conversion.set(`${CLAIM_PROP}.storageClassName`, name === '-' ? '' : name, storageClass);
  }
  if (persistence === undefined || isOn(persistence.value)) {
    conversion.removeUnusedProp('storage.emptyDir', 'the data is on PVCs');
    return;
  }
  conversion.removeUnusedProp(CLAIM_PROP, `${persistence.key} is not true`);
  conversion.set('storage.emptyDir', conversion.get('storage.emptyDir') ?? {}, persistence);
}

/** A proxy that a mesh or a policy treats differently from the members may not reach them. */
export function warnAboutProxyMetadata(conversion: Conversion): void {
  const props = ['pod.memberLabels', 'pod.memberAnnotations'];
  const givenProps = props.filter((prop) => !isEmpty(conversion.get(prop)));
  if (!conversion.has('proxy') || givenProps.length === 0) return;
  conversion.steps.push(
    `The proxy's pods don't get ${givenProps.join(' or ')}. If a service mesh or a policy needs ` +
      'an entry, move it to pod.labels or pod.annotations.',
  );
}

/** Our chart refuses `adopt` while either StatefulSet would delete its PVCs. */
export function keepClaimsForAdopt(conversion: Conversion): void {
  const prop = `${CLAIM_PROP}.retentionWhenDeleted`;
  if (conversion.get(prop) !== 'DELETE') return;
  conversion.adjustProp(prop, undefined, 'a rollback would delete the adopted data');
  conversion.steps.push(
    'The upgrade would delete the old PVCs. Our chart refuses that, and prints the command that ' +
      'keeps them.',
  );
}
