// Reads from the API server in KUBECONFIG, for the tools that make files of its schema.

import { execFileSync } from 'node:child_process';

/** @param {string} address @returns {any} */
export const getRaw = (address) =>
  JSON.parse(execFileSync('kubectl', ['get', '--raw', address], { maxBuffer: 2 ** 26 }).toString());
