import { PACKAGE } from '../../../imports/files';

/** The fields of package.json that say where the sources of this version are. */
interface Package {
  readonly version: string;
  readonly repository: { readonly url: string };
}

/**
 * The address of the runbook of an alert: by default its section in docs/runbooks/alerts.md of this
 * version. The workflow that publishes the package writes the address of the repository into
 * package.json. Without it, the result is only the path in the repository.
 *
 * @param template an address with `{alert}` in place of the name
 */
export function runbookOf(
  alert: string,
  template?: string,
  { version, repository }: Package = PACKAGE,
): string {
  if (template !== undefined) return template.replaceAll('{alert}', alert);
  const [, address] = /^git\+(https:\/\/.+)\.git$/.exec(repository.url) ?? [];
  return `${address === undefined ? '' : `${address}/blob/v${version}/`}docs/runbooks/alerts.md#${alert.toLowerCase()}`;
}
