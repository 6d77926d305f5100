import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Testing } from 'cdk8s';
import { slug } from 'github-slugger';
import { readReleases } from '../../../cli/release-file';
import { MaxmemoryPolicy, RedisCluster, Tls } from '../../../lib';
import { scripts } from '../../../package.json';
import { createChart, ofKind, render } from '../../support';
import { PROGRAMS } from '../../support/clients/programs';
import { isReleaseFile, readBlocks } from '../../support/markdown';
import { markdown, read, root } from '../../support/releases';

// Files, commands and names in the documentation must exist.

const text = (file: string) => readFileSync(join(root, file), 'utf8');

test.each(markdown)('%s: every link within the repository has a target', (file) => {
  const links = [...text(file).matchAll(/\]\((?!https?:)([^)#]*)(#[^)]*)?\)/g)]
    .map(([, target]) => target)
    .filter((target) => target !== '')
    // On GitHub, this leads to the repository's releases, whatever its address.
    .filter((target) => join(dirname(file), target) !== '../../releases');
  expect(links.filter((target) => !existsSync(join(root, dirname(file), target)))).toEqual([]);
});

/** The anchors of a page as GitHub makes them of its headings, and those that it sets itself. */
function anchors(file: string): Set<string> {
  const page = text(file).replaceAll(/^```.*?^```/gms, '');
  const headings = [...page.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    // Without tags and link targets.
    slug(heading.replaceAll(/<[^>]*>|\]\([^)]*\)/g, '')),
  );
  return new Set([
    ...headings,
    ...[...page.matchAll(/\b(?:id|name)="([^"]*)"/g)].map(([, name]) => name),
  ]);
}

test.each(markdown)('%s: every link to a heading has one', (file) => {
  const links = [...text(file).matchAll(/\]\((?!https?:)([^)#]*)#([^)]*)\)/g)].map(
    ([, target, anchor]) => ({ target, anchor }),
  );
  const page = (target: string) => (target === '' ? file : join(dirname(file), target));
  expect(
    links.filter(
      ({ target, anchor }) => page(target).endsWith('.md') && !anchors(page(target)).has(anchor),
    ),
  ).toEqual([]);
});

const releaseFiles = markdown.flatMap((file) =>
  readBlocks(file)
    .filter(isReleaseFile)
    .map(({ code }, index) => ({ file, number: index + 1, block: code })),
);

test.each(releaseFiles)('$file: release file $number is valid', ({ file, block }) => {
  expect(readReleases(block, file)).toHaveLength(1);
});

const workflows = readdirSync(join(root, '.github/workflows')).map((file) =>
  join('.github/workflows', file),
);

test.each([...markdown, ...workflows])('%s: every npm script that it names exists', (file) => {
  const named = [...text(file).matchAll(/npm run ([a-z\d:]+)/g)].map(([, name]) => name);
  expect(named.filter((name) => !(name in scripts))).toEqual([]);
});

test.each(workflows)(
  '%s: every file that it runs or reads exists, and every action is pinned by hash',
  (file) => {
    const workflow = text(file);
    const named = [...workflow.matchAll(/(?<![\w/])((?:tools|test|\.ci)\/[\w./-]+)/g)].map(
      ([, path]) => path,
    );
    expect(named.filter((path) => !existsSync(join(root, path)))).toEqual([]);
    const actions = [...workflow.matchAll(/uses: (.*)/g)].map(([, action]) => action);
    expect(
      actions.filter((action) => !/^[\w-]+\/[\w-]+@[\da-f]{40} # v|^\.\//.test(action)),
    ).toEqual([]);
  },
);

test('every alert has a runbook, and every runbook an alert', () => {
  const metrics = { alerts: {} };
  const all = [
    render({ metrics, proxy: {}, tls: Tls.fromSecret('redis-tls') }, 'redis', 'shop'),
    render({ metrics, maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU }, 'redis', 'shop'),
  ];
  const chart = createChart('shop');
  new RedisCluster(chart, 'cache', { metrics });
  const objects = [...all.flatMap((each) => each.objects), ...Testing.synth(chart)];
  const alerts = [...JSON.stringify(objects).matchAll(/"alert":"(\w+)"/g)].map(([, name]) => name);
  const runbooks = [...text('docs/runbooks/alerts.md').matchAll(/^## (\w+)$/gm)].map(
    ([, name]) => name,
  );
  expect(runbooks).toEqual([...new Set(alerts)].sort());
});

test.each(PROGRAMS)(
  'the table of frameworks has the address and the user with which $name is tested',
  ({ user, proxy }) => {
    const rights = Object.entries(user).map(
      ([prop, list]) =>
        `${prop}: ${JSON.stringify(list).replaceAll('"', "'").replaceAll(',', ', ')}`,
    );
    expect(text('docs/reference/clients.md')).toContain(
      `| ${proxy ? 'proxy' : 'Sentinel'} | \`${rights.join(', ')}\``,
    );
  },
);

test.each([
  ['ioredis.mjs', 'package.json', '"ioredis": "'],
  ['bullmq.mjs', 'package.json', '"bullmq": "'],
  ['node-redis.mjs', 'package.json', '"@redis/client": "'],
  ['redis_py.py', 'requirements.txt', 'redis=='],
  ['celery_app.py', 'requirements.txt', 'celery=='],
  ['django_cache.py', 'requirements.txt', 'Django=='],
  ['go-redis/main.go', 'go-redis/go.mod', 'go-redis/v9 v'],
  ['JedisExample.java', 'java/pom.xml', 'jedis</artifactId><version>'],
  ['SpringExample.java', 'java/pom.xml', 'starter-parent</artifactId>\n    <version>'],
])('the table of frameworks has the version that is pinned for %s', (example, file, before) => {
  const [, pinned] = text(`examples/clients/${file}`).split(before);
  const [major, minor] = pinned.split('.');
  expect(text('docs/reference/clients.md')).toContain(`/${example}) | ${major}.${minor} `);
});

describe('docs/reference/objects-and-names.md', () => {
  const page = text('docs/reference/objects-and-names.md');
  const { objects } = read('main', join(root, 'dist'));

  // The page has an example for the hash at the end of a ConfigMap's name.
  const named = objects.map(({ kind, metadata }) => [
    kind,
    metadata.name.replace(/-[0-9a-f]{8}$/, '-1a2b3c4d'),
  ]);

  test.each(named)('has the %s %s', (kind, name) => {
    expect(page).toMatch(new RegExp(`^\\| ${kind}.*\\\`${name}\\\``, 'm'));
  });

  test('has every key of the ConfigMap that is not a script', () => {
    const [configMap] = ofKind(objects, 'ConfigMap');
    const keys = Object.keys(configMap.data).filter((key) => !/\.(sh|awk)$/.test(key));
    expect(keys.filter((key) => !page.includes(`\`${key}\``))).toEqual([]);
  });
});
