import { randomBytes } from 'node:crypto';
import { RELEASE_LABEL } from '../../../lib/internal';
import { CommandError } from '../../errors';
import { type Json, unless } from '../../kube/kubectl';
import { isSameKey, type SecretKey, type Step } from '../diff';
import type { Context, Task } from './task';

const keyText = ({ secret, key }: SecretKey) =>
  key === undefined ? `the Secret ${secret}` : `the key ${key} of the Secret ${secret}`;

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
  const secrets = new Map<string, Json>(found);
  const stored = ({ secret, key = '' }: SecretKey): string | undefined =>
    secrets.get(secret)?.data?.[key];

  for (const [to, from] of copies) {
    if (stored(from) === undefined) throw new CommandError(`${keyText(from)} does not exist`);
    if (atob(stored(to) ?? stored(from) ?? '').trimEnd() !== atob(stored(from) ?? '').trimEnd())
      throw new CommandError(
        `${keyText(to)} differs from ${keyText(from)}, so old and new pods would reject each other; see docs/how-to/rotate-passwords.md`,
        2,
      );
  }
  if (!context.force) checkDistinct(release.passwords, stored);
  const missing = release.secrets.filter((each) =>
    each.key === undefined ? !secrets.get(each.secret) : stored(each) === undefined,
  );
  const originOf = (key: SecretKey) => copies.find(([to]) => isSameKey(to, key))?.[1];
  // A migration must use its source's password.
  const passwords = release.follows === 'migration' ? [] : [...release.passwords.values()];
  const foreign = missing.find((key) => !passwords.some((each) => isSameKey(each, key)));
  if (foreign)
    throw new CommandError(
      `${keyText(foreign)} does not exist in the namespace ${release.namespace}; create it first`,
    );

  return [...new Set(missing.map(({ secret }) => secret))].map((name) => {
    const keys = missing.filter(({ secret }) => secret === name);
    const existing = secrets.get(name);
    const described = keys.map((each) => {
      const origin = originOf(each);
      return `${each.key} (${origin ? `a copy of ${keyText(origin)}` : 'a random password'})`;
    });
    const added = keys.map((each) => {
      const origin = originOf(each);
      return [each.key, origin ? stored(origin) : randomPassword()];
    });
    // `uninstall --delete-data` deletes only Secrets with this label.
    const metadata = { name, labels: { [RELEASE_LABEL]: release.name } };
    const input = JSON.stringify({
      ...(existing ?? { apiVersion: 'v1', kind: 'Secret', metadata }),
      data: { ...Object.fromEntries(added), ...existing?.data },
    });
    return {
      text: `${existing ? 'Add to' : 'Create'} the Secret ${name}: ${described.join(', ')}.`,
      needs: [existing ? `update secrets/${name}` : 'create secrets'],
      // Both verbs fail if the Secret has been written since it was read.
      run: () =>
        context.terminal.step(`Writing the Secret ${name}`, () =>
          kubectl.run([existing ? 'replace' : 'create', '--filename=-'], { input }),
        ),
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
          `${keyText(key)} has the same password as ${keyText(other.key)}, so the users ${user} and ${other.user} can log in as each other; change one (docs/how-to/rotate-passwords.md), or use --force`,
        );
      if (password.trim() !== '') seen.set(password, { user, key });
    }
  }
}
