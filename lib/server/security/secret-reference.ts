/** One key of a Secret in the release's namespace. */
export interface SecretReference {
  readonly name: string;
  readonly key: string;
}
