// Checks the members' passwords, and creates those that are missing.

import { RELEASE_LABEL, secondPasswordKey } from '../../../lib/internal';
import {
  isBusKey,
  listActions,
  listGeneratedKeys,
  type Step,
  withMissingKeys,
} from '../../changes';
import { guide, kubectlLine } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import {
  filterKind,
  findByName,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  type Pod,
  type Secret,
} from '../../kube';
import {
  asStored,
  findBusKey,
  formatKey,
  generateBusKey,
  hasOwnPassword,
  isSameKey,
  listPasswords,
  printBusKeyArguments,
  printPasswordArguments,
  type RenderedRelease,
  randomPassword,
  type SecretKey,
} from '../../release';
import type { PasswordAction } from '../../topology';
import type { Context } from './context';
import { listSyncedSecrets } from './own-objects';

/** The Secrets on the cluster, by name. One that does not exist is undefined. */
type Secrets = ReadonlyMap<string, Secret | undefined>;

/**
 * Checks the passwords, and returns the steps with only those that are missing.
 *
 * @param provided the user's objects that this apply creates first, in the release's namespace
 * @throws CommandError if a password that running pods use is gone, or two users have the same one
 */
export async function checkPasswords(
  context: Context,
  steps: readonly Step[],
  pods: readonly Pod[],
  provided: readonly KubeObject[],
): Promise<Step[]> {
  const { kubectl, release } = context;
  const copies = listActions(steps, 'password').filter(({ sameAs }) => sameAs);
  const keys = [
    ...release.passwords.values(),
    release.busKey ?? [],
    ...copies.map(({ sameAs }) => sameAs ?? []),
  ].flat();
  const reading = readSecrets(kubectl, keys, provided);
  // Many deployers cannot read Secrets. Unless a password must be copied, the apply goes ahead, and
  // a missing Secret surfaces during the rollout.
  const secrets =
    copies.length > 0 ? await reading : await reading.catch(ignoreFailure('forbidden'));
  if (secrets === undefined) return withMissingKeys(steps, []);

  for (const copy of copies) checkCopy(copy, secrets);
  if (!context.force) checkPasswordsDiffer(release, secrets);
  const synced = listSyncedSecrets(provided);
  const missing = listGeneratedKeys(release).filter(
    (key) => storedValue(key, secrets) === undefined && !synced.includes(key.secret),
  );
  for (const key of missing) checkNotInUse(release, key, pods, secrets);
  const needs = secretNames(missing).map((name) =>
    secrets.get(name) ? `update secrets/${name}` : 'create secrets',
  );
  const actions = missing.map(
    (key): PasswordAction => ({ kind: 'password', key, isBusKey: isBusKey(release, key) }),
  );
  return withMissingKeys(steps, actions, needs);
}

const secretNames = (keys: readonly SecretKey[]) => [...new Set(keys.map(({ secret }) => secret))];

async function readSecrets(
  kubectl: Kubectl,
  keys: readonly SecretKey[],
  provided: readonly KubeObject[],
): Promise<Secrets> {
  const entries = secretNames(keys).map(async (name) => {
    const own = findByName(filterKind(provided, 'Secret'), name);
    return [name, own ? asStored(own) : await kubectl.get('secrets', name)] as const;
  });
  return new Map(await Promise.all(entries));
}

/** The value of a key on the cluster, in Base64. */
const storedValue = ({ secret, key = '' }: SecretKey, secrets: Secrets) =>
  secrets.get(secret)?.data?.[key];

/** The old key must exist, and the new one must not hold another password. */
function checkCopy({ key: to, sameAs: from = to }: PasswordAction, secrets: Secrets): void {
  const oldValue = storedValue(from, secrets);
  const newValue = storedValue(to, secrets);
  if (oldValue === undefined) throw new CommandError(`${formatKey(from)} does not exist`);
  if (newValue !== undefined && atob(newValue).trimEnd() !== atob(oldValue).trimEnd())
    throw new NeedsAttentionError(
      `${formatKey(to)} differs from ${formatKey(from)}, so old and new pods would reject ` +
        `each other; see ${guide('rotate-passwords')}`,
    );
}

