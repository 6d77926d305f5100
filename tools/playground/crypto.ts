// The part of node:crypto that cdk8s, constructs and this library use.

import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

export const createHash = (algorithm: 'sha1' | 'sha256') => {
  const state = { sha1, sha256 }[algorithm].create();
  const hash = {
    update: (text: string) => {
      state.update(utf8ToBytes(text));
      return hash;
    },
    digest: () => bytesToHex(state.digest()),
  };
  return hash;
};
