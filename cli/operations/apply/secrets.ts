import { randomBytes } from 'node:crypto';
import { RELEASE_LABEL } from '../../../lib/internal';
import { CommandError } from '../../errors';
import { unless } from '../../kube';
import { isSameKey, type SecretKey } from '../../release';
import { formatKey, type Step } from '../diff';
import type { Context, Task } from './task';

const randomPassword = () => btoa(randomBytes(24).toString('hex'));

/**
 * The tasks that create missing passwords. Existing keys are never changed.
 *
 * @throws CommandError if something is missing that cannot be generated, such as a certificate,
 * or two users have the same password
 */
export async function secretTasks(context: Context, steps: readonly Step[]): Promise<Task[]> {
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
          'each other; see docs/how-to/rotate-passwords.md',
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
            `${user} and ${other.user} can log in as each other; change one ` +
            '(docs/how-to/rotate-passwords.md), or use --force',
        );
      if (password.trim() !== '') seen.set(password, { user, key });
    }
  }
}
