import { transformSync } from '@swc/core';
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { readReleases } from '../../../cli/release-file';
import * as library from '../../../lib';
import { createChart } from '../../support';
import { isReleaseFile, listPages, readBlocks, readSettingsExamples } from '../../support/markdown';

// The documentation shows each setting as a construct first, and then as folded YAML. Both forms
// must make the same objects. docs-code.test.ts checks the types.

/** These pages are about using the library without cdk8s. */
const YAML_PAGES = [
  'docs/how-to/install-with-helm.md',
  'docs/how-to/install-without-node.md',
  'docs/how-to/move-your-data.md',
  'docs/how-to/write-a-release-file.md',
];

const isAboutCdk8s = (page: string) => !YAML_PAGES.includes(page);
const pages = ['README.md', ...listPages('docs')].filter(isAboutCdk8s);
const guides = [...listPages('docs/tutorial'), ...listPages('docs/how-to')].filter(isAboutCdk8s);

/** Runs a block in a new chart, with the library's exports in scope, and returns its release. */
function runConstruct(typescript: string): IConstruct {
  const { code } = transformSync(typescript, {
    jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
    module: { type: 'commonjs' },
  });
  const chart = createChart();
  const scope = { ...library, chart, require, exports: {} };
  new Function(...Object.keys(scope), code)(...Object.values(scope));
  const releases = chart.node.children.filter(
    (child) => child instanceof library.Redis || child instanceof library.RedisCluster,
  );
  expect(releases).toHaveLength(1);
  return releases[0];
}

function synthesize(release: IConstruct): object[] {
  return release.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .map((object) => object.toJson());
}

test.each(pages.flatMap(readSettingsExamples))(
  '$construct.page:$construct.line: the construct and the YAML make the same objects',
  ({ construct, yaml }) => {
    const [{ redis }] = readReleases(yaml.code, yaml.page);
    const objects = synthesize(runConstruct(construct.code));
    expect(objects).toContainEqual(expect.objectContaining({ kind: 'StatefulSet' }));
    expect(objects).toEqual(synthesize(redis));
  },
);

test.each(pages)('%s: settings in YAML are folded, right below their construct', (page) => {
  const releaseFiles = readBlocks(page).filter(isReleaseFile);
  expect(readSettingsExamples(page).map(({ yaml }) => yaml)).toEqual(releaseFiles);
});

test.each(guides)('%s shows a construct, and its commands need no release file', (page) => {
  const blocks = readBlocks(page);
  const codeIn = (language: string) =>
    blocks.filter((block) => block.language === language).map(({ code }) => code);
  expect(codeIn('ts').join('')).toMatch(/new Redis(Cluster)?\((chart|this),/);
  // Such as "npx cdk8s-redis-ha apply release.yaml".
  expect(codeIn('sh').join('')).not.toMatch(/cdk8s-redis-ha (apply|synth|diff) \w+\.yaml/);
});
