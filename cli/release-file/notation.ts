/**
 * A refusal with the examples as a release file has them. The library writes them in TypeScript:
 * `RedisStorage.persistentVolumeClaim({ size: '8Gi' })` is `{ persistentVolumeClaim: { size: '8Gi' } }` in a file, and
 * `AntiAffinity.REQUIRED` is `REQUIRED`.
 */
export function inYaml(refusal: string): string {
  return refusal
    .replaceAll(
      /\bthe result of k8s\.\w+\.fromString\(\) or fromNumber\(\)/g,
      'a string or a number',
    )
    .replaceAll(/\bk8s\.\w+\.from\w+\(([^)]+)\)/g, '$1')
    .replaceAll(
      /\b[A-Z]\w*\.([a-z]\w*)\((.*?)\)/g,
      (_, factory: string, value: string) => `{ ${factory}: ${value || '{}'} }`,
    )
    .replaceAll(/\b[A-Z]\w*[a-z]\.([A-Z][A-Z\d_]+)\b/g, '$1');
}
