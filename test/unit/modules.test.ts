import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';

// Each folder of lib/ is a module, which others import by its index.ts, without cycles.

const root = join(__dirname, '..', '..');

/** An import: the file that has it, and the path that it leads to, from the root of the repository. */
interface Import {
  readonly from: string;
  readonly to: string;
}

function importsIn(folder: string): Import[] {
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
const moduleOf = (path: string) => path.replace(/\.ts$/, '').split('/').slice(0, 2).join('/');

const inside = importsIn('lib').filter(({ to }) => to.startsWith('lib'));

test('a module imports only the index of another one', () => {
  const behind = inside.filter(
    ({ from, to }) => moduleOf(from) !== moduleOf(to) && to.split('/').length > 2,
  );
  expect(behind).toEqual([]);
});

test('modules have no import cycles', () => {
  const targets = (name: string) => [
    ...new Set(inside.filter(({ from }) => moduleOf(from) === name).map(({ to }) => moduleOf(to))),
  ];
  const cycles = (path: string[]): string[] =>
    targets(path[path.length - 1]).flatMap((next) => {
      if (next === path[path.length - 1]) return [];
      return path.includes(next) ? [[...path, next].join(' -> ')] : cycles([...path, next]);
    });
  expect(cycles(['lib/index'])).toEqual([]);
});

test('the command line uses lib/index.ts, lib/internal.ts and the generated tables', () => {
  const outside = importsIn('cli').filter(
    ({ to }) =>
      !to.startsWith('cli/') &&
      !to.startsWith('imports/') &&
      !['lib', 'lib/internal'].includes(to) &&
      to !== 'cli',
  );
  expect(outside).toEqual([]);
});

test('lib/ does not know the command line', () => {
  expect(importsIn('lib').filter(({ to }) => to.startsWith('cli'))).toEqual([]);
});
