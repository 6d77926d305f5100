// Remembers the alerts as this library rendered them, so that a review can tell them from patches.

import type { ApiObject, ApiObjectProps } from 'cdk8s';
import type { Construct } from 'constructs';
import { createObject } from '../../core';
import type { RuleGroup } from './object';

/** The type of the construct metadata that holds the original texts. */
const ORIGINAL_TEXTS = 'cdk8s-redis-ha/alerts';

/** Adds the PrometheusRule, or the ConfigMap with the rule file. */
export function addAlerts(scope: Construct, manifest: ApiObjectProps): ApiObject {
  const object = createObject(scope, 'Alerts', manifest);
  const groups: RuleGroup[] = manifest.spec?.groups ?? [];
  const expressions = groups.flatMap(({ rules }) => rules.map(({ expr }) => expr));
  object.node.addMetadata(ORIGINAL_TEXTS, [...expressions, ...Object.values(manifest.data ?? {})]);
  return object;
}

/** The expressions and rule files in a scope, without patches. */
export function listLibraryAlerts(scope: Construct): string[] {
  const entries = scope.node.findAll().flatMap(({ node }) => node.metadata);
  return entries.filter(({ type }) => type === ORIGINAL_TEXTS).flatMap(({ data }) => data);
}
