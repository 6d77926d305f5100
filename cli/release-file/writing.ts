// Writes YAML that kubectl and Helm read back as it was meant.

import { ApiObject, type App } from 'cdk8s';
import type { IConstruct } from 'constructs';
import * as yaml from 'yaml';
import { needsQuotes } from './dialects';

/** Quotes each text that the document's own version of YAML may leave bare, such as `0o17`. */
export function formatDocument(document: yaml.Document): string {
  yaml.visit(document, {
    Scalar: (_key, scalar) => {
      if (typeof scalar.value === 'string' && needsQuotes(scalar.value))
        scalar.type = 'QUOTE_DOUBLE';
    },
  });
  return document.toString({ lineWidth: 0 });
}

/**
 * The manifests of releases that were read from files, and so are validated already.
 * `Chart.toJson()` would validate the whole app again for each of them.
 */
export function renderObjects<T = object>(scope: IConstruct): T[] {
  const objects = scope.node.findAll().filter((child) => child instanceof ApiObject);
  return objects.map((object) => object.toJson());
}

/** The manifests of an app, in the style of cdk8s. */
export function formatManifests(app: App): string {
  return renderObjects(app)
    .map((manifest) => formatDocument(new yaml.Document(manifest, { version: '1.1' })))
    .join('---\n');
}
