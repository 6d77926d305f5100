// A release reads its passwords from a Secret, and never creates one. These steps of the import
// report tell the user what to put in that Secret.

import {
  DEFAULT_PASSWORD_KEY,
  INTERNAL_PASSWORD_KEY,
  userPasswordKey,
} from '../../../lib/internal';
import { kubectlLine, nameOr, quoteForShell } from '../../command-lines';
import type { Chart } from '../charts';
import type { Conversion } from '../conversion';
import { treesIn } from '../tree';
import type { NameOptions } from './names';

/** The Secret that the chart creates, and its password key. */
export interface ChartSecret {
  readonly name: string;
  readonly key: string;
  /** Whether the release goes on using it, so that applications need no change. */
  readonly isKept: boolean;
  /** Whether our Helm chart takes it over. */
  readonly isAdopted: boolean;
}

/** What Kubernetes allows as the key of a Secret. */
const SECRET_KEY = /^[\w.-]+$/;

/** @param oldName the prefix of the chart's object names */
export function findChartSecret(
  conversion: Conversion,
  { secretSuffix = '', secretKey, secretKeySetting }: Chart,
  oldName: string,
  { keepNames, adopt }: NameOptions,
): ChartSecret {
  const setting = conversion.settings.find(({ key }) => key === secretKeySetting);
  const key = String(setting?.value ?? secretKey);
  const isUsable = SECRET_KEY.test(key) && !conversion.containsPassword('', key);
  const name = oldName + secretSuffix;
  return { name, key: isUsable ? key : secretKey, isKept: keepNames, isAdopted: adopt };
}

/**
 * Adds the step for a release with a single password, unless it uses a Secret that already exists.
 *
 * @param chartSecret the chart's own Secret, if the password is in it
 */
export function addPasswordSecretStep(conversion: Conversion, chartSecret?: ChartSecret): void {
  if (conversion.has('auth.fromSecret.secret')) return;
  if (chartSecret?.isKept) {
    useChartSecret(conversion, chartSecret);
    if (!chartSecret.isAdopted) conversion.steps.push(describeRestore(conversion, chartSecret));
    return;
  }
  const name = quoteForShell(nameOr('NAME', String(conversion.get('name'))));
  const key = quoteForShell(String(conversion.get('auth.fromSecret.key') ?? DEFAULT_PASSWORD_KEY));
  if (chartSecret === undefined) {
    conversion.steps.push(`Put the server's password in the Secret ${name}, under the key ${key}.`);
    return;
  }
  // The password goes through a pipe, because other processes can read a command's arguments.
  const format = `jsonpath='{.data.${chartSecret.key.replaceAll('.', '\\.')}}'`;
  conversion.steps.push(
    "Copy the password from the chart's Secret:\n" +
      `${readCommand(conversion, chartSecret, format)} | base64 -d |\n` +
      `  ${kubectlFor(conversion)} create secret generic ${name} --from-file=${key}=/dev/stdin`,
  );
}

/**
 * The values may have set the key through `existingSecretPasswordKey`, but a chart reads that only
 * for an existing Secret, so it is overwritten here.
 */
function useChartSecret(conversion: Conversion, { name, key, isAdopted }: ChartSecret): void {
  if (name !== conversion.get('name')) conversion.set('auth.fromSecret.secret', name);
  // Our chart inherits the old one's Secret only if the values name its key.
  const needsKey = isAdopted || key !== DEFAULT_PASSWORD_KEY;
  if (needsKey || conversion.has('auth.fromSecret.key')) conversion.set('auth.fromSecret.key', key);
}

/**
 * Applications may read other keys of the Secret too, such as `uri`. The annotation
 * `helm.sh/resource-policy` would not keep it: `helm uninstall` reads that only from the chart.
 */
function describeRestore(conversion: Conversion, secret: ChartSecret): string {
  return (
    'helm uninstall deletes the Secret. Save it before, and restore it after:\n' +
    `secret=$(${readCommand(conversion, secret, 'json')})\n` +
    `printf %s "$secret" | ${kubectlFor(conversion)} create -f -`
  );
}

function readCommand(conversion: Conversion, { name }: ChartSecret, format: string): string {
  const secret = quoteForShell(nameOr('OLD_NAME', name));
  return `${kubectlFor(conversion)} get secret ${secret} -o ${format}`;
}

function kubectlFor(conversion: Conversion): string {
  const namespace = conversion.get('namespace');
  return kubectlLine(namespace === undefined ? undefined : nameOr('NAMESPACE', String(namespace)));
}

/** Adds the step for a release with ACL users, unless all their passwords are in Secrets. */
export function addAclSecretStep(conversion: Conversion): void {
  const existingSecret = conversion.get('auth.acl.secret');
  const keys: string[] = [];
  if (existingSecret === undefined) keys.push(`${INTERNAL_PASSWORD_KEY} (the default user's)`);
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
