import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { CommandError } from '../errors';
import { formatFlags, type Kubectl } from './kubectl';

/** The options that select a cluster and a namespace, as kubectl names them. */
export type HelmFlags = Kubectl['flags'];

/**
 * A template for `helm get all` that prints one value on each line. `helm get metadata` lacks the
 * chart's URLs, which tell charts of the same name apart.
 */
const METADATA_TEMPLATE = `{{.Release.Namespace}}
{{with .Release.Chart.Metadata}}{{.Name}}
{{.Version}}
{{.Home}}{{range .Sources}}
{{.}}{{end}}{{end}}`;

/**
 * Asks the user's helm about a release.
 *
 * @throws CommandError if helm is missing or fails
 */
export async function readHelmRelease(name: string, { context, kubeconfig, namespace }: HelmFlags) {
  const flags = formatFlags({ 'kube-context': context, kubeconfig, namespace });
  const get = (...args: string[]) => runHelm(['get', ...args, ...flags, '--', name]);
  const metadata = await get('all', `--template=${METADATA_TEMPLATE}`);
  // Helm prints null for a release without values.
  const getValues = async (...args: string[]) =>
    JSON.parse(await get('values', '--output=json', ...args)) ?? {};
  const [actualNamespace, chart, version, ...origins] = metadata.split(/\r?\n/);
  return {
    name,
    namespace: actualNamespace,
    chart: { name: chart, version, origins },
    values: await getValues(),
    computedValues: await getValues('--all'),
  };
}

async function runHelm(args: readonly string[]): Promise<string> {
  const options = { env: process.env, timeout: 60_000, maxBuffer: 2 ** 26 };
  try {
    return (await promisify(execFile)('helm', args, options)).stdout;
  } catch (error) {
    const { code, stderr } = error as { code?: string; stderr?: string };
    if (code === 'ENOENT')
      throw new CommandError('helm is not in the PATH: install it, or import a values file');
    const reason = stderr?.trim().split('\n').pop() || 'no answer';
    throw new CommandError(`helm: ${reason}; check the name, --namespace and --context`);
  }
}
