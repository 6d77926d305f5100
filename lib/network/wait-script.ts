// The script of the init container that waits for a master. It is part of the application's pod
// template, so it has no comments: rewording one must not restart the application.

import { textFile } from '../core';

const COMMENT_OR_EMPTY_LINE = /^ *(#.*)?\n/gm;

function removeComments(script: string): string {
  return script.replaceAll(COMMENT_OR_EMPTY_LINE, '');
}

const WAIT_LOOP = removeComments(textFile('network', 'wait.sh'));

/** @param readinessCheck a script that defines the shell function `is_ready` */
export function renderWaitScript(readinessCheck: string): string {
  return removeComments(readinessCheck) + WAIT_LOOP;
}

/** Whether a value is the wait script of a release, whatever its topology. */
export function isWaitScript(value: unknown): boolean {
  return typeof value === 'string' && value.endsWith(WAIT_LOOP);
}
