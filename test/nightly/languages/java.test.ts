import { readFileSync, writeFileSync } from 'node:fs';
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

/** A Maven mirror can lag behind npm, so this accepts the newest jsii runtime that it has. */
function acceptOlderRuntime(pom: string): void {
  const minimum = /(?<=jsii-runtime<\/artifactId>\s*<version>\[)[\d.]+/;
  writeFileSync(pom, readFileSync(pom, 'utf8').replace(minimum, '1.140.0'));
}

language('Java', there('mvn', '--version'), () => {
  test('a program of ten lines compiles, and writes what TypeScript writes', () => {
    pacmak('java');
    const cwd = home('java-program');
    const library = join(packages, 'java');
    acceptOlderRuntime(join(library, 'pom.xml'));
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
