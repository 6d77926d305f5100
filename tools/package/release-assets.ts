// Writes the files that are attached to a GitHub release into the given directory: the CLI as one
// file, manifests for the common shapes, the schema, and their checksums. It needs `npm run build`,
// because the CLI must be the one in the package.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { IMAGES } from '../../lib/core';
import { root } from '../repository';

const cli = path.join(root, 'build', 'cli', 'main.js');

/** Release files. None has a namespace, so that `kubectl apply --namespace` chooses it. */
const SHAPES = {
  development: 'development: true\nauth: { none: {} }',
  redis: 'name: redis',
  valkey: `engine: { valkey: '${IMAGES.valkey.tag}' }`,
  'redis-proxy': 'proxy: {}',
  'redis-cache': 'storage: { emptyDir: {} }\nmaxmemoryPolicy: allkeys-lru',
};

const [directory] = process.argv.slice(2);
if (directory === undefined)
  throw new Error('usage: npx tsx tools/package/release-assets.ts DIRECTORY');

const assets = {
  // As .js, Node would take it for an ES module below a package.json with "type": "module".
  'cdk8s-redis-ha.cjs': fs.readFileSync(cli),
  'release.schema.json': fs.readFileSync(path.join(root, 'release.schema.json')),
  ...Object.fromEntries(
    Object.entries(SHAPES).map(([name, input]) => [
      `${name}.k8s.yaml`,
      execFileSync(process.execPath, [cli, 'synth', '-'], { input }),
    ]),
  ),
};
const sums = Object.entries(assets).map(
  ([name, content]) => `${createHash('sha256').update(content).digest('hex')}  ${name}\n`,
);

fs.mkdirSync(directory, { recursive: true });
for (const [name, content] of Object.entries({ ...assets, SHA256SUMS: sums.join('') }))
  fs.writeFileSync(path.join(directory, name), content);
