import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import {
  type Case,
  caseTitle,
  coveringCases,
  pairs,
  refusedPairs,
  releaseFile,
  shrink,
  simplest,
  synthesize,
} from '../../support/matrix/cases';
import { runLifecycle } from '../../support/matrix/lifecycle';
import { unavailableChoices } from '../../support/matrix/setup';

const HELP = `npx tsx test/nightly/matrix/matrix.ts [options]

Runs every pair of options through the whole life of a release, on real servers. It needs what
the integration tests need, and haproxy, rclone and redis_exporter in PATH.

  --seed N       chooses the cases that cover the pairs (default: TEST_SEED, or 1)
  --pods N       pods at a time; one with TLS counts twice (default: 7 for each core)
  --case TITLE   runs only this case, as in --case 'members 5, tls on'
  --no-shrink    does not search for the smallest release file that fails`;

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      seed: { type: 'string', default: process.env.TEST_SEED ?? '1' },
      pods: { type: 'string', default: String(7 * availableParallelism()) },
      case: { type: 'string' },
      'no-shrink': { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) return console.log(HELP);

  const waiting = values.case === undefined ? plan(Number(values.seed)) : [parse(values.case)];
  const total = waiting.length;
  const failed: Case[] = [];
  const running = new Map<Case, Promise<void>>();
  const load = () => [...running.keys()].reduce((sum, each) => sum + caseWeight(each), 0);
  while (waiting.length > 0 || running.size > 0) {
    const fits = (each: Case) =>
      running.size === 0 || load() + caseWeight(each) <= Number(values.pods);
    const index = waiting.findIndex(fits);
    if (index === -1) await Promise.race(running.values());
    else {
      const [choices] = waiting.splice(index, 1);
      const runCase = async () => {
        if (await fails(choices)) failed.push(choices);
        running.delete(choices);
      };
      running.set(choices, runCase());
    }
  }

  if (failed.length > 0) {
    const smallest = values['no-shrink'] ? failed[0] : await shrink(failed[0], fails);
    console.log(`\nThe smallest release file found that fails:\n\n${releaseFile(smallest)}`);
    console.log(`To run it: npx tsx test/nightly/matrix/matrix.ts --case '${caseTitle(smallest)}'`);
  }
  console.log(`\n${total - failed.length} passed, ${failed.length} failed`);
  process.exitCode = failed.length > 0 ? 1 : 0;
}

/** The scripts start the CLI often, which costs twice the CPU with TLS. */
const caseWeight = ({ topology, members, tls }: Case) =>
  (topology === 'sentinel' ? Number(members) : 9) * (tls === 'off' ? 1 : 2);

/** The cases of a seed. It prints what they leave out. */
function plan(seed: number): Case[] {
  const refused = refusedPairs().map(({ pair }) => pair);
  const lacking = unavailableChoices();
  // Pairs are left out only for a server that was built without TLS.
  const missing = lacking.find(({ part }) => Object.keys(part).length === 1);
  if (missing) throw new Error(`the matrix cannot run: ${missing.reason}`);
  const excluded = [...refused, ...lacking.map(({ part }) => part)];
  const cases = coveringCases(seed, excluded);

  console.log(`seed ${seed}: ${cases.length} cases for ${pairs().length} pairs`);
  console.log(`synth refuses ${refused.length} pairs: see sweeps/matrix-cases.test.ts`);
  for (const reason of new Set(lacking.map(({ reason }) => reason)))
    console.log(`not run: ${reason}`);
  return cases;
}

function parse(title: string): Case {
  const choices = title.split(', ').map((choice) => /^(\S+) (.*)$/.exec(choice)?.slice(1) ?? []);
  return simplest(Object.fromEntries(choices));
}

async function fails(choices: Case): Promise<boolean> {
  const result = synthesize(choices);
  if (typeof result === 'string') {
    console.log(`refused  ${caseTitle(choices)}\n         ${result}`);
    return !/\(got .*(, allowed: .+\); \S|\); .+ \(allowed: .+\))/s.test(result);
  }
  const begin = Date.now();
  const error = await runLifecycle(choices).catch((thrown: Error) => thrown);
  const seconds = Math.round((Date.now() - begin) / 1000);
  console.log(
    `${error ? 'FAILED' : 'passed'} ${String(seconds).padStart(4)} s  ${caseTitle(choices)}`,
  );
  if (error) console.log(error.message.replaceAll(/^/gm, '    '));
  return error !== undefined;
}

void main();
