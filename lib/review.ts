import { type Chart, Testing, Yaml } from 'cdk8s';
import { isLibraryScript, RELEASE_LABEL, type StringMap, shortHash } from './core';
import { listLibraryDashboards } from './metrics';
import { isWaitScript } from './network';

/** Renders a chart for people to read, such as in a snapshot test or a pull request. */
export class Review {
  /**
   * Returns the YAML of all of a chart's objects, without the text of this library's scripts.
   *
   * In each ConfigMap, those scripts and their README become one line with a hash of their text, so
   * a changed script still shows. So does the dashboard. Everything else stays whole: the
   * configuration files, the ACL, your own objects, and any script or dashboard that you have patched.
   * The result is not for `kubectl apply`.
   *
   * @throws if the chart fails to synthesize
   * @example
   * expect(Review.yaml(chart)).toMatchSnapshot();
   */
  public static yaml(chart: Chart): string {
    const dashboards = listLibraryDashboards(chart);
    const manifests = Testing.synth(chart)
      .map(omitScriptFiles)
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
  const isOmitted = ([name, text]: [string, string]) => name === 'README' || isLibraryScript(text);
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
