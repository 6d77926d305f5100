import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';

// The folders of lib/ are rooms. Each has a door, its index.ts, and no arrow between them runs in a circle. The command line is another floor: it
// uses what lib/index.ts exports.

const root = join(__dirname, '..');

/** An import: the file that has it, and the path that it leads to, from the root of the repository. */
interface Arrow {
  readonly from: string;
  readonly to: string;
}

function arrows(folder: string): Arrow[] {
  const files = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).filter(
    (file) => /(?<!\.d)\.ts$/.test(file),
  );
  return files.flatMap((file) => {
    const from = `${folder}/${file}`;
    const paths = [
      ...readFileSync(join(root, from), 'utf8').matchAll(
        /^(?:import|export|\}).* from '(\.[^']*)';/gm,
      ),
    ];
    return paths.map(([, path]) => ({ from, to: normalize(join(dirname(from), path)) }));
  });
}

/** `lib/pods` of `lib/pods/probes.ts`, and `lib/redis` of `lib/redis.ts`. */
const roomOf = (path: string) => path.replace(/\.ts$/, '').split('/').slice(0, 2).join('/');

const inside = arrows('lib').filter(({ to }) => to.startsWith('lib'));

test('a room imports from the door of another one, not from behind it', () => {
  const behind = inside.filter(
    ({ from, to }) => roomOf(from) !== roomOf(to) && to.split('/').length > 2,
  );
  expect(behind).toEqual([]);
});

test('no arrow between rooms runs in a circle', () => {
  const targets = (room: string) => [
    ...new Set(inside.filter(({ from }) => roomOf(from) === room).map(({ to }) => roomOf(to))),
  ];
  const circles = (path: string[]): string[] =>
    targets(path[path.length - 1]).flatMap((next) => {
      if (next === path[path.length - 1]) return [];
      return path.includes(next) ? [[...path, next].join(' -> ')] : circles([...path, next]);
    });
  expect(circles(['lib/index'])).toEqual([]);
});

test('the command line uses lib/index.ts, lib/internal.ts and the generated tables', () => {
  const outside = arrows('cli').filter(
    ({ to }) =>
      !to.startsWith('cli/') &&
      !to.startsWith('imports/') &&
      !['lib', 'lib/internal'].includes(to) &&
      to !== 'cli',
  );
  expect(outside).toEqual([]);
  expect(statSync(join(root, 'cli')).isDirectory()).toBe(true);
});

test('lib/ does not know the command line', () => {
  expect(arrows('lib').filter(({ to }) => to.startsWith('cli'))).toEqual([]);
});
