import { parse } from 'yaml';
import { expectSame, HELMS, template } from '../../support/chart/helm';
import { ARGO_CD_FLAGS, PRUNES } from '../../support/gitops';
import type { Values } from '../../support/manifests';
import { findCode } from '../../support/markdown';

/** The spec of the guide's manifest that contains a text. */
const example = (text: string) => parse(findCode('docs/how-to/gitops.md', 'yaml', text)).spec;

const PASSWORD = { auth: { password: 'chosen-in-the-values' } };

describe.each(HELMS)('Argo CD with %s', (program) => {
  const render = (values: Values) => template(values, { program, flags: ARGO_CD_FLAGS });

  test.each([
    [{}, /redis-password.*auth\.fromSecret/],
    [{ auth: { acl: {} } }, /internal-password.*auth\.acl\.secret/],
  ])('is refused %j, which a bare `helm template` renders', async (values, fix) => {
    expect((await render(values)).refusal).toMatch(fix);
    expect((await template(values, { program })).refusal).toBeUndefined();
  });

  test('is told what replacing another chart does to its data, and where to read on', async () => {
    expect((await render({})).refusal).toMatch(
      /starts empty.*PVCs.*docs\/how-to\/gitops\.md#replace-another-chart/s,
    );
  });

  test.each([
    example('valuesObject').source.helm.valuesObject,
    { auth: { acl: { secret: 'users' } } },
    PASSWORD,
    { auth: { none: {} } },
  ])('renders %j, with nothing that makes a sync wait for the pods', async (values) => {
    const { objects, refusal } = await render(values);
    expect(refusal).toBeUndefined();
    expect(JSON.stringify(objects)).not.toMatch(/PruneLast|sync-wave|\/hook"/);
  });

  test('keeps the Secret when the password leaves the values', async () => {
    const secrets = (await render(PASSWORD)).objects?.filter(({ kind }) => kind === 'Secret');
    expect(secrets?.map(PRUNES['Argo CD'])).toEqual([false]);
  });
});

test.each([
  example('HelmRelease').values,
  ...['PruneLast=false', 'Replace=false, Prune=confirm'].map((options) => ({
    annotations: {
      'argocd.argoproj.io/sync-options': options,
      'argocd.argoproj.io/compare-options': 'ServerSideDiff=true',
      'kustomize.toolkit.fluxcd.io/prune': 'enabled',
    },
  })),
])('the chart equals the library with %j', async (values) => {
  expect(await expectSame(values)).toBe('equal');
});
