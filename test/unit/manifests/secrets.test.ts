import { ApiObject } from 'cdk8s';
import { Auth, EnvStyle, Redis } from '../../../lib';
import { createChart, findPodTemplate } from '../../support';
import { all, synthesizeExamples, titled } from '../../support/releases';
import { allContainers } from './pod-security';

// The test puts a known password in every place from which a synth could read one, and searches
// everything that the synth writes.

const planted = 'planted-1f0a2b3c4d5e6f70';

/** The variables from which scripts, servers, exporter and clients would read a password. */
const variables = (
  'REDISCLI_AUTH VALKEYCLI_AUTH REDIS_PASSWORD REDIS_SENTINEL_PASSWORD PASSWORD ' +
  'SPRING_DATA_REDIS_PASSWORD'
).split(' ');

test('a second synth writes the same bytes, and takes no value from its environment', () => {
  const environment = Object.fromEntries(variables.map((name) => [name, planted]));
  const apps = synthesizeExamples(environment);
  expect(apps.map(({ files }) => files)).toEqual(all().map(({ files }) => files));
});

test('only a Secret of the same app has its password', () => {
  const chart = createChart('shop');
  new ApiObject(chart, 'secret', {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'redis' },
    stringData: { 'redis-password': planted },
  });
  const { connection } = new Redis(chart, 'redis', { auth: Auth.fromSecret('redis') });
  const containers = [
    { name: 'app', env: [...connection.env(), ...connection.env({ style: EnvStyle.SPRING })] },
    connection.waitForMaster(),
  ];
  new ApiObject(chart, 'pod', { apiVersion: 'v1', kind: 'Pod', spec: { containers } });
  const holding = chart
    .toJson()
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
    allContainers(findPodTemplate(object)?.spec).map(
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
      const digests = allContainers(findPodTemplate(object)?.spec).map(
        ({ image }) => image.split('@sha256:')[1],
      );
      expect(random.filter((found) => !digests.includes(found))).toEqual([]);
    },
  );
});
