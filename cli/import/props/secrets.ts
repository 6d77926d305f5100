import type { Translation } from '../translation';
import { isTree } from '../tree';

/** Whether a variable or an option with this name has a password as its value. */
export function isSecret(name: string): boolean {
  return /pass(word|wd)?|secret|token|credential|private_?key|api_?key/i.test(name);
}

/** The names of the chart's objects. */
export interface OldNames {
  /** The name that all objects begin with. */
  readonly name: string;
  /** The key of the password in the Secret that the chart makes. */
  readonly key: string;
}

/** The command that makes the Secret of the release, if the chart made the one before. No password is in it. */
export function secretStep(translation: Translation, old: OldNames): void {
  const name = String(translation.get('name'));
  const namespace =
    translation.get('namespace') === undefined ? '' : ` -n ${translation.get('namespace')}`;
  const create = `kubectl create secret generic ${name}${namespace}`;
  const users = translation.get('auth.acl.users');
  if (Array.isArray(users)) {
    const typed = users
      .filter((user) => isTree(user) && user.secret === undefined)
      .map((user) => `${user.name}-password="$(cat)"`);
    const literals = ['internal-password="$(openssl rand -hex 32)"', ...typed]
      .map((each) => ` --from-literal=${each}`)
      .join('');
    translation.steps.push(
      `Make the Secret ${name}. Type the password of each user, then Enter and Ctrl+D:\n${create}${literals}`,
    );
    return;
  }
  if (
    translation.get('auth.none') !== undefined ||
    translation.get('auth.fromSecret.secret') !== undefined
  )
    return;
  const key = String(translation.get('auth.fromSecret.key') ?? 'redis-password');
  const read = `kubectl get secret ${old.name}${namespace} -o jsonpath='{.data.${old.key}}' | base64 -d`;
  const write = `${create} --from-file=${key}=/dev/stdin`;
  if (name === old.name) {
    translation.steps.push(
      `helm uninstall deletes the Secret ${name} of the chart. Read the password before, and make the Secret again afterwards:\npassword=$(${read})\nprintf %s "$password" | ${write}`,
    );
  } else
    translation.steps.push(`Copy the password from the Secret of the chart:\n${read} | ${write}`);
}
