import { CommandError } from '../../errors';
import { isReady, KubectlError } from '../../kube';
import type { InstalledRelease } from '../../release';
import { selectTopology } from '../../topology';

/**
 * Picks a pod that actually responds. Kubernetes reports a pod as ready for almost a minute after
 * its node has failed, and a client attached to it would hang.
 */
export async function chooseMember(
  release: InstalledRelease,
  wantsReplica: boolean,
): Promise<string> {
  const { kubectl, pods } = release;
  const topology = selectTopology(release.descriptor);
  const ready = (await kubectl.list('pods', release.selector))
    .filter((pod) => pods.includes(pod.metadata.name) && isReady(pod))
    .map(({ metadata }) => metadata.name);
  const abort = new AbortController();
  const options = { seconds: 15, signal: abort.signal };
  const ifSuitable = async (pod: string) => {
    const master = await topology.findMaster(release, pod, options);
    return (pod === master) !== wantsReplica ? pod : Promise.reject(undefined);
  };
  try {
    return await Promise.any(ready.map(ifSuitable));
  } catch (error) {
    const { errors } = error as AggregateError;
    const [first] = errors;
    if (first instanceof KubectlError && first.failure === 'forbidden') throw first;
    if (first && errors.every(Boolean))
      throw new CommandError(`no member is responding (${first.message}); run status to see why`);
    throw new CommandError(
      wantsReplica
        ? `no replica of ${release.name} is ready; run status to see why`
        : `${release.name} has no ready master; run status to see why, or use --replica`,
    );
  } finally {
    abort.abort();
  }
}
