import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';

/** Runs promtool in a folder with files. Throws what promtool says if it fails. */
export function promtool(files: Readonly<Record<string, string>>, ...words: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'promtool-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return execFileSync('promtool', words, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
  } catch (error) {
    const { stdout, stderr, message } = error as {
      stdout?: string;
      stderr?: string;
      message: string;
    };
    throw new Error(`${message}\n${stdout}${stderr}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Series of Prometheus, with a value for each scrape. */
export interface Series {
  readonly series: string;
  readonly values: string;
}

/** Runs series against rules, and expects exactly these alerts to fire at some moment. */
export function expectAlerts(
  rules: string,
  scrapeSeconds: number,
  series: readonly Series[],
  alerts: readonly string[],
): void {
  const scrapes = Math.max(...series.map(({ values }) => values.split(' ').length));
  const test = {
    interval: `${scrapeSeconds}s`,
    input_series: series,
    promql_expr_test: [
      {
        expr: 'sgn(count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1d])))',
        eval_time: `${scrapes * scrapeSeconds}s`,
        exp_samples: alerts.map((alertname) => ({
          labels: `{alertname="${alertname}"}`,
          value: 1,
        })),
      },
    ],
  };
  promtool(
    {
      'rules.yaml': rules,
      'test.yaml': stringify({
        rule_files: ['rules.yaml'],
        evaluation_interval: `${2 * scrapeSeconds}s`,
        tests: [test],
      }),
    },
    'test',
    'rules',
    'test.yaml',
  );
}

/** Expects an alert to fire at the first scrape, with these labels among its own. */
export function expectLabels(
  rules: string,
  series: readonly Series[],
  alert: string,
  labels: Readonly<Record<string, string>>,
): void {
  const matchers = Object.entries(labels).map(([name, text]) => `${name}=${JSON.stringify(text)}`);
  const expr = `count(ALERTS{alertname="${alert}",${matchers.join(',')}})`;
  const query = { expr, exp_samples: [{ labels: '{}', value: 1 }] };
  const tests = [{ interval: '1m', input_series: series, promql_expr_test: [query] }];
  const file = stringify({ rule_files: ['rules.yaml'], tests });
  promtool({ 'rules.yaml': rules, 'test.yaml': file }, 'test', 'rules', 'test.yaml');
}

/** Expects the results of queries at the first scrape, as values by their labels. */
export function expectValues(
  series: readonly Series[],
  results: Readonly<Record<string, Readonly<Record<string, number>>>>,
): void {
  const queries = Object.entries(results).map(([expr, samples]) => ({
    expr,
    exp_samples: Object.entries(samples).map(([labels, value]) => ({ labels, value })),
  }));
  const tests = [{ interval: '1m', input_series: series, promql_expr_test: queries }];
  promtool({ 'test.yaml': stringify({ tests }) }, 'test', 'rules', 'test.yaml');
}
