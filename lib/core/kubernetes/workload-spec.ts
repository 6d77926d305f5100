import type { ApiObjectProps } from 'cdk8s';

/** The spec that has a workload's pod template. A CronJob has it one level deeper. */
export function workloadSpec({ spec = {} }: ApiObjectProps) {
  return spec.jobTemplate?.spec ?? spec;
}
