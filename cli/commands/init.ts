import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { IMAGES } from '../../lib/internal';
import { formatExamples, type Parent, type Runner } from '../command';
import { cliCommand } from '../command-lines';
import { writeOutput } from '../files';

const SCHEMA_PATH = 'node_modules/cdk8s-redis-ha/release.schema.json';

/** Writes a starter release file. */
export function addInit(parent: Parent, run: Runner): void {
  parent
    .command('init')
    .summary('Write a starter release file')
    .description('Write a release file with the most common settings and their defaults.')
    .argument('[file]', 'the file to write (default: release.yaml)')
    .addHelpText(
      'after',
      formatExamples({ 'Write release.yaml for the shop namespace': 'init -n shop' }),
    )
    .action(
      run(async ({ kubectl }, file = 'release.yaml') => {
        const { namespace } = kubectl.flags;
        const schemaComment = `# yaml-language-server: $schema=${findSchema(file)}`;
        const text = namespace ? withNamespace(STARTER_FILE, namespace) : STARTER_FILE;
        writeOutput(file, `${schemaComment}\n${text}`);
        return { stderr: `Wrote ${file}. Next: ${cliCommand(undefined, 'apply', file)}\n` };
      }),
    );
}

function withNamespace(text: string, namespace: string): string {
  // A function as the replacement keeps a `$` in the namespace literal.
  return text.replace('# namespace: shop', () => `namespace: ${JSON.stringify(namespace)}`);
}

/**
 * Looks for the installed schema in the file's directory and its parents. The result is relative
 * to the file's directory, because that is where editors resolve it from.
 */
function findSchema(file: string): string {
  const folder = dirname(resolve(file));
  for (let ancestor = folder; ; ancestor = dirname(ancestor)) {
    const schema = join(ancestor, SCHEMA_PATH);
    if (existsSync(schema)) return relative(folder, schema).replaceAll('\\', '/');
    const isRoot = dirname(ancestor) === ancestor;
    if (isRoot) return SCHEMA_PATH;
  }
}

const STARTER_FILE = `# A highly available Redis. Commented settings show the defaults.
name: redis
# namespace: shop

# true runs on any cluster, even one node. Not for production.
# development: false

# The pods, spread over the nodes: 3 survive the loss of one, 5 of two.
# 1 is a plain server without failover, at the host redis-master.
# members: 3

# The server: Redis or Valkey, as in { valkey: '${IMAGES.valkey.tag}' }.
# engine: { redis: '${IMAGES.redis.tag}' }

# The Secret with the key redis-password. apply offers to create it.
# For users with their own permissions, write { acl: {} }.
# auth: { fromSecret: redis }

# The volume of each member. With { emptyDir: {} } the data lives in the pods.
# storage: { persistentVolumeClaim: { size: 8Gi } }

# The memory of each server. About half of it is for data.
# resources: { redis: { memoryLimit: 1Gi } }

# TLS, as in { fromSecret: redis-tls }
# or { certManager: { issuerRef: { name: my-issuer } } }.
# tls: { none: {} }

# There are no backups by default, and without one a FLUSHALL cannot be undone.
# For a nightly backup to a PVC, which apply offers to create, add:
#   backup: { schedule: '0 2 * * *', to: { volume: redis-backups } }
`;
