import { createHash } from 'node:crypto';
import { RELEASE_LABEL, secondPasswordKey } from '../../../lib/internal';
import { guide } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import type { Kubectl, Secret } from '../../kube';
import {
  findManagingTool,
  type InstalledRelease,
  isSameKey,
  type RenderedRelease,
  randomPassword,
} from '../../release';

/**
 * During a rotation, a key such as `app` has a second key, `app-other`. That holds the new password
 * after the step `add`, and the old one after the step `swap`. The values do not show which it is,
 * so this annotation of the Secret lists the keys that are at the step `add`: `app,worker`.
 */
const ADDED_KEYS_ANNOTATION = 'cdk8s-redis-ha/added-passwords';

/** A user's passwords, in Base64. */
interface PasswordValues {
  /** The one to log in with. */
  readonly first?: string;
  /** The one that the servers also accept during a rotation. */
  readonly second?: string;
  readonly isSecondNew?: boolean;
}

/** The controller or tool that manages the Secret, and so would undo a change to it. */
function findWriter({ metadata }: Secret): string | undefined {
  const { ownerReferences, labels, annotations } = metadata;
  const owner = ownerReferences?.at(0);
  if (owner) return owner.kind;
  const manager = findManagingTool({ metadata });
  // Our Helm chart generates its Secret in a hook. Flux labels such a Secret, but never reverts it.
  const isFromChartHook = labels?.[RELEASE_LABEL] && annotations?.['helm.sh/hook'];
  return manager === 'Flux' && isFromChartHook ? undefined : manager;
}

/** The SHA-256 of a password's first line, which is all that the servers use. */
function hashPassword(base64 = ''): string {
  const [firstLine] = atob(base64).split('\n');
  return createHash('sha256').update(firstLine, 'latin1').digest('hex');
}

/**
 * A user's passwords, as its Secret has them: the one to log in with, and during a rotation a
 * second one that the servers also accept. Each step of a rotation returns the next state.
 */
export class Password {
  private constructor(
    private readonly kubectl: Kubectl,
    private readonly secret: Secret,
    private readonly key: string,
    public readonly user: string,
    /** Whether the members log in to each other with it. */
    public readonly isUsedByMembers: boolean,
  ) {}

  /** @throws CommandError if another tool writes the Secret, and so would undo the change */
  public static async read(
    { kubectl, pods }: InstalledRelease,
    { passwords }: RenderedRelease,
    user: string,
  ) {
    const location = passwords.get(user) ?? { secret: '' };
    const secret = await kubectl.get('secrets', location.secret, '--show-managed-fields');
    if (secret?.data?.[String(location.key)] === undefined)
      throw new CommandError(`the Secret ${location.secret} has no key ${location.key}`);
    const writer = findWriter(secret);
    if (writer !== undefined)
      throw new NeedsAttentionError(
        `${writer} writes the Secret ${location.secret}, so change the password at its source; ` +
          `see ${guide('rotate-passwords/rotate-a-synced-secret')}`,
      );
    // The members log in to each other as the user `default`.
    const isDefault = isSameKey(location, passwords.get('default') ?? location);
    const isUsedByMembers = isDefault && pods.length > 1;
    return new Password(kubectl, secret, String(location.key), user, isUsedByMembers);
  }

  public get location() {
    return { secret: this.secret.metadata.name, key: this.key };
  }

  /** Whether a rotation has started, and the old password is not revoked yet. */
  public get isRotating(): boolean {
    return this.second !== undefined;
  }

  /** The last step that was written to the Secret. Outside a rotation, that is `revoke`. */
  public get step(): 'add' | 'swap' | 'revoke' {
    if (!this.isRotating) return 'revoke';
    return this.addedKeys.includes(this.key) ? 'add' : 'swap';
  }

  /** When the Secret last changed, by the cluster's clock. */
  public get changedAt(): string {
    const writes = this.secret.metadata.managedFields ?? [];
    const times = writes.map(({ time = '' }) => time);
    return times.sort().at(-1) ?? '';
  }

  /** The hashes of both passwords. A missing one has the hash of the empty string. */
  public get hashes(): string[] {
    return [hashPassword(this.first), hashPassword(this.second)];
  }

  /** Adds a new password as the second one. */
  public add(): Promise<Password> {
    return this.write({ first: this.first, second: randomPassword(), isSecondNew: true });
  }

  /** Makes the new password the one to log in with. */
  public swap(): Promise<Password> {
    return this.write({ first: this.second, second: this.first });
  }

  /** Removes the old password. */
  public revoke(): Promise<Password> {
    return this.write({ first: this.first });
  }

  private get secondKey(): string {
    return secondPasswordKey(this.key);
  }

  private get first(): string | undefined {
    return this.secret.data?.[this.key];
  }

  private get second(): string | undefined {
    return this.secret.data?.[this.secondKey];
  }

  private get addedKeys(): string[] {
    return this.secret.metadata.annotations?.[ADDED_KEYS_ANNOTATION]?.split(',') ?? [];
  }

  /** Fails if the Secret has been written since it was read. */
  private async write({ first, second, isSecondNew }: PasswordValues): Promise<Password> {
    const { kubectl, key, secret } = this;
    const otherAddedKeys = this.addedKeys.filter((addedKey) => addedKey !== key);
    const addedKeys = isSecondNew ? [...otherAddedKeys, key] : otherAddedKeys;
    const annotations = {
      ...secret.metadata.annotations,
      [ADDED_KEYS_ANNOTATION]: addedKeys.join(',') || undefined, // removed once it is empty
    };
    const next = {
      ...secret,
      metadata: { ...secret.metadata, annotations },
      data: { ...secret.data, [key]: first, [this.secondKey]: second },
    };
    const [stored] = await kubectl.send([next], 'replace', '--show-managed-fields');
    return new Password(kubectl, stored as Secret, key, this.user, this.isUsedByMembers);
  }
}
