import { createHash } from 'node:crypto';
import { ApiObject, type ApiObjectProps, type JsonPatch } from 'cdk8s';
import type { Construct } from 'constructs';
import { refusalText, refuse } from '../refusal';
import { hasToken } from '../tokens';
import { listSizeErrors, recordManifest } from './api-object';
import { escapeForHelm, unescapeForHelm } from './helm';
import { k8s } from './k8s';
import type { StringMap } from './labels';
import { lazy } from './lazy';
import { ignoreLeftover, preventPruning } from './pruning';

/** Stops Flux from substituting `${...}` in scripts. */
export const DISABLE_FLUX_SUBSTITUTION = { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' };

/**
 * Combines the files of one ConfigMap.
 *
 * @throws if two have the same name, because a script would then run the wrong one
 */
export function mergeFiles(...sources: StringMap[]): StringMap {
  const names = sources.flatMap((files) => Object.keys(files));
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined)
    throw new Error(`two files of one ConfigMap are named "${duplicate}"; rename one of them`);
  return Object.assign({}, ...sources);
}

/**
 * Returns the files for a `VersionedConfigMap`, after checking that they are fully known at synth.
 *
 * @throws if a file has an AWS CDK token, whose value could change without changing the name's hash
 */
export function requireLiteralFiles(files: StringMap): StringMap {
  const fileWithToken = Object.entries(files).find(([, text]) => hasToken(text));
  if (fileWithToken === undefined) return files;
  const [name, text] = fileWithToken;
  const wordWithToken = text.split(/\s/).find(hasToken);
  return refuse({
    prop: `configMap['${name}']`,
    reason: 'the content is not known at synth',
    got: wordWithToken,
    allowed: 'literal values',
    fix: 'write the value itself',
  });
}

/**
 * An immutable ConfigMap whose name ends with a hash of its files: `redis-config-1a2b3c4d`. Each
 * change creates a new one, so running pods keep their files, a bad change stops at the first pod,
 * and `kubectl rollout undo` restores the files too.
 */
export class VersionedConfigMap extends ApiObject {
  /** The final name after the user's JSON patches, for use in a pod template's volume. */
  public readonly reference: string = lazy(() => this.toJson().metadata.name);

  /** Kept until the next patch, because cdk8s validates the whole app again for each chart. */
  private inspection?: Inspection;
  private readonly unpatchedName: string;

  public constructor(
    scope: Construct,
    id: string,
    private readonly givenMetadata: k8s.ObjectMeta,
    files: StringMap,
  ) {
    const manifest = configMapManifest(givenMetadata, files);
    super(scope, id, escapeForHelm(scope, manifest));
    recordManifest(this, manifest);
    this.unpatchedName = appendHash(givenMetadata.name, manifest.data);
    // `name` and `metadata.name` cannot be a cdk8s Lazy, because apps and cdk8s expect strings.
    const getName = () => this.inspect().name;
    Object.defineProperty(this, 'name', { get: getName });
    Object.defineProperty(this.metadata, 'name', { get: getName });
    this.node.addValidation({ validate: () => this.inspect().errors });
  }

  public override addJsonPatch(...patches: JsonPatch[]): void {
    super.addJsonPatch(...patches);
    this.inspection = undefined;
  }

  private inspect(): Inspection {
    if (this.inspection) return this.inspection;
    // The user's JSON patches can change the files, so they are taken from `toJson()`. But that
    // reads the name. To avoid endless recursion, the nested read gets the unpatched name.
    this.inspection = { name: this.unpatchedName, errors: [] };
    let manifest: ApiObjectProps;
    try {
      manifest = this.toJson();
    } finally {
      this.inspection = undefined;
    }
    const files = sortByName(manifest.data ?? {});
    this.inspection = {
      name: appendHash(this.givenMetadata.name, files),
      errors: [...validateLineEndings(files), ...listSizeErrors(manifest)],
    };
    return this.inspection;
  }
}

/** What follows from the files of a ConfigMap, after the user's JSON patches. */
interface Inspection {
  readonly name: string;
  readonly errors: string[];
}

function configMapManifest(metadata: k8s.ObjectMeta, files: StringMap): ApiObjectProps {
  // Argo CD and Flux would delete the previous ConfigMap while the old pods still need it.
  const keepAfterUpdate = ignoreLeftover(preventPruning(metadata.annotations));
  const annotations = { ...keepAfterUpdate, ...DISABLE_FLUX_SUBSTITUTION };
  return k8s.KubeConfigMap.manifest({
    metadata: { ...metadata, annotations },
    immutable: true,
    data: sortByName(files),
  });
}

/** A JSON patch may add a file that was saved on Windows. Returns an error message for each. */
function validateLineEndings(files: StringMap): string[] {
  const namesWithCrlf = Object.keys(files).filter((name) => String(files[name]).includes('\r\n'));
  return namesWithCrlf.map((name) =>
    refusalText({
      prop: `configMap['${name}']`,
      reason: 'the file has Windows line endings, which break a shell script',
      got: 'CRLF',
      allowed: 'LF',
      fix: 'save the file with LF line endings',
    }),
  );
}

function sortByName(files: StringMap): StringMap {
  const names = Object.keys(files).sort();
  return Object.fromEntries(names.map((name) => [name, files[name]]));
}

function appendHash(name: string | undefined, files: StringMap): string {
  return `${name}-${hashFiles(files)}`;
}

/** Escaping for Helm must not change the hash. */
function hashFiles(files: StringMap): string {
  return shortHash(unescapeForHelm(JSON.stringify(files)));
}

/** Whether a name ends with the hash of these files, sorted or in the order of the manifest. */
export function isNamedAfterFiles(name: string, files: StringMap): boolean {
  return [sortByName(files), files].some((ordered) => name.endsWith(`-${hashFiles(ordered)}`));
}

/** The first eight hexadecimal digits of a text's SHA-256. */
export function shortHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
