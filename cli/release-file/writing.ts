// Writes YAML that kubectl and Helm read back as it was meant.

import type { App } from 'cdk8s';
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

/** The manifests of an app, in the style of cdk8s. */
export function formatManifests(app: App): string {
  return app.charts
    .flatMap((chart) => chart.toJson())
    .map((manifest) => formatDocument(new yaml.Document(manifest, { version: '1.1' })))
    .join('---\n');
}
