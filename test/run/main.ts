import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { runFailover } from './failover';
import { type Result, root, runJest } from './jest';
import { GATE, type Part, QUICK, SOAK } from './parts';

const USAGE = `npm test                   the quick parts, which need only Node.js
npm test -- PART...        some of those, or parts of the gate
npm run soak [-- PART...]  all parts of the soak, or some

  --list         prints the parts of the gate or the soak, each with what it needs
  --built        does not build first
  --excuse TEXT  allows a test not to run if its reason contains the text

A test that cannot run counts as failed, except in a plain npm test without TEST_STRICT=true.
To accept a change of the snapshot: npx jest main.test.ts -u`;

const succeeds = (command: string) =>
  spawnSync(command, { cwd: root, shell: true, stdio: 'inherit' }).status === 0;

function refuse(problem: string): never {
  console.error(`${problem}\n\n${USAGE}`);
  process.exit(2);
}

function parseOptions() {
  const flag = { type: 'boolean' } as const;
  const options = { soak: flag, list: flag, built: flag, excuse: { type: 'string' } } as const;
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    refuse((error as Error).message.split('. ')[0]);
  }
}

const describeParts = (parts: Record<string, Part>) =>
  Object.entries(parts)
    .map(([name, { needs = '-', about }]) => `${name.padEnd(19)}${needs.padEnd(9)}${about}`)
    .join('\n');

async function runPart(part: Part, isStrict: boolean): Promise<Result> {
  if (part === QUICK.failover) return runFailover(QUICK.failover, isStrict ? 600 : 45);
  if (part.needs === 'servers' && (process.getuid?.() !== 0 || !process.env.TEST_ENGINES)) {
    const reason = `${part.about}: needs root and TEST_ENGINES; see CONTRIBUTING.md`;
    return { passed: 0, failed: 0, notRun: [reason] };
  }
  if ('command' in part) {
    const passed = Number(succeeds(part.command));
    return { passed, failed: 1 - passed, notRun: [] };
  }
  return runJest(part, part.needs === 'cluster' ? process.env.CLUSTER_EXEC?.split(' ') : []);
}

async function main(): Promise<void> {
  const { values, positionals } = parseOptions();
  if (values.list) return console.log(describeParts(values.soak ? SOAK : GATE));
  const known: Record<string, Part> = values.soak ? SOAK : { ...QUICK, ...GATE };
  const isPlain = !values.soak && positionals.length === 0;
  const isStrict = !isPlain || process.env.TEST_STRICT === 'true';
  const names = positionals.length > 0 ? positionals : Object.keys(isPlain ? QUICK : SOAK);
  const parts = names.map(
    (name) =>
      known[name] ?? refuse(`Unknown part '${name}'. Choose from:\n\n${describeParts(known)}`),
  );

  if (values.soak) {
    process.env.TEST_SEED ??= String(randomInt(1e6));
    console.log(`To repeat this run, set TEST_SEED=${process.env.TEST_SEED}`);
  }
  const build = parts.find((part) => part.build)?.build ?? 'build';
  if (!values.built && !succeeds(`npm run --silent ${build}`)) process.exit(1);
  const results: Result[] = [];
  // Ctrl-C ends the part's own processes. This one stays to remove the temporary folders.
  let isInterrupted = false;
  process.once('SIGINT', () => {
    isInterrupted = true;
  });
  for (const part of parts) {
    results.push(await runPart(part, isStrict));
    await sleep(1); // for a signal that came during a synchronous call
    if (isInterrupted) process.exit(130);
  }

  if (isPlain)
    console.log(
      `\nNot part of npm test: npm run soak, and each of these (npm test -- NAME):\n${describeParts(GATE)}`,
    );
  const notRun = results.flatMap((result) => result.notRun);
  if (notRun.length > 0)
    console.log(['\nCould not run on this machine:', ...notRun].join('\n  - '));
  const failedFiles = results.flatMap((result) => result.failedFiles ?? []);
  if (failedFiles.length > 0) console.log(['\nFailed:', ...failedFiles].join('\n  - '));
  const unexcused = notRun.filter(
    (why) => isStrict && !(values.excuse && why.includes(values.excuse)),
  );
  const sum = (key: 'passed' | 'failed') => results.reduce((all, each) => all + each[key], 0);
  const failed = sum('failed') + unexcused.length;
  const skipped = notRun.length - unexcused.length;
  console.log(
    `\n${sum('passed')} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
  );
  process.exitCode = failed > 0 ? 1 : 0;
}

void main();
