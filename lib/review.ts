import { type Chart, Testing, Yaml } from 'cdk8s';
import { isLibraryScript, RELEASE_LABEL, type StringMap, shortHash } from './core';
import { listLibraryAlerts, listLibraryDashboards } from './metrics';
import { isWaitScript } from './network';

/** Renders a chart for people to read, such as in a snapshot test or a pull request. */
export class Review {
  /**
   * Returns the YAML of all of a chart's objects, without the text of this library's scripts.
   *
   * In each ConfigMap, those scripts and their README become one line with a hash of their text, so
   * a changed script still shows. So do the dashboard, and each alert. Everything else stays whole:
   * the configuration files, the ACL, your own objects, and any script, dashboard or alert
   * expression that you have patched.
   * The result is not for `kubectl apply`.
   *
   * @throws if the chart fails to synthesize
   * @example
   * expect(Review.yaml(chart)).toMatchSnapshot();
   */
  public static yaml(chart: Chart): string {
    const dashboards = listLibraryDashboards(chart);
    const alerts = listLibraryAlerts(chart);
    const manifests = Testing.synth(chart)
      .map(omitScriptFiles)
      .map((manifest) => summarizeAlerts(manifest, alerts))
      .map((manifest) => omitLongTexts(manifest, dashboards));
    return Yaml.stringify(...manifests);
  }

  private constructor() {}
}

/** The fields of a manifest that this file reads. */
interface Manifest {
  readonly metadata?: { readonly labels?: StringMap };
  readonly data?: StringMap;
}

function omitScriptFiles(manifest: Manifest): Manifest {
  if (manifest.metadata?.labels?.[RELEASE_LABEL] === undefined) return manifest;
  const files = Object.entries(manifest.data ?? {});
  const isOmitted = ([name, text]: [string, string]) =>
    name === 'README' || isLibraryScript(name, text);
  const omitted = files.filter(isOmitted);
  if (omitted.length === 0) return manifest;
  const kept = Object.fromEntries(files.filter((file) => !isOmitted(file)));
  const summary = `${omitted.length} files omitted, hash ${shortHash(JSON.stringify(omitted))}`;
  return { ...manifest, data: { '(scripts)': summary, ...kept } };
}

/** Our dashboard, and the script that `waitForMaster` puts in an application's init container. */
function omitLongTexts(manifest: Manifest, dashboards: string[]): Manifest {
  const replace = (_key: string, value: unknown) => {
    if (typeof value !== 'string') return value;
    if (isWaitScript(value)) return `script omitted, hash ${shortHash(value)}`;
    if (dashboards.includes(value)) return `dashboard omitted, hash ${shortHash(value)}`;
    return value;
  };
  return JSON.parse(JSON.stringify(manifest, replace));
}

/** The fields of an alerting rule that its summary shows. */
interface Rule {
  readonly alert?: string;
  readonly expr?: string;
  readonly for?: string;
  readonly labels?: StringMap;
}

/** Each of our alerts becomes one line, as does our whole rule file in a ConfigMap. */
function summarizeAlerts(manifest: Manifest, originals: string[]): Manifest {
  const replace = (key: string, value: unknown) => {
    if (key.endsWith('.rules.yaml') && originals.includes(String(value)))
      return `alerts omitted, hash ${shortHash(String(value))}`;
    const { alert, expr = '', for: duration = '0s', labels } = (value ?? {}) as Rule;
    if (!originals.includes(expr)) return value;
    const hash = shortHash(JSON.stringify(value));
    return `${alert}, ${labels?.severity} after ${duration}, hash ${hash}`;
  };
  if (manifest.metadata?.labels?.[RELEASE_LABEL] === undefined) return manifest;
  return JSON.parse(JSON.stringify(manifest, replace));
}
