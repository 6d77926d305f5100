// Runs the real .ci/run in a repository of its own, where npm and the machine's setup are stubs.

import { execSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../../tools/repository';
import { writeFiles } from '../../support/servers/kubelet';

const folder = mkdtempSync(join(tmpdir(), 'ci-'));
const log = join(folder, 'steps');

const STEP = `#!/bin/sh
echo "$*" >> ${log}
[ "$*" != "$FAULTY_STEP" ] || eval "$FAULT"
case $* in
  'jobs list'*) printf 'one nothing\\ntwo servers\\nthree cluster\\n' ;;
  *) echo 'Tests:       5 passed, 5 total' ;;
esac
`;
const SETUP = ['install_programs', 'test_site_if_changed', 'install_servers', 'start_cluster'];

cpSync(join(root, '.ci'), join(folder, '.ci'), { recursive: true });
const machine = SETUP.map((name) => `${name}() { step ${name}; }\n`).join('');
writeFiles(
  folder,
  {
    'bin/step': STEP,
    'bin/npm': '#!/bin/sh\nexec step npm "$@"\n',
    'bin/npx': '#!/bin/sh\nexec step npx "$@"\n',
    'site/package.json': '{}',
    'tools/testing/jobs.sh': '#!/bin/sh\nexec step jobs "$@"\n',
    '.ci/machine.sh': `${machine}stop_cluster() { true; }\n`,
  },
  0o755,
);
execSync('git init -q && git add . && git -c user.name=a -c user.email=a@b commit -qm a', {
  cwd: folder,
});

function runCi(FAULTY_STEP = '', FAULT = '') {
  writeFileSync(log, '');
  const PATH = `${folder}/bin:${process.env.PATH}`;
  const { status, stdout } = spawnSync('bash', [join(folder, '.ci/run')], {
    env: { ...process.env, PATH, FAULT, FAULTY_STEP },
    encoding: 'utf8',
  });
  const failed = Number(/\n\d+ passed, (\d+) failed\n$/.exec(stdout)?.[1]);
  return { status, failed, steps: readFileSync(log, 'utf8').trim().split('\n') };
}

const green = runCi();

test('passes if every step does, and runs every part', () => {
  expect(green).toMatchObject({ status: 0, failed: 0 });
  const words = green.steps.flatMap((step) => step.split(' '));
  expect(words).toEqual(expect.arrayContaining(['one', 'two', 'three']));
});

test("begins with the README's two commands, word for word", () => {
  const commands = readFileSync(join(root, 'README.md'), 'utf8').match(/^npm (ci|test)[^#\n]*/gm);
  expect(green.steps.slice(0, 3)).toEqual(commands?.flatMap((each) => each.trim().split(' && ')));
});

test.each(green.steps)('fails if this step fails: %s', (step) => {
  expect(runCi(step, 'exit 1')).toMatchObject({ status: 1, failed: 1 });
});

test.each([
  ['report failures, but exit with 0', 'echo Tests: 2 failed, 3 passed; exit 0', 2],
  ['report no failure, but exit with 1', 'echo Tests: 3 passed; exit 1', 1],
  ['report nothing', 'exit 0', 1],
  ['leave a file in the checkout', 'touch stray', 1],
])('fails if the last tests %s', (_, fault, failed) => {
  expect(runCi('jobs run three', fault)).toMatchObject({ status: 1, failed });
});
