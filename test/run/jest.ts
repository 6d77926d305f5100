import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import type { JestPart } from './parts';

export const root = join(__dirname, '..', '..');

export interface Result {
  readonly passed: number;
  readonly failed: number;
  /** The files with a failed test. */
  readonly failedFiles?: readonly string[];
  /** What this machine could not run, and why. */
  readonly notRun: readonly string[];
}

/** The fields of Jest's JSON report that matter here. */
interface Report {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numRuntimeErrorTestSuites: number;
  readonly testResults: {
    name: string;
    status: string;
    assertionResults: { status: string; fullName: string }[];
  }[];
}

export function listTestFiles(): string[] {
  const files = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => `test/${file.replaceAll(sep, '/')}`);
  return ['main.test.ts', ...files];
}

/**
 * Runs a part, with a temporary directory that is removed afterwards.
 *
 * @param wrapper a command that starts Jest somewhere else, such as in the network of a cluster
 */
export async function runJest(
  { files, needs, titles = /^/, workers = availableParallelism() }: JestPart,
  wrapper: readonly string[] = [],
  variables: NodeJS.ProcessEnv = {},
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'test-'));
  const reportFile = join(folder, 'report.json');
  const [program, ...args] = [
    ...wrapper,
    process.execPath,
    require.resolve('jest/bin/jest'),
    ...(needs === 'cluster' ? ['--config=test/cluster/jest.config.js'] : []),
    ...['--json', `--outputFile=${reportFile}`, `--maxWorkers=${workers}`],
    ...(titles.source === '^' ? [] : [`--testNamePattern=${titles.source}|not run: `]),
    `--testPathPatterns=${files.source}`,
  ];
  const env = { ...process.env, TMPDIR: folder, ...variables };
  try {
    const [code] = await once(spawn(program, args, { cwd: root, stdio: 'inherit', env }), 'exit');
    if (!existsSync(reportFile)) return { passed: 0, failed: 1, notRun: [] };
    const report: Report = JSON.parse(readFileSync(reportFile, 'utf8'));
    const failed = report.numFailedTests + report.numRuntimeErrorTestSuites;
    return {
      passed: report.numPassedTests,
      failed: Math.max(failed, code === 0 && report.numPassedTests > 0 ? 0 : 1),
      failedFiles: report.testResults
        .filter(({ status }) => status === 'failed')
        .map(({ name }) => relative(root, name)),
      notRun: report.testResults
        .flatMap(({ assertionResults }) => assertionResults)
        .filter(
          ({ status, fullName }) =>
            status === 'todo' || (status === 'pending' && titles.test(fullName)),
        )
        .map(({ fullName }) => fullName),
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
