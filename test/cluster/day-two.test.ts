import { join } from 'node:path';
import { story } from './story';

// The life of one release, with one command for each task.

const { release, folder, edit, command, step } = story();

step('a release is installed', async () => {
  const file = edit({ resources: { redis: { memoryLimit: '256Mi' } } });
  await release.kubectl('create secret generic redis --from-literal=redis-password=day-two-secret');
  await command('synth', file, '--output', 'redis.k8s.yaml');
  await release.kubectl(['apply', '-f', join(folder, 'redis.k8s.yaml')]);
  await release.rolledOut();
  await release.locate();
  await release.settled();
});

// Inspecting and switching over.

// Changing the release.

// Losing the data, and getting it back.

// Leaving.
