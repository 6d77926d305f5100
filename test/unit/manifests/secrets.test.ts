import { execFileSync } from 'node:child_process';
import { all, root, titled } from '../../support/releases';
import { allContainers, findPodSpec } from './pod-security';

// The test puts a known password in every place from which a synth could read one, and searches
// everything that the synth writes.

const planted = 'planted-1f0a2b3c4d5e6f70';
// in plain text, and as a Secret holds it
const forms = [planted, Buffer.from(planted).toString('base64').replace(/=+$/, '')];

/** The variables from which scripts, servers, exporter and clients would read a password. */
const variables = (
  'REDISCLI_AUTH VALKEYCLI_AUTH REDIS_PASSWORD REDIS_SENTINEL_PASSWORD PASSWORD ' +
  'SPRING_DATA_REDIS_PASSWORD'
).split(' ');

test('a synth takes no value from its environment', () => {
  for (const { files } of all(Object.fromEntries(variables.map((name) => [name, planted]))))
    for (const text of files.values())
      for (const form of forms) expect(text.includes(form)).toBe(false);
});

test('only a Secret of the same app has its password', () => {
  const program = `
    require('tsx/cjs');
    const { ApiObject, App, Chart } = require('cdk8s');
    const { Auth, Redis } = require('./lib');
    const app = new App();
    const chart = new Chart(app, 'shop', { namespace: 'shop' });
    new ApiObject(chart, 'secret', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'redis' },
      stringData: { 'redis-password': process.argv[1] },
    });
    const redis = new Redis(chart, 'redis', { auth: Auth.fromSecret('redis') });
    new ApiObject(chart, 'pod', { apiVersion: 'v1', kind: 'Pod', spec: {
      containers: [
        { name: 'app', env: [...redis.connection.env(), ...redis.connection.springEnv()] },
        redis.connection.waitForMaster(),
      ],
    } });
    console.log(JSON.stringify(chart.toJson()));
  `;
  const objects = JSON.parse(
    execFileSync(process.execPath, ['-e', program, planted], { cwd: root, encoding: 'utf8' }),
  ) as {
    kind: string;
  }[];
  const holding = objects
    .filter((object) => JSON.stringify(object).includes(planted))
    .map(({ kind }) => kind);
  expect(holding).toEqual(['Secret']);
});

describe('no object has a password', () => {
  const objects = titled(all());

  test('no object is a Secret', () => {
    expect(objects.filter(([, { kind }]) => kind === 'Secret')).toEqual([]);
  });

  const environments = objects.flatMap(([title, object]) =>
    allContainers(findPodSpec(object) ?? {}).map(
      (container): [string, { name: string; value?: string }[]] => [
        `${title} / ${container.name}`,
        container.env ?? [],
      ],
    ),
  );

  test.each(environments)(
    '%s: a variable that is named like a password refers to a Secret, or to a file',
    (_, variables) => {
      const telling = variables.filter(
        ({ name }) => /pass|secret|token|auth/i.test(name) && !/_FILE$/.test(name),
      );
      expect(telling.filter(({ value }) => value !== undefined)).toEqual([]);
      for (const { value } of variables.filter(({ name }) => /_FILE$/.test(name)))
        expect(value).toMatch(/^\/[\w/.-]+$/);
    },
  );

  test.each(objects)(
    '%s: no private key, and no long random text except the known ones',
    (_, object) => {
      const text = JSON.stringify(object);
      expect(text).not.toMatch(/-----BEGIN/);
      const random = [...text.matchAll(/(?<![\w/+])[A-Za-z0-9+/]{40,}(?![\w/+])/g)]
        .map(([found]) => found)
        .filter((found) => /\d/.test(found));
      const digests = allContainers(findPodSpec(object) ?? {}).map(
        ({ image }) => image.split('@sha256:')[1],
      );
      expect(random.filter((found) => !digests.includes(found))).toEqual([]);
    },
  );
});
