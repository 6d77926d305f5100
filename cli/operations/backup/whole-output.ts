// Runs a command in a pod, and proves that all of its output has arrived. `kubectl exec` can exit
// with 0 after its connection was cut, because it takes an empty error stream for success
// (kubectl 1.37, `watchErrorStream` in client-go's tools/remotecommand; kubernetes#124571).

import { randomBytes } from 'node:crypto';
import { Transform, type TransformCallback, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type ExecOptions, type Kubectl, KubectlError } from '../../kube';

/** Runs its arguments as a command, and prints its own name if that has succeeded. */
const MARK_END_SCRIPT = '"$@" && printf %s "$0"';

/** Passes on all bytes but the last few, which it keeps in `tail`. */
class TailKeeper extends Transform {
  public tail: Buffer = Buffer.alloc(0);

  public constructor(private readonly tailBytes: number) {
    super();
  }

  public override _transform(chunk: Buffer, _: string, done: TransformCallback): void {
    const bytes = Buffer.concat([this.tail, chunk]);
    const tailStart = Math.max(0, bytes.length - this.tailBytes);
    this.tail = bytes.subarray(tailStart);
    done(null, bytes.subarray(0, tailStart));
  }
}

/** @throws KubectlError if the command fails, or its output is cut off */
export async function execWhole(
  kubectl: Kubectl,
  pod: string,
  command: readonly string[],
  options: ExecOptions & { readonly output: Writable },
): Promise<void> {
  // Random, so that no data can contain it.
  const endMark = `end-of-output-${randomBytes(16).toString('hex')}`;
  const keeper = new TailKeeper(endMark.length);
  const markedCommand = ['sh', '-c', MARK_END_SCRIPT, endMark, ...command];
  await Promise.all([
    kubectl.exec(pod, markedCommand, { ...options, output: keeper }),
    pipeline(keeper, options.output),
  ]);
  if (keeper.tail.toString() !== endMark)
    throw new KubectlError('other', 'the transfer failed before its end; try again');
}
