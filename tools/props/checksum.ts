// Regenerating data/generated/props.json takes the jsii compiler, which is too slow for `npm test`.
// This checksum of the file and of its sources tells whether it is stale.

import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { read, root } from '../repository';

export const CHECKSUM_FILE = 'data/generated/props.sha256';

type Declaration = ts.InterfaceDeclaration | ts.EnumDeclaration | ts.ClassDeclaration;

export function computePropsChecksum(): string {
  const generated = read('data/generated/props.json');
  const { STRUCTS, CLASSES, ENUMS } = JSON.parse(generated);
  const declarations = readDeclarations();
  const hash = createHash('sha256').update(generated).update(read('imports/k8s.schema.json'));
  const names = new Set(Object.keys({ ...STRUCTS, ...CLASSES, ...ENUMS }));
  // A loop over a Set also visits the base structs that are added meanwhile.
  for (const name of names) {
    for (const declaration of declarations.filter((found) => found.name?.text === name)) {
      const bases = listBases(declaration);
      hash.update([name, ...bases, ...describeMembers(declaration)].join('\n'));
      for (const base of bases) names.add(base);
    }
  }
  return `${hash.digest('hex')}\n`;
}

function readDeclarations(): Declaration[] {
  const files = readdirSync(join(root, 'lib'), { recursive: true, encoding: 'utf8' });
  return files
    .filter((file) => file.endsWith('.ts'))
    .sort()
    .map((file) => ts.createSourceFile(file, read(`lib/${file}`), ts.ScriptTarget.Latest, true))
    .flatMap((source) => source.statements.filter(isDeclaration));
}

function isDeclaration(node: ts.Node): node is Declaration {
  return (
    ts.isInterfaceDeclaration(node) || ts.isEnumDeclaration(node) || ts.isClassDeclaration(node)
  );
}

function listBases(declaration: Declaration): string[] {
  if (!ts.isInterfaceDeclaration(declaration)) return [];
  const clauses = declaration.heritageClauses ?? [];
  return clauses.flatMap((clause) => clause.types.map((type) => type.getText()));
}

/** What the generator reads: props, enum members and the signatures of factories, with their tags. */
function describeMembers(declaration: Declaration): string[] {
  if (!ts.isClassDeclaration(declaration))
    return declaration.members.flatMap((member) => [member.getText(), ...listTags(member)]);
  return declaration.members
    .filter(isFactory)
    .flatMap((factory) => [
      factory.name.getText(),
      ...factory.parameters.map((parameter) => parameter.getText()),
      ...listTags(factory),
    ]);
}

function isFactory(member: ts.ClassElement): member is ts.MethodDeclaration {
  if (!ts.isMethodDeclaration(member)) return false;
  const isStatic = (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Static) !== 0;
  return isStatic && !member.name.getText().startsWith('_');
}

function listTags(member: ts.Node): string[] {
  return ts
    .getJSDocTags(member)
    .filter(({ tagName }) => tagName.text === 'limit' || tagName.text === 'example')
    .map((tag) => tag.getText());
}
