import { answer, cluster, type Faults } from './cluster';
import type { Call, Script } from './kubectl';

export const isChange = ({ line }: Call) => /^delete(?!.*--dry-run)|CONFIG SET/.test(line);

/** Hands over to redis-2 when redis-0 is deleted, which is then unready for one read. */
export function handingOver(before: Faults = {}): Script {
  const answers = [0, 1, 2].map((ordinal) => answer(ordinal, { master: 2 }));
  let deleted = () => {};
  const deletion = new Promise<void>((resolve) => (deleted = resolve));
  let reads: number | undefined;
  return async (call) => {
    if (call.line.includes('CONFIG SET')) return 'OK\n';
    if (call.line.includes('state=measuring')) {
      call.print('state=measuring\n');
      await deletion;
      return 'pause_ms=120\n';
    }
    if (isChange(call)) {
      reads = 0;
      deleted();
    }
    if (reads === undefined) return cluster(before)(call);
    if (call.line.startsWith('get pods')) reads++;
    return cluster({ answers, pods: reads < 2 ? [{ conditions: [] }] : [] })(call);
  };
}
