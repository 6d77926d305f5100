// A release reads its passwords from a Secret, and never creates one. These steps of the import
// report tell the user what to put in that Secret.

import { DEFAULT_PASSWORD_KEY, userPasswordKey } from '../../../lib/internal';
import { kubectlLine, nameOr, quoteForShell } from '../../command-lines';
import type { Conversion } from '../conversion';
import { treesIn } from '../tree';

/** The Secret that the chart creates, and its password key. */
export interface ChartSecret {
  readonly name: string;
  readonly key: string;
  /** Whether our Helm chart takes it over. */
  readonly isAdopted: boolean;
}

/**
 * Adds the step for a release with a single password, unless it uses a Secret that already exists.
 *
 * @param chartSecret the chart's own Secret, if the password is in it
 */
export function addPasswordSecretStep(conversion: Conversion, chartSecret?: ChartSecret): void {
  if (conversion.has('auth.fromSecret.secret')) return;
  if (chartSecret?.isAdopted) {
    // A Secret that the old chart created always has the chart's fixed key, such as
    // `redis-password`. The values may have set this prop through `existingSecretPasswordKey`, but
    // the chart reads that only for an existing Secret, so it is overwritten here.
    conversion.set('auth.fromSecret.key', chartSecret.key);
    return;
  }
  const name = quoteForShell(nameOr('NAME', String(conversion.get('name'))));
  const key = quoteForShell(String(conversion.get('auth.fromSecret.key') ?? DEFAULT_PASSWORD_KEY));
  if (chartSecret === undefined) {
    conversion.steps.push(`Put the server's password in the Secret ${name}, under the key ${key}.`);
    return;
  }

  // The password goes through a pipe, because other processes can read a command's arguments.
  const namespace = conversion.get('namespace');
  const kubectl = kubectlLine(
    namespace === undefined ? undefined : nameOr('NAMESPACE', String(namespace)),
  );
  const output = `jsonpath='{.data.${chartSecret.key}}'`;
  const oldSecret = quoteForShell(nameOr('OLD_NAME', chartSecret.name));
  const readCommand = `${kubectl} get secret ${oldSecret} -o ${output} | base64 -d`;
  const createCommand = `${kubectl} create secret generic ${name} --from-file=${key}=/dev/stdin`;
  const replacesChartSecret = name === chartSecret.name;
  if (replacesChartSecret)
    conversion.steps.push(
      'helm uninstall deletes the Secret. Save the password before, and restore it after:\n' +
        `password=$(${readCommand})\n` +
        `printf %s "$password" | ${createCommand}`,
    );
  else
    conversion.steps.push(
      `Copy the password from the chart's Secret:\n${readCommand} |\n  ${createCommand}`,
    );
}

/** Adds the step for a release with ACL users, unless all their passwords are in Secrets. */
export function addAclSecretStep(conversion: Conversion): void {
  const existingSecret = conversion.get('auth.acl.secret');
  const keys: string[] = [];
  if (existingSecret === undefined) keys.push("internal-password (the default user's)");
  for (const user of treesIn(conversion.get('auth.acl.users'))) {
    if (user.secret === undefined) keys.push(quoteForShell(userPasswordKey(String(user.name))));
  }
  if (conversion.get('metrics.enabled') !== false) keys.push('exporter-password (new)');
  if (conversion.has('proxy')) keys.push('proxy-password (new)');
  if (keys.length === 0) return;

  const secret = quoteForShell(String(existingSecret ?? conversion.get('name')));
  conversion.steps.push(
    `Put these passwords in the Secret ${secret}: ${keys.join(', ')}. ` +
      "helm uninstall deletes the chart's own Secret.",
  );
}
