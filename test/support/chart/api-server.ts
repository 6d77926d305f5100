import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Manifest, Values } from '../manifests';
import { type Outcome, schemaFlags, template } from './helm';

// As much of an API server as `helm template --dry-run=server` needs. Helm 3 asks only about the
// kinds that the chart looks up. Helm 4 also wants the version, and every kind that is rendered.

const KINDS: { readonly [apiVersion: string]: string[] } = {
  v1: ['ConfigMap', 'PersistentVolumeClaim', 'Pod', 'Secret', 'Service', 'ServiceAccount'],
  'apps/v1': ['Deployment', 'StatefulSet'],
  'batch/v1': ['Job'],
  'networking.k8s.io/v1': ['NetworkPolicy'],
  'policy/v1': ['PodDisruptionBudget'],
};
const DISCOVERY: Record<string, object> = {
  '/version': { major: '1', minor: '33', gitVersion: 'v1.33.0' },
  '/api': { versions: ['v1'] },
  '/apis': {
    groups: Object.keys(KINDS)
      .slice(1)
      .map((groupVersion) => ({
        name: groupVersion.split('/')[0],
        versions: [{ groupVersion, version: 'v1' }],
      })),
  },
};
const REQUEST = /^\/apis?\/((?:[\w.]+\/)?v1)(?:\/namespaces\/([^/]+))?(?:\/(\w+))?(?:\/([^/]+))?$/;

const plural = (kind: string) => `${kind.toLowerCase().replace(/y$/, 'ie')}s`;
const failure = (code: number, reason: string, message = reason) => ({
  ...{ apiVersion: 'v1', kind: 'Status', status: 'Failure' },
  ...{ code, reason, message },
});

function answer(path: string, objects: readonly Manifest[], forbidden?: string) {
  if (path in DISCOVERY) return DISCOVERY[path];
  const [, apiVersion, namespace, resource, name] = REQUEST.exec(path) ?? [];
  const resources = KINDS[apiVersion]?.map((kind) => ({
    kind,
    name: plural(kind),
    namespaced: true,
  }));
  if (resources && !resource)
    return { kind: 'APIResourceList', groupVersion: apiVersion, resources };
  const kind = resources?.find((each) => each.name === resource)?.kind;
  // Not a 404, which `lookup` would take for a missing object.
  if (kind === undefined) return failure(400, 'BadRequest', `the stub does not know ${path}`);
  if (kind === forbidden) return failure(403, 'Forbidden');
  const items = objects
    .filter((each) => each.kind === kind)
    .filter(({ metadata }) => !namespace || metadata.namespace === namespace);
  if (name === undefined) return { apiVersion, kind: `${kind}List`, items };
  return items.find(({ metadata }) => metadata.name === name) ?? failure(404, 'NotFound');
}

/** Renders the chart, and answers its calls of `lookup` from these objects. */
export async function templateOn(
  objects: readonly Manifest[],
  values: Values,
  { program, chart, forbidden }: { program: string; chart?: string; forbidden?: string },
): Promise<Outcome> {
  const server = createServer(({ url = '' }, response) => {
    const body = answer(url.split('?')[0], objects, forbidden);
    response.writeHead('code' in body ? Number(body.code) : 200, {
      'content-type': 'application/json',
    });
    response.end(JSON.stringify(body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const flags = [
    '--skip-tests',
    ...schemaFlags(values, chart),
    '--dry-run=server',
    '--disable-openapi-validation',
    '--is-upgrade', // an install would refuse the objects that exist
    '--kubeconfig=/dev/null',
    `--kube-apiserver=http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  ];
  return template(values, { chart, flags, program }).finally(() => server.close());
}
