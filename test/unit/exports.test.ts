import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const packageFolder = (name: string) => dirname(require.resolve(`${name}/package.json`));

/** Types too, which do not exist at run time. */
const exported = [
  ...read(__dirname, '../../lib/index.ts').matchAll(/export (?:type )?\{([^}]*)\}/g),
]
  .flatMap(([, names]) => names.split(','))
  .map((name) => name.replace('type ', '').trim())
  .filter((name) => name !== '');

test('the package exports only types, as jsii requires', () => {
  expect(exported).toEqual(expect.arrayContaining(['Redis', 'RedisProps']));
  expect(exported.filter((name) => !/^[A-Z]/.test(name))).toEqual([]);
});

test('no name collides with one of cdk8s-plus', () => {
  const { types } = JSON.parse(read(packageFolder('cdk8s-plus-27'), '.jsii'));
  const has = (name: string) => `cdk8s-plus-27.${name}` in types;
  expect(has('ServiceType')).toBe(true);
  expect(has('PodProps')).toBe(true);
  expect(has('ISecret')).toBe(true);
  expect(exported.filter(has)).toEqual([]);
});

test('no name shadows a global of Node.js or of a browser', () => {
  // TypeScript 7 keeps this file in a package for each platform. jsii still has TypeScript 6.
  const browser = read(packageFolder('jsii'), 'node_modules/typescript/lib/lib.dom.d.ts');
  const declarations = [...browser.matchAll(/^(?:interface|type|declare var) (\w+)/gm)];
  const declared = new Set(declarations.map(([, name]) => name));
  const isGlobal = (name: string) => name in globalThis || declared.has(name);
  expect(isGlobal('Storage')).toBe(true);
  expect(exported.filter(isGlobal)).toEqual([]);
});
