import { all, titled } from '../../support/releases';

// Tools between the synth and the cluster read or change the YAML: see docs/how-to/gitops.md.

const apps = all();

const FLUX = 'kustomize.toolkit.fluxcd.io/substitute';

test.each(titled(apps))(
  '%s: text that Flux would substitute is only in objects that Flux leaves alone',
  (_, object) => {
    const { annotations = {} } = object.metadata;
    if (annotations[FLUX] === 'disabled') expect(object.kind).toBe('ConfigMap');
    else expect(JSON.stringify(object)).not.toMatch(/\$\{|\$\$/);
  },
);

test.each(titled(apps, ['StatefulSet']))(
  '%s: claim templates have the kind and the defaults that the API server would add',
  (_, set) => {
    for (const claim of set.spec.volumeClaimTemplates ?? [])
      expect(claim).toMatchObject({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        spec: { volumeMode: 'Filesystem' },
      });
  },
);
