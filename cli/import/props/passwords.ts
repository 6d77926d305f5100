// The last step of a conversion: it checks the props themselves, whichever step has set them.

import type { Conversion } from '../conversion';
import { hasKnownPassword } from '../known-passwords';
import { leaves } from '../tree';

/** Removes each prop that contains a password of the values. */
export function removeKnownPasswords(conversion: Conversion): void {
  const hasPassword = (value: unknown): boolean =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flat().some(hasPassword)
      : hasKnownPassword(String(value), conversion.passwords);

  for (const { path, value } of leaves(conversion.release)) {
    if (!hasPassword([path, value])) continue;
    // The password may be a key, which goes with all that is under it.
    const keyIndex = path.findIndex(hasPassword);
    const prop = keyIndex === -1 ? path : path.slice(0, keyIndex + 1);
    const canKeepOthers = keyIndex === -1 && Array.isArray(value);
    const others = canKeepOthers ? value.filter((element) => !hasPassword(element)) : [];
    for (const source of conversion.listSources(prop)) conversion.reportPassword(source, 'value');
    conversion.set(prop, others.length > 0 ? others : undefined);
  }
}
