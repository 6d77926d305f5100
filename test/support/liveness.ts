import assert from 'node:assert';
import type { ContainerManifest } from './servers/kubelet';

interface ProbedManifest extends ContainerManifest {
  readonly livenessProbe?: { exec?: { command: string[] } };
}

/** The command of a container's liveness probe, which the test kubelet does not run by itself. */
export function findLivenessCommand({ manifest }: { readonly manifest: ProbedManifest }): string[] {
  assert(manifest.livenessProbe?.exec, `${manifest.name} has no liveness command`);
  return manifest.livenessProbe.exec.command;
}
