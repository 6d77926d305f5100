// The actions of a step as shell commands, which need only kubectl.

import { SCRIPTS } from '../../tables/cli-scripts';
import { cliCommand, commandLine, kubectlLine } from '../command-lines';
import { objectReference, podSelector } from '../kube';
import type { Action } from '../topology';
import type { Step } from './steps';
import { MOVE_ANNOTATION } from './volume-moves';

const TIMEOUT = '--timeout=15m';

/** The actions whose commands depend on the files that hold the manifests. */
export type ApplyAction = Extract<Action, { kind: 'apply' | 'apply-own' }>;

/** Where the commands of a step take effect. */
export interface Place {
  readonly name: string;
  readonly namespace?: string;
  /** Whether `kube` is defined for that namespace, and the first failure ends the shell. */
  readonly isScript?: boolean;
  formatApply(action: ApplyAction): string[];
}

/** The lines of a step. Some call the functions of steps.sh. */
export function formatCommands(
  { actions, verb }: Pick<Step, 'actions' | 'verb'>,
  place: Place,
): string[] {
  if (verb) return [cliCommand(place.namespace, ...verb, place.name)];
  return actions.flatMap((action) => formatAction(action, place));
}

/** Defines the function with which those of steps.sh reach a namespace. */
export const defineKube = (namespace: string | undefined): string =>
  `kube() { ${kubectlLine(namespace)} "$@"; }`;

/** Calls a function of steps.sh, in a subshell that the first failure ends. */
const callInSubshell = (namespace: string | undefined, ...words: string[]): string =>
  `(set -e; ${defineKube(namespace)}; ${commandLine(...words)})`;

function formatAction(action: Action, place: Place): string[] {
  const { name, namespace } = place;
  const kubectl = (...args: readonly string[]) => kubectlLine(namespace, ...args);
  const call = (...words: string[]) =>
    place.isScript ? commandLine(...words) : callInSubshell(namespace, ...words);
  const waitUntilReady = (pods: readonly string[], timeout: string) =>
    pods.length === 0 ? [] : [kubectl('wait', 'pod', ...pods, '--for=condition=Ready', timeout)];
  switch (action.kind) {
    case 'kubectl':
      return [kubectlLine(action.namespace ?? namespace, ...action.args)];
    case 'apply': {
      const mark = (group: string) =>
        kubectl('annotate', 'statefulset', group, '--overwrite', `${MOVE_ANNOTATION}=true`);
      return [...place.formatApply(action), ...(action.movingGroups ?? []).map(mark)];
    }
    case 'create':
      return [
        call('create_missing', objectReference(action.object), JSON.stringify(action.object)),
      ];
    case 'apply-own':
      return place.formatApply(action);
    case 'old-pods': {
      const { workload } = action;
      const words = ['wait_for_old_pods', objectReference(workload), podSelector(workload)];
      return [callInSubshell(workload.metadata.namespace, ...words)];
    }
    case 'available': {
      const set = `statefulset/${action.group}`;
      const replicas = kubectl('get', set, '-o', 'jsonpath={.spec.replicas}');
      const wait = kubectl(
        'wait',
        set,
        '--timeout=1m',
        '--for=jsonpath={.status.availableReplicas}=',
      );
      return [...waitUntilReady(action.pods, '--timeout=1m'), `${wait}"$(${replicas})"`];
    }
    case 'rollout':
      return [
        kubectl('rollout', 'status', `statefulset/${action.group}`, TIMEOUT),
        ...waitUntilReady(action.pods, TIMEOUT),
      ];
    case 'wait':
      return [kubectl('rollout', 'status', `deployment/${action.deployment}`)];
    case 'backup':
      return [call('take_backup', action.release)];
    case 'switchover':
      return [call('make_master', ...action.pods)];
    case 'replace-volumes':
      return [call('replace_volumes', ...action.pods)];
    case 'password': {
      const { key, sameAs, isBusKey } = action;
      const keys = [key, sameAs ?? []].flat().flatMap(({ secret, key = '' }) => [secret, key]);
      const add = isBusKey ? 'add_bus_key' : 'add_password';
      return [call(sameAs ? 'copy_password' : add, name, ...keys)];
    }
    case 'prune':
      return [kubectl('delete', 'configmap', ...action.configMaps, '--ignore-not-found')];
  }
}

/** Each function of steps.sh with its comment, by its name. */
const FUNCTIONS = new Map(
  SCRIPTS['steps.sh']
    .trim()
    .split('\n\n')
    .slice(1)
    .map((text) => [String(/^(\w+)\(\) \{$/m.exec(text)?.[1]), text]),
);

/** The first word of a command: after a line's start, `; ` or `&& `. */
const CALLED_NAME = /(?<=^ *\(?|; |&& )\w+/gm;

const withoutComments = (text: string): string => text.replaceAll(/^ *#.*\n/gm, '');

/** The definitions of the functions that these lines call, directly or not. */
export function listFunctions(lines: readonly string[]): string[] {
  const called = new Set(lines.join('\n').match(CALLED_NAME));
  // A Set also visits what is added during the loop.
  for (const name of called) {
    const body = withoutComments(FUNCTIONS.get(name) ?? '');
    for (const word of body.match(/\w+/g) ?? []) called.add(word);
  }
  return [...FUNCTIONS].filter(([name]) => called.has(name)).map(([, text]) => text);
}

/** The same for a person to paste. An interactive zsh would run the comments. */
export const listFunctionLines = (lines: readonly string[]): string[] =>
  listFunctions(lines).flatMap((text) => withoutComments(text).split('\n'));
