import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isTree, type Tree, treesIn } from '../tree';
import { toText } from './notation';
import { copyList } from './table';

/**
 * A variable for the scripts of a chart's own image: `REDIS_AOF_ENABLED`, `ALLOW_EMPTY_PASSWORD`.
 * The exporter's variables, such as `REDIS_EXPORTER_CHECK_KEYS`, also work in a release.
 */
const IMAGE_VARIABLE = /^(REDIS(?!_EXPORTER)|VALKEY|BITNAMI|ALLOW_EMPTY)_/;

/** Adds a setting's environment variables to a prop, and reports those that have no effect. */
export function convertEnv(conversion: Conversion, setting: Setting, prop: string): void {
  const variables: Tree[] = [];
  for (const variable of listVariables(setting.value)) {
    const name = String(variable.name);
    if (IMAGE_VARIABLE.test(name)) {
      const reason = "only the chart's image reads this: set auth or redisConfig";
      conversion.reportDangerous({ key: setting.key, part: name }, reason);
    } else {
      variables.push(withTextValue(variable));
    }
  }
  copyList(conversion, setting, prop, variables);
}

/** Accepts a list of variables, or a map such as `{ TZ: 'UTC', TOKEN: { valueFrom: ... } }`. */
function listVariables(variables: unknown): Tree[] {
  if (!isTree(variables)) return treesIn(variables);
  return Object.entries(variables).map(([name, definition]) =>
    isTree(definition) ? { name, ...definition } : { name, value: definition ?? '' },
  );
}

/** Kubernetes needs a string where YAML may have read a number or a boolean. */
function withTextValue(variable: Tree): Tree {
  return 'value' in variable ? { ...variable, value: toText(variable.value) } : { ...variable };
}
