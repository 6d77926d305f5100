// The part of node:crypto that cdk8s, constructs and this library use.

const { sha1 } = require('@noble/hashes/legacy.js');
const { sha256 } = require('@noble/hashes/sha2.js');
const { bytesToHex, utf8ToBytes } = require('@noble/hashes/utils.js');

exports.createHash = (/** @type {'sha1' | 'sha256'} */ algorithm) => {
  const state = { sha1, sha256 }[algorithm].create();
  const hash = {
    update: (/** @type {string} */ text) => {
      state.update(utf8ToBytes(text));
      return hash;
    },
    digest: () => bytesToHex(state.digest()),
  };
  return hash;
};
