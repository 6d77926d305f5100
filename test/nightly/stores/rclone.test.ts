// What the library assumes of the rclone in its default image, which is also the one in PATH.

import { execFileSync } from 'node:child_process';
import { S3_PROVIDERS } from '../../../lib/core/checks/s3-providers';
import { IMAGES } from '../../../lib/core/images';

/** The parts of `rclone config providers` that matter here. */
interface Backend {
  readonly Name: string;
  readonly Options: readonly { Name: string; Examples?: readonly { Value: string }[] }[];
}

const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });

test('the tests of the stores run the default version', () => {
  expect(run('rclone', 'version').match(/\d+\.\d+\.\d+/)?.[0]).toBe(IMAGES.rclone.tag);
});

test('synth accepts the providers that it knows, and no others', () => {
  const backends: Backend[] = JSON.parse(run('rclone', 'config', 'providers'));
  const options = backends.find(({ Name }) => Name === 's3')?.Options;
  const providers = options?.find(({ Name }) => Name === 'provider')?.Examples;
  expect(providers?.map(({ Value }) => Value).sort()).toEqual([...S3_PROVIDERS].sort());
});
