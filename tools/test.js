// `npm test`: builds, runs the tests that need only Node, then those with the redis and valkey
// servers of this machine. It lists what could not run, and with CI=true that counts as failed. The
// last line is the sum: `N passed, N failed`.
//
//   node tools/test.js --only TIER   quick, chart, servers, cluster, clients or languages
//   node tools/test.js --built       without building first
//
// TEST_ENGINES="redis-8.6=/dir,valkey-9.1=/dir" names folders with servers. Without it, the servers
// in PATH are used.

const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { parseArgs } = require('node:util');
const docblock = require('jest-docblock');

const root = path.dirname(__dirname);
/** @type {{ passed: number, failed: number, missing: string[] }} */
const sum = { passed: 0, failed: 0, missing: [] };

/**
 * Runs a command with the tools of this checkout, and shows its output.
 *
 * @param {string[]} command
 */
function run([program, ...words]) {
  const PATH = `${path.join(root, 'node_modules', '.bin')}${path.delimiter}${process.env.PATH}`;
  return (
    spawnSync(program, words, { cwd: root, stdio: 'inherit', env: { ...process.env, PATH } })
      .status === 0
  );
}

/** A command that counts as one test. @param {string[]} command */
function check(...command) {
  const good = run(command);
  sum[good ? 'passed' : 'failed'] += 1;
  return good;
}

/** Whether a program is in PATH. @param {string} program */
const has = (program) => spawnSync(program, ['--version']).status === 0;

/**
 * Runs jest for some of its projects, and adds the results.
 *
 * @param {string[]} projects
 * @param {string[]} options
 */
function jest(projects, ...options) {
  const file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'jest-')), 'result.json');
  const good = run([
    'jest',
    '--json',
    `--outputFile=${file}`,
    ...options,
    '--selectProjects',
    ...projects,
  ]);
  const report = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
  fs.rmSync(path.dirname(file), { recursive: true });
  const {
    numPassedTests = 0,
    numFailedTests = 0,
    numRuntimeErrorTestSuites = 0,
    testResults = [],
  } = report;
  sum.passed += numPassedTests;
  sum.failed += Math.max(numFailedTests + numRuntimeErrorTestSuites, good ? 0 : 1);
  const tests = testResults.flatMap((/** @type {any} */ { assertionResults }) => assertionResults);
  for (const { status, fullName } of tests)
    if (!['passed', 'failed'].includes(status)) sum.missing.push(fullName);
}

function quick() {
  const projects = ['unit', 'manifests', 'package'];
  if (has('promtool')) projects.push('alerts');
  else
    sum.missing.push('the alerts: install promtool, which is in the package prometheus of Debian');
  jest(projects, `--maxWorkers=${os.availableParallelism()}`);
  const shell = fs.globSync('{lib,test,tools}/**/*.sh', { cwd: root });
  if (has('shellcheck')) check('shellcheck', ...shell);
  else sum.missing.push('shellcheck of the scripts: install shellcheck');
  const shipped = shell.filter((file) => file.startsWith('lib'));
  if (has('shfmt')) check('shfmt', '-i', '2', '-ci', '-sr', '-d', ...shipped);
  else sum.missing.push('the format of the scripts: install shfmt');
}

/**
 * A file of test/servers declares in its docblock the engines that it needs
 * (`@engines redis-8.2 valkey-9.1`), and whether `npm test` runs it too (`@quick`).
 */
function servers(onlyQuick = false) {
  const files = fs.globSync('test/servers/*.test.ts', { cwd: root }).filter((file) => {
    const { engines = '', quick } = docblock.parse(
      docblock.extract(fs.readFileSync(path.join(root, file), 'utf8')),
    );
    if (onlyQuick && quick === undefined) return false;
    const absent = String(engines)
      .split(' ')
      .filter((name) => name && !hasEngine(name));
    if (absent.length > 0) sum.missing.push(`${file}: TEST_ENGINES lacks ${absent.join(', ')}`);
    return absent.length === 0;
  });
  // With six at a time, two cores are so busy that writes stall longer than the tests allow.
  // A release with shards has twice the members, and would slow down the others. The matrix runs
  // several releases at once, and so runs alone.
  for (const [kind, workers] of Object.entries({ others: 3, shards: 2, matrix: 1 })) {
    const group = files.filter((file) => (/shards|matrix/.exec(file)?.[0] ?? 'others') === kind);
    if (group.length > 0)
      jest(['servers'], `--maxWorkers=${workers}`, `--testPathPatterns=${group.join('|')}`);
  }
  if (onlyQuick) console.log('\nnpm run test:servers also runs the slow tests');
}

/** @param {string} name for example `redis-8.6` */
function hasEngine(name) {
  if (process.env.TEST_ENGINES)
    return process.env.TEST_ENGINES.split(',').some((entry) => entry.trim().startsWith(`${name}=`));
  const [family, version] = name.split('-');
  const { stdout } = spawnSync(`${family}-server`, ['--version'], { encoding: 'utf8' });
  return stdout?.toLowerCase().startsWith(family) && stdout.includes(` v=${version}.`);
}

function cluster() {
  jest(['cluster'], '--maxWorkers=1');
  if (process.env.CLUSTER_TESTS !== 'all')
    console.log('\nCLUSTER_TESTS=all also runs test/cluster/slow');
}

const TIERS = {
  quick,
  chart: () => jest(['chart'], '--maxWorkers=1'),
  servers,
  cluster,
  clients: () => jest(['clients']),
  languages: () => jest(['languages'], '--maxWorkers=4'),
};

const { values } = parseArgs({ options: { only: { type: 'string' }, built: { type: 'boolean' } } });
const tiers =
  values.only === undefined
    ? [quick, () => servers(true)]
    : [TIERS[/** @type {keyof typeof TIERS} */ (values.only)]];
if (tiers[0] === undefined)
  throw new Error(`--only takes ${Object.keys(TIERS).join(', ')}; got ${values.only}`);
const build = values.only === 'languages' ? 'build:jsii' : 'build';
if (values.built || check('npm', 'run', '--silent', build)) for (const tier of tiers) tier();

if (sum.missing.length > 0) console.log(['\nNot run:', ...sum.missing].join('\n  - '));
if (sum.missing.some((each) => each.startsWith('test/servers/')))
  console.log(
    'To get the servers with Docker: export TEST_ENGINES=$(tools/image-engines.sh ' +
      '/tmp/engines redis:{7.0,8.0,8.2,8.6} valkey/valkey:{8.1,9.1})',
  );
if (process.env.CI === 'true') sum.failed += sum.missing.length;
console.log(`\n${sum.passed} passed, ${sum.failed} failed`);
process.exitCode = sum.failed > 0 || sum.passed === 0 ? 1 : 0;
