import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  expected,
  home,
  language,
  packages,
  pacmak,
  run,
  there,
  yaml,
} from '../../support/language-packages';

language('Java', there('mvn', '--version'), () => {
  test('a program of ten lines compiles, and writes what TypeScript writes', () => {
    pacmak('java');
    const cwd = home('java-program');
    const library = join(packages, 'java');
    run(
      library,
      {},
      'mvn',
      '--batch-mode',
      '--quiet',
      'compile',
      'dependency:build-classpath',
      `-Dmdep.outputFile=${join(cwd, 'classpath')}`,
    );
    const classpath = [
      readFileSync(join(cwd, 'classpath'), 'utf8'),
      join(library, 'target', 'classes'),
      cwd,
    ].join(':');
    run(cwd, { CLASSPATH: classpath }, 'javac', '-d', '.', join(__dirname, 'java', 'Main.java'));
    run(cwd, { CLASSPATH: classpath }, 'java', 'Main');
    expect(yaml(cwd, 'redis.k8s.yaml')).toBe(expected('minimal', 'redis.k8s.yaml'));
  }, 600_000);
});
