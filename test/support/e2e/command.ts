import { execFile } from 'node:child_process';

/** Runs a program, and returns what it printed. */
export function run(program: string, words: readonly string[], input = ''): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      program,
      words,
      { maxBuffer: 2 ** 28, timeout: 900_000 },
      (error, stdout, stderr) => {
        if (error)
          reject(
            new Error(
              `${program} ${words.join(' ')}: ${stderr.trim() || `${error.message}${stdout}`}`,
            ),
          );
        else resolve(stdout);
      },
    );
    child.stdin?.on('error', () => undefined); // it may end before it has read everything
    child.stdin?.end(input);
  });
}

/**
 * Runs kubectl on the cluster that TEST_KUBECONFIG names. Objects are its input:
 * `kubectl('apply -f -', ...objects)`.
 */
export function kubectl(words: string | readonly string[], ...objects: object[]): Promise<string> {
  const input =
    objects.length > 0 ? JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) : '';
  return run('kubectl', typeof words === 'string' ? words.split(' ') : words, input);
}
