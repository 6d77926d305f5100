// Kubernetes inserts a password into REDIS_URL without encoding it. With a `/`, Node.js then throws
// an error that prints the password, and after an `@` or a `#`, a part of it becomes the host.

import { mapAsync } from 'es-toolkit/array';
import {
  allContainers,
  filterKind,
  findPodSpec,
  type Kubectl,
  type KubeObject,
  qualifiedTitle,
} from '../kube';
import { printable } from '../untrusted-text';
import type { SecretKey } from './rendered-release';
import { readSecretIfAllowed, secretValue } from './secrets';

export const BROKEN_URL_PAGE = 'connect-an-app/a-password-in-a-url';

/** The characters that every client takes literally in a URL. chart/templates has them too. */
const SAFE_PASSWORD = /^[\w.~=-]*$/;

/** Captures the variable in `redis://default:$(REDIS_PASSWORD)@redis-master:6379`. */
const PASSWORD_IN_URL = /^rediss?:\/\/[^:]*:\$\(([^)]+)\)@/;

/** A password, and the workloads that have it in a URL. */
interface UrlPassword extends SecretKey {
  readonly namespace?: string;
  readonly workloads: readonly KubeObject[];
}

/** The Secret keys that a pod or a workload inserts into a Redis URL. */
export function listUrlPasswords(workload: KubeObject): SecretKey[] {
  return allContainers(findPodSpec(workload)).flatMap(({ env = [] }) =>
    env.flatMap(({ value = '' }) => {
      const variable = PASSWORD_IN_URL.exec(value)?.[1];
      const source = variable && env.find(({ name }) => name === variable)?.valueFrom?.secretKeyRef;
      return source ? { secret: source.name ?? '', key: source.key } : [];
    }),
  );
}

function groupByPassword(workloads: readonly KubeObject[]): UrlPassword[] {
  const uses = workloads.flatMap((workload) =>
    listUrlPasswords(workload).map((key) => ({
      password: { ...key, namespace: workload.metadata.namespace },
      workload,
    })),
  );
  return [...Map.groupBy(uses, ({ password }) => JSON.stringify(password))].map(([, group]) => ({
    ...group[0].password,
    workloads: [...new Set(group.map(({ workload }) => workload))],
  }));
}

function findDeclaredValue(
  { namespace, secret, key }: UrlPassword,
  objects: readonly KubeObject[],
): string | undefined {
  const declared = filterKind(objects, 'Secret').find(
    ({ metadata }) => metadata.name === secret && metadata.namespace === namespace,
  );
  return secretValue(declared, key);
}

/** Empty if the value is safe or unknown. Naming the character would reveal a part of it. */
function describeBreak({ secret, key, workloads }: UrlPassword, value = ''): string[] {
  if (SAFE_PASSWORD.test(value)) return [];
  const cause = SAFE_PASSWORD.test(value.trimEnd())
    ? 'ends in a line break or a space'
    : 'has a character besides letters, digits and -_.~=';
  const others = workloads.length > 1 ? ` and ${workloads.length - 1} more` : '';
  const text =
    `the key ${key} of the Secret ${secret} ${cause}, which breaks the Redis URL of ` +
    `${qualifiedTitle(workloads[0])}${others}`;
  return [printable(text)];
}

/** A sentence for each password among `objects` that would break a workload's URL. */
export function findBrokenUrls(
  workloads: readonly KubeObject[],
  objects: readonly KubeObject[],
): string[] {
  return groupByPassword(workloads).flatMap((password) =>
    describeBreak(password, findDeclaredValue(password, objects)),
  );
}

/** Like `findBrokenUrls`, but it reads the other passwords from the cluster. */
export async function readBrokenUrls(
  kubectl: Kubectl,
  workloads: readonly KubeObject[],
  objects: readonly KubeObject[],
): Promise<string[]> {
  const readValue = async ({ namespace, secret, key }: UrlPassword) =>
    secretValue(await readSecretIfAllowed(kubectl.in(namespace), secret), key);
  const sentences = await mapAsync(groupByPassword(workloads), async (password) =>
    describeBreak(password, findDeclaredValue(password, objects) ?? (await readValue(password))),
  );
  return sentences.flat();
}
