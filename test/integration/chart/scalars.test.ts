import Ajv from 'ajv';
import chartTypes from '../../../chart/files/types.json';
import valuesSchema from '../../../chart/values.schema.json';
import releaseSchema from '../../../release.schema.json';
import { CHART, expectSame, HELMS, helm, template, withChart } from '../../support/chart/helm';
import { PLACES } from '../../support/cli/release-files';

// The chart's schema leaves scalars to the templates, which give the library's hints.

const ajv = new Ajv({ strict: false });
const [inRelease, inValues] = [releaseSchema, valuesSchema].map((each) => ajv.compile(each));

/** Values that the strict schema of a release file refuses, and the chart's schema lets through. */
const files = PLACES.filter(
  ({ type }) => type.name === 'factory' || type.name in chartTypes.scalars,
)
  .filter(({ type }) => type.collection === undefined)
  .filter(({ path }) => path !== 'namespace') // It must equal Helm's, which is checked later.
  .flatMap((place) => ['Not Valid!', 7, true, ['shop'], { shop: 7 }].map(place.with))
  .filter((file) => !inRelease(file) && inValues(file));

// One run judges all files, because `helm lint` logs a refusal and goes on. Here, a refused scalar
// reads as an empty string.
const probe = withChart('.', {
  'templates/probe.yaml': `{{ define "a value is refused: see above" }}{{ if .hint.kinds }}""{{ end }}{{ end }}
{{- $types := .Files.Get "files/types.json" | fromJson }}
{{- range .Values.global.files }}
{{- fail "NEXT FILE" }}
{{- $_ := include "redisha.read" (dict "types" $types "type" (dict "name" "RedisProps") "path" "" "given" .) }}
{{- end }}`,
});

describe.each(HELMS)('%s', (program) => {
  test('the templates refuse each wrong value that the schema lets through', async () => {
    const values = { enabled: false, global: { files: [{ members: 3 }, ...files] } };
    const { stderr, error } = await helm(['lint', probe, '-f-'], JSON.stringify(values), program);
    expect(error).toBeUndefined();
    const [, ...logs] = stderr.split(/.*NEXT FILE.*\n/);
    const [ofValidFile, ...refusals] = logs;
    expect(ofValidFile).toBe('');
    expect(files.length).toBeGreaterThan(800);
    expect(files.filter((_, index) => !refusals[index])).toEqual([]);
  });

  test.concurrent.each([
    [{ pod: { terminationGracePeriod: 90 } }, /pod.terminationGracePeriod: .*got 90,.*'30s'/],
    [{ resources: { redis: { cpuRequest: 500 } } }, /redis.cpuRequest: .*got "?500"?,.*'250m'/],
    [{ storage: { persistentVolumeClaim: { size: 8 } } }, /size: .*got 8,.*'8Gi'/],
    [{ engine: { redis: 8.2 } }, /engine.redis.version: .*got 8.2,.*quotes/],
    [{ maxmemoryPolicy: 'lru' }, /maxmemoryPolicy: .*got "lru", allowed: noeviction[^A-Z]*\)/],
    [{ redisConfig: { 'stream-node-max-bytes': 2 ** 53 } }, /max-bytes: .*quotes/],
    [{ fullnameOverride: true }, /fullnameOverride: .*got true,.*quotes/],
    [{ pod: { imagePullSecrets: [null] } }, /imagePullSecrets\[0\]: .*got null/],
    [{ auth: { fromSecret: { key: 271828 } } }, /auth.fromSecret.key: (?!.*271828)/],
    [{ global: { imageRegistry: 'https://x' } }, /global.imageRegistry: .*got "https:/],
    [{ global: { imagePullSecrets: ['a', { name: 'B' }] } }, /global.imagePullSecrets\[1\]: /],
    [{ global: { storageClass: 'A b' } }, /global.storageClass: .*got "A b"/],
    [{ global: { imagePullSecrets: 'a' } }, /global.imagePullSecrets: must be a list/],
  ])('%j is refused with a hint', async (values, message) => {
    expect((await template(values, { program })).refusal).toMatch(message);
  });

  test('a CPU may be a number', async () => {
    const values = { resources: { redis: { cpuRequest: 0.25, cpuLimit: 1 } } };
    expect(await expectSame(values, { program })).toBe('equal');
  });

  test('lint fails for a wrong type, and accepts a number from --set', async () => {
    const lint = async (set: string) =>
      (await helm(['lint', CHART, '--set', set], '', program)).error;
    expect(await lint('development=1')).toContain('development: must be true or false');
    expect(await lint('members=5')).toBeUndefined();
  });
});
