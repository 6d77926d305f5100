// In a move from emptyDirs to PVCs, both old servers restarted before the new member had a copy.
// `apply` took them for pods that had never started, deleted them, and all data was lost.

import type { Context } from '../../../cli/operations/apply/context';
import { watchRollout } from '../../../cli/operations/apply/rollout';
import { listReleases } from '../../../cli/release';
import { render } from '../../support';

jest.mock('node:timers/promises', () => ({ setTimeout: async () => undefined }));
afterEach(() => jest.restoreAllMocks());

const CLAIM = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
const EMPTY_DIR = [{ name: 'data', emptyDir: {} }];

function createPod(name: string, revision: string, status: object, volumes: object[] = []) {
  const metadata = { name, uid: name, labels: { 'controller-revision-hash': revision } };
  return { kind: 'Pod', metadata, spec: { volumes }, status: { phase: 'Running', ...status } };
}

/** The pods that a rollout deletes in its first 18 seconds. */
async function listDeleted(pods: object[]): Promise<string[]> {
  const { objects } = render();
  const [release] = listReleases(objects as never);
  const set = {
    ...release.statefulSet,
    metadata: { ...release.statefulSet.metadata, generation: 1 },
    status: { observedGeneration: 1, currentRevision: 'old', updateRevision: 'new' },
  };
  let now = 0;
  jest.spyOn(Date, 'now').mockImplementation(() => now);
  const deleted: string[] = [];
  const kubectl = {
    async list() {
      now += 2000;
      if (now > 18_000) throw new Error('enough');
      return [set, ...pods];
    },
    delete: async (references: string[]) => deleted.push(...references),
  };
  const context = { kubectl, release, timeoutSeconds: 900 } as unknown as Context;
  await expect(watchRollout(context, () => undefined)).rejects.toThrow('enough');
  return deleted;
}

const READY = { conditions: [{ type: 'Ready', status: 'True' }] };

test.each([
  { restartCount: 1, volumes: EMPTY_DIR, first: {}, deleted: [] },
  { restartCount: 1, volumes: EMPTY_DIR, first: READY, deleted: ['pod/redis-1', 'pod/redis-2'] },
  { restartCount: 0, volumes: EMPTY_DIR, first: {}, deleted: ['pod/redis-1', 'pod/redis-2'] },
  { restartCount: 1, volumes: CLAIM, first: {}, deleted: ['pod/redis-1', 'pod/redis-2'] },
])('old pods that have not started: %j', async ({ restartCount, volumes, first, deleted }) => {
  const containerStatuses = [
    { name: 'redis', started: false, restartCount, state: { running: {} } },
  ];
  const old = ['redis-1', 'redis-2'].map((name) =>
    createPod(name, 'old', { containerStatuses }, volumes),
  );
  expect(await listDeleted([createPod('redis-0', 'new', first), ...old])).toEqual(deleted);
});
