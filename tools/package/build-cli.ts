// `npm run build:cli`, which `npm ci` runs so that `npx cdk8s-redis-ha` works in a clone.

import { join } from 'node:path';
import { root } from '../repository';
import { bundle } from './bundle';

void bundle(join(root, 'build/cli/main.js'));
