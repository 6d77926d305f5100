import { createHash } from 'node:crypto';
import { RELEASE_LABEL } from '../../../lib/internal';
import { guide } from '../../command';
import { CommandError } from '../../errors';
import type { Kubectl, Resources } from '../../kube';
import { findManager, isSameKey, type RenderedRelease, randomPassword } from '../../release';

/** On the Secret: the keys whose second password is the new one, separated by commas. */
const ADDED_ANNOTATION = 'cdk8s-redis-ha/added-passwords';

type Secret = Resources['secrets'];

/** The tool that would undo a change to the Secret. */
function findWriter({ metadata }: Secret): string | undefined {
  const { ownerReferences, labels, annotations } = metadata;
  if (ownerReferences?.length) return ownerReferences[0].kind;
  const manager = findManager({ metadata });
  // The chart generates passwords in a hook, which Flux labels but never reconciles.
  const isGenerated = labels?.[RELEASE_LABEL] && annotations?.['helm.sh/hook'];
  return manager === 'Flux' && isGenerated ? undefined : manager;
}

/** A user's passwords, as its Secret has them. A step returns the next state. */
export class Password {
  private constructor(
    private readonly kubectl: Kubectl,
    private readonly secret: Secret,
    private readonly key: string,
    public readonly user: string,
    /** Whether the members log in to each other with it. */
    public readonly isInternal: boolean,
  ) {}

  /** @throws CommandError if another tool writes the Secret, and so would undo the change */
  public static async read(kubectl: Kubectl, { passwords }: RenderedRelease, user: string) {
    const location = passwords.get(user) ?? { secret: '' };
    const secret = await kubectl.get('secrets', location.secret, '--show-managed-fields');
    if (secret?.data?.[String(location.key)] === undefined)
      throw new CommandError(`the Secret ${location.secret} has no key ${location.key}`);
    const owner = findWriter(secret);
    if (owner)
      throw new CommandError(
        `${owner} writes the Secret ${location.secret}, so change the password at its source; ` +
          `see ${guide('rotate-passwords/rotate-a-synced-secret')}`,
        2,
      );
    const isInternal = isSameKey(location, passwords.get('default') ?? location);
    return new Password(kubectl, secret, String(location.key), user, isInternal);
  }

  public get location() {
    return { secret: this.secret.metadata.name, key: this.key };
  }

  /** The last step that the Secret has taken. Outside a rotation, that is `revoke`. */
  public get step(): 'add' | 'swap' | 'revoke' {
    if (this.values[1] === undefined) return 'revoke';
    return this.added.includes(this.key) ? 'add' : 'swap';
  }

  /** When the Secret last changed, by the cluster's clock. */
  public get changedAt(): string {
    return (
      (this.secret.metadata.managedFields ?? [])
        .map(({ time = '' }) => time)
        .sort()
        .at(-1) ?? ''
    );
  }

  /** The SHA-256 of the first line of both passwords. A missing one is empty. */
  public get hashes(): string[] {
    return this.values.map((value = '') =>
      createHash('sha256').update(atob(value).split('\n')[0], 'latin1').digest('hex'),
    );
  }

  public add = () => this.write(this.values[0], randomPassword(), true);
  public swap = () => this.write(this.values[1], this.values[0]);
  public revoke = () => this.write(this.values[0], undefined);

  private get values(): (string | undefined)[] {
    return [this.key, `${this.key}-other`].map((key) => this.secret.data?.[key]);
  }

  private get added(): string[] {
    return this.secret.metadata.annotations?.[ADDED_ANNOTATION]?.split(',') ?? [];
  }

  /** Fails if the Secret has been written since it was read. */
  private async write(first?: string, second?: string, isAdded = false): Promise<Password> {
    const { kubectl, key, secret } = this;
    const added = [...this.added.filter((each) => each !== key), ...(isAdded ? [key] : [])];
    const annotations = {
      ...secret.metadata.annotations,
      [ADDED_ANNOTATION]: added.join() || undefined,
    };
    const next = {
      ...secret,
      metadata: { ...secret.metadata, annotations },
      data: { ...secret.data, [key]: first, [`${key}-other`]: second },
    };
    const [stored] = await kubectl.send([next], 'replace', '--show-managed-fields');
    return new Password(kubectl, stored as Secret, key, this.user, this.isInternal);
  }
}
