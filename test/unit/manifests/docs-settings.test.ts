import { transformSync } from '@swc/core';
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { readReleases } from '../../../cli/release-file';
import * as library from '../../../lib';
import { createChart } from '../../support';
import { listPages, readSettingsExamples } from '../../support/markdown';

// Where the documentation shows a construct, and then the same settings as folded YAML, both forms
// must make the same objects. docs-code.test.ts checks the types.

const pages = ['README.md', ...listPages('docs')];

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
