import { Engine, type EngineFamily } from '../../lib';
import type { Consequence } from './consequence';
import { type Manifest, type Pair, releaseOf } from './manifest';

/** The data of a release that the new server cannot read. */
export function unreadableData({ before, after }: Pair): Consequence[] {
  if (canRead(after, before)) return [];
  return [
    {
      what: `${releaseOf(after)}: the new server does not read the data of the old one`,
      advice: 'the change stops at the first member: docs/how-to/operate.md#change-the-engine',
    },
  ];
}

/** A change of the server that cannot be undone. */
export function oneWay({ before, after }: Pair): Consequence[] {
  if (!canRead(after, before) || canRead(before, after)) return [];
  return [
    {
      what: `${releaseOf(after)}: there is no way back, because the old server does not read the data of the new one`,
    },
  ];
}

function canRead(reader: Manifest, writer: Manifest): boolean {
  const [one, other] = [engineOf(reader), engineOf(writer)];
  return one === undefined || other === undefined || one.canRead(other);
}

/** The server of a release, which the ConfigMap of the members tells. */
function engineOf({ data, metadata }: Manifest): Engine | undefined {
  const [, family] = /^SERVER=(\w+)-server$/m.exec(data?.['release.env'] ?? '') ?? [];
  const version = metadata.labels?.['app.kubernetes.io/version'];
  return family === undefined || version === undefined
    ? undefined
    : Engine.fromImage({ image: `${family}:${version}`, family: family as EngineFamily, version });
}
