import { RELEASE_LABEL } from '../../../lib/internal';
import { guide, kubectlLine } from '../../command';
import { CommandError } from '../../errors';
import { type Pod, unless } from '../../kube';
import {
  isSameKey,
  listPasswords,
  printPasswordCommand,
  randomPassword,
  type SecretKey,
} from '../../release';
import { formatKey, type Step } from '../diff';
import type { Context, Task } from './task';

/**
 * The tasks that create missing passwords. Existing keys are never changed.
 *
 * @throws CommandError if something is missing that cannot be generated, such as a certificate,
 * a password that running pods use is gone, or two users have the same password
 */
export async function secretTasks(
  context: Context,
  steps: readonly Step[],
  pods: readonly Pod[],
): Promise<Task[]> {
  const { kubectl, release } = context;
  const copies = steps
    .flatMap(({ actions }) => actions)
    .flatMap((each) => (each.kind === 'secret' && each.sameAs ? [[each.key, each.sameAs]] : []));
  const names = new Set([...release.secrets, ...copies.flat()].map(({ secret }) => secret));
  const reading = Promise.all(
    [...names].map(async (name) => [name, await kubectl.get('secrets', name)] as const),
  );
  // Many deployers cannot read Secrets. A missing one then surfaces during the rollout.
  const found = await (copies.length > 0 ? reading : reading.catch(unless('forbidden')));
  if (found === undefined) return [];
  const secrets = new Map(found);
  const stored = ({ secret, key = '' }: SecretKey) => secrets.get(secret)?.data?.[key];

  for (const [to, from] of copies) {
    const password = stored(from);
    if (password === undefined) throw new CommandError(`${formatKey(from)} does not exist`);
    if (atob(stored(to) ?? password).trimEnd() !== atob(password).trimEnd())
      throw new CommandError(
        `${formatKey(to)} differs from ${formatKey(from)}, so old and new pods would reject ` +
          `each other; see ${guide('rotate-passwords')}`,
        2,
      );
  }
  if (!context.force) checkDistinct(release.passwords, stored);
  const missing = release.secrets.filter((each) =>
    each.key === undefined ? !secrets.get(each.secret) : stored(each) === undefined,
  );
  // A migration must use its source's password.
  const passwords =
    release.descriptor.source === 'migration' ? [] : [...release.passwords.values()];
  const foreign = missing.find((key) => !passwords.some((each) => isSameKey(each, key)));
  if (foreign)
    throw new CommandError(
      `${formatKey(foreign)} does not exist in the namespace ${release.namespace}; create it first`,
    );

  for (const key of missing) checkUnused(context, key, pods, !!secrets.get(key.secret));

  return [...new Set(missing.map(({ secret }) => secret))].map((name) => {
    const existing = secrets.get(name);
    const added = missing
      .filter(({ secret }) => secret === name)
      .map((each) => {
        const origin = copies.find(([to]) => isSameKey(to, each))?.[1];
        return {
          entry: [each.key, origin ? stored(origin) : randomPassword()],
          text: `${each.key} (${origin ? `a copy of ${formatKey(origin)}` : 'a random password'})`,
        };
      });
    // `uninstall --delete-data` deletes only Secrets with this label.
    const metadata = { name, labels: { [RELEASE_LABEL]: release.name } };
    const input = JSON.stringify({
      ...(existing ?? { apiVersion: 'v1', kind: 'Secret', metadata }),
      data: { ...Object.fromEntries(added.map(({ entry }) => entry)), ...existing?.data },
    });
    const keys = added.map(({ text }) => text).join(', ');
    return {
      text: `${existing ? 'Add to' : 'Create'} the Secret ${name}: ${keys}.`,
      title: `Writing the Secret ${name}`,
      needs: [existing ? `update secrets/${name}` : 'create secrets'],
      // Both verbs fail if the Secret has been written since it was read.
      run: () => kubectl.run([existing ? 'replace' : 'create', '--filename=-'], { input }),
    };
  });
}

/** A new password would lock out the next pod that starts, and every client that restarts. */
function checkUnused(
  { release }: Context,
  key: SecretKey,
  pods: readonly Pod[],
  hasSecret: boolean,
): void {
  for (const { metadata, spec, status } of pods) {
    const [user] = [...listPasswords(spec)].find(([, used]) => isSameKey(used, key)) ?? [];
    if (user === undefined || status.phase !== 'Running') continue;
    const print = kubectlLine(release.namespace, ...printPasswordCommand(metadata.name, user));
    const create = ['create', 'secret', 'generic', key.secret, `--from-file=${key.key}=/dev/stdin`];
    const fix = hasSecret
      ? `Put it back into the Secret. This prints it:\n  \`${print}\``
      : `Copy it back from a pod:\n  \`${print} | ${kubectlLine(release.namespace, ...create)}\``;
    throw new CommandError(
      `nothing was changed, because ${formatKey(key)} is gone, and the running pods still use ` +
        `that password. ${fix}\nHelp: ${guide('rotate-passwords/recover-a-password')}`,
      2,
    );
  }
}

/** Usernames are no secret, so whoever has a shared password can log in as either user. */
function checkDistinct(
  passwords: ReadonlyMap<string, SecretKey>,
  stored: (key: SecretKey) => string | undefined,
): void {
  const seen = new Map<string, { user: string; key: SecretKey }>();
  for (const [user, first] of passwords) {
    if (user === 'members') continue; // another name for `default`
    for (const key of [first, { ...first, key: `${first.key}-other` }]) {
      // The servers accept the first line alone.
      const [password] = atob(stored(key) ?? '').split('\n');
      const other = seen.get(password);
      if (other && other.user !== user)
        throw new CommandError(
          `${formatKey(key)} has the same password as ${formatKey(other.key)}, so the users ` +
            `${user} and ${other.user} can log in as each other; change one in its Secret ` +
            '(with rotate-password, if running pods use it), or use --force',
        );
      if (password.trim() !== '') seen.set(password, { user, key });
    }
  }
}
