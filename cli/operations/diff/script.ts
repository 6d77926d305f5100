// Formats the steps of `diff` as a shell script, for a pull request to show and for CI to run.

import { DESCRIPTOR_ANNOTATION } from '../../../lib/internal';
import {
  defineKube,
  formatCommands,
  listFunctions,
  listTexts,
  type Plan,
  prerequisite,
  type Step,
} from '../../changes';
import { commandLine, quoteForShell } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import { wrapped } from '../../layout';
import { formatScopeCall, type Manifests } from '../../manifests';
import { printable } from '../../untrusted-text';
import type { Comparison } from './compare';
import { type Procedure, toPlace } from './procedure';
import { listProcedures } from './procedures';
import { formatSummary } from './text';

const USAGE = `Run this where diff ran, with the same manifests: sh SCRIPT [STEP...]
It stops with exit code 2 before a step that is up to you, unless you give it that step's \
number. After a failure or an interruption, run it again.`;

/** @param skippable the numbers of the steps that the user may skip */
const formatFrame = (skippable: readonly number[]): string => `set -eu
done_steps=" $* "
skippable='${skippable.join(' ')}'

# The numbers may be left over from another script, in which they meant other steps.
for number in "$@"; do
  case " $skippable " in *" $number "*) continue ;; esac
  echo "error: step $number cannot be skipped; those that can are: \${skippable:-none}" >&2
  exit 1
done

# step NUMBER TEXT: false if you have done that step.
step() {
  case $done_steps in *" $1 "*) return 1 ;; esac
  current=$1
  printf '\\nStep %s: %s\\n' "$1" "$2"
}

# up_to_you NUMBER TEXT
up_to_you() {
  step "$@" || return 0
  echo "That is up to you. Then run: sh $0$done_steps$1"
  trap - EXIT
  exit 2
}

report_failure() {
  echo "Step \${current-0} did not finish. To go on, fix the cause, and run this script again." >&2
  echo 'To go back, write a script for PREVIOUS_FILE against the cluster, and run that.' >&2
  exit 1
}
trap report_failure EXIT`;

const comment = (text: string): string =>
  wrapped(text.split('\n').map(printable).join('\n'), 100, '# ').replaceAll(/ +$/gm, '');

/** @throws CommandError if no script can make the change */
export function formatScript(comparison: Comparison, input: Manifests): string {
  if (input.isReleaseFile || input.path === '-')
    throw new CommandError(
      'a script passes the manifests to kubectl, so they must be in a file or a directory; save ' +
        'the output of synth, and specify that',
    );
  const summary = formatSummary(comparison, input);
  if (comparison.findings.some(({ kind }) => kind === 'impossible'))
    throw new NeedsAttentionError(`no script can make this change.\n\n${summary}`);
  const { procedures } = listProcedures(comparison, input, { isWhole: true });
  const blocks: string[] = [];
  const skippable: number[] = [];
  let number = 0;
  for (const procedure of procedures) {
    blocks.push(defineKube(procedure.releases[0].namespace));
    for (const step of withWarnings(procedure, comparison, number === 0)) {
      blocks.push(formatStep(step, ++number, procedure));
      if (step.isManual || step.isSkippable) skippable.push(number);
    }
  }
  const head = `#!/bin/sh\n# shellcheck disable=SC2016\n${comment(`${summary}\n\n${USAGE}`)}`;
  const main = ['main() {', ...indent(blocks.join('\n\n').split('\n')), '  trap - EXIT', '}'];
  const parts = [head, main.join('\n'), ...listFunctions(blocks), formatFrame(skippable), 'main'];
  return `${parts.join('\n\n')}\n`;
}

/** A release's warnings follow its new passwords, because one may ask for a copy of those. */
function withWarnings(
  { releases, steps }: Procedure,
  { findings }: Comparison,
  isFirst: boolean,
): Step[] {
  const toSteps = (isDue: (plan?: Plan) => boolean) =>
    listTexts(
      findings.filter(({ plan }) => isDue(plan)),
      'warning',
    ).map((text) => prerequisite(`Read this warning: ${text}`));
  const position = steps.findLastIndex(({ id }) => id === 'create-secrets') + 1;
  return [
    ...toSteps((plan) => isFirst && plan === undefined),
    ...steps.slice(0, position),
    ...toSteps((plan) => releases.some(({ title }) => title === plan?.change.after.title)),
    ...steps.slice(position),
  ];
}

const indent = (lines: readonly string[]): string[] => lines.map((line) => line && `  ${line}`);

function formatStep(step: Step, number: number, procedure: Procedure): string {
  const { scope, releases } = procedure;
  if (scope === undefined && step.id === 'apply')
    throw new CommandError(
      `kubectl would also apply another release with the name of ${releases[0].title}; put each ` +
        'namespace in its own file, such as with one cdk8s chart each',
    );
  const commands = formatCommands(step, toPlace(procedure, { isScript: true }));
  const text = step.text.replaceAll('\n', ' ');
  const instruction = quoteForShell([text, ...commands].join(' '));
  if (step.phase === 'afterward') return `printf '\\nStill to do: %s\\n' ${instruction}`;
  const condition = formatCondition(step, procedure);
  if (step.isManual) return [...condition, `up_to_you ${number} ${instruction}`].join(' &&\n  ');
  const test = [`step ${number} ${quoteForShell(text)}`, ...condition].join(' &&\n  ');
  return [`if ${test}; then`, ...indent(commands), 'fi'].join('\n');
}

/** Empty for a step that is always due. */
function formatCondition(
  { onlyIf, recreates, adopts }: Step,
  { releases: [release], scope }: Procedure,
): string[] {
  const { name, namespace, group, groups, members, statefulSet } = release;
  const names = groups.map((each) => each.group);
  if (recreates && scope)
    return [formatScopeCall(['is_refused', recreates, name], scope, namespace)];
  if (adopts) return [commandLine('may_adopt_claims', adopts.group, ...adopts.claims)];
  switch (onlyIf) {
    case undefined:
      return [];
    case 'not-applied': {
      const descriptor = statefulSet.spec.template.metadata.annotations?.[DESCRIPTOR_ANNOTATION];
      return [commandLine('is_not_applied', group, descriptor ?? '', String(members))];
    }
    case 'pods-are-outdated':
      return [commandLine('has_outdated_pods', ...names)];
    case 'may-exec':
      return ['may_exec'];
    case 'at-rest':
      return [commandLine('is_at_rest', ...names)];
  }
}
