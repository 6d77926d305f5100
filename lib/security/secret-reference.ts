/** One key of a Secret in the release's namespace, resolved from the props. */
export interface SecretReference {
  readonly name: string;
  readonly key: string;
}