/** If two users had the same password, each could log in as the other. */
function checkPasswordsDiffer({ passwords }: RenderedRelease, secrets: Secrets): void {
  const owners = new Map<string, { user: string; key: SecretKey }>();
  for (const [user, mainKey] of passwords) {
    if (!hasOwnPassword(user)) continue;
    const secondKey = { ...mainKey, key: mainKey.key && secondPasswordKey(mainKey.key) };
    for (const key of [mainKey, secondKey]) {
      // The servers use only the first line of a key's value as the password.
      const [password] = atob(storedValue(key, secrets) ?? '').split('\n');
      const owner = owners.get(password);
      if (owner && owner.user !== user)
        throw new CommandError(
          `${formatKey(key)} has the same password as ${formatKey(owner.key)}, so the users ` +
            `${user} and ${owner.user} can log in as each other; change one in its Secret ` +
            '(with rotate-password, if running pods use it), or use --force',
        );
      if (password.trim() !== '') owners.set(password, { user, key });
    }
  }
}

/**
 * Checks that no running pod uses a key that is missing. A new password would lock out the next pod
 * that starts, and every client that restarts.
 */
function checkNotInUse(
  { namespace }: RenderedRelease,
  key: SecretKey,
  pods: readonly Pod[],
  secrets: Secrets,
): void {
  for (const pod of pods) {
    const printArguments = findPrintArguments(pod, key);
    if (printArguments === undefined || pod.status.phase !== 'Running') continue;
    const printCommand = kubectlLine(namespace, ...printArguments);
    const fromStdin = `--from-file=${key.key}=/dev/stdin`;
    const createCommand = kubectlLine(
      namespace,
      'create',
      'secret',
      'generic',
      key.secret,
      fromStdin,
    );
    const fix = secrets.get(key.secret)
      ? `Put it back into the Secret. This prints it:\n  \`${printCommand}\``
      : `Copy it back from a pod:\n  \`${printCommand} | ${createCommand}\``;
    throw new NeedsAttentionError(
      `nothing was changed, because ${formatKey(key)} is gone, and the running pods still use ` +
        `it. ${fix}\nHelp: ${guide('rotate-passwords/recover-a-password')}`,
    );
  }
}

/** The arguments for kubectl that print a pod's copy of this key, if the pod has one. */
function findPrintArguments({ metadata, spec }: Pod, key: SecretKey): string[] | undefined {
  for (const [user, userKey] of listPasswords(spec)) {
    if (isSameKey(userKey, key)) return printPasswordArguments(metadata.name, user);
  }
  const busKey = findBusKey(spec);
  return busKey && isSameKey(busKey, key) ? printBusKeyArguments(metadata.name) : undefined;
}

async function createValue(
  kubectl: Kubectl,
  { sameAs, isBusKey }: PasswordAction,
): Promise<string | undefined> {
  if (sameAs) return storedValue(sameAs, await readSecrets(kubectl, [sameAs], []));
  return isBusKey ? btoa(generateBusKey()) : randomPassword();
}

/** Unlike `apply`, `create` and `replace` fail if someone has written the Secret meanwhile. */
export async function addPassword(
  { kubectl, release }: Context,
  action: PasswordAction,
): Promise<void> {
  const { secret: name, key = '' } = action.key;
  const value = await createValue(kubectl, action);
  const send = (verb: string, secret: object) =>
    kubectl.run([verb, '--filename=-'], { input: JSON.stringify(secret) });
  const existing = await kubectl.get('secrets', name);
  // `uninstall --delete-data` deletes only Secrets with this label.
  const metadata = { name, labels: { [RELEASE_LABEL]: release.name } };
  if (existing) await send('replace', { ...existing, data: { [key]: value, ...existing.data } });
  else await send('create', { apiVersion: 'v1', kind: 'Secret', metadata, data: { [key]: value } });
}
