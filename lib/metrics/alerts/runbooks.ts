import { PACKAGE } from '../../../tables/files';

/** Matches `git+https://github.com/owner/name.git`, and captures the web address in it. */
const GIT_URL = /^git\+(https:\/\/.+)\.git$/;

/** The package.json fields that locate this version's sources. */
interface Package {
  readonly version: string;
  readonly repository: { readonly url: string };
}

/**
 * An alert's runbook URL, by default its section in this version's docs/runbooks/alerts.md. The
 * publish workflow writes the repository URL into package.json. If the URL is missing there, the
 * result is only the path within the repository.
 *
 * @param template a URL with an `{alert}` placeholder
 */
export function runbookUrl(
  alert: string,
  template?: string,
  { version, repository }: Package = PACKAGE,
): string {
  if (template !== undefined) return template.replaceAll('{alert}', alert);
  const path = `docs/runbooks/alerts.md#${alert.toLowerCase()}`;
  const webAddress = GIT_URL.exec(repository.url)?.[1];
  if (webAddress === undefined) return path;
  return `${webAddress}/blob/v${version}/${path}`;
}
