import { Engine, EngineFamily, RedisCluster } from '../../../../../lib';
import { IMAGES } from '../../../../../lib/core';
import { formatLine, newestLine } from '../../../../../lib/server/engine/versions';
import { read } from '../../../../../tools/repository';
import { createChart, refusal, refusalForm, render } from '../../../../support';

const image = 'registry.example.com/redis:8';

describe('Engine', () => {
  it.each([
    [Engine.redis('8.0'), 'docker.io/library/redis:8.0', 'redis-server', 'redis-cli'],
    [
      Engine.redis('7.2.4-alpine'),
      'docker.io/library/redis:7.2.4-alpine',
      'redis-server',
      'redis-cli',
    ],
    [Engine.valkey('9.1'), 'docker.io/valkey/valkey:9.1', 'valkey-server', 'valkey-cli'],
    [
      Engine.fromImage({ image, family: EngineFamily.VALKEY, version: '8.1' }),
      image,
      'valkey-server',
      'valkey-cli',
    ],
  ])('knows image and programs', (engine, expected, server, cli) => {
    expect(engine.image).toEqual(expected);
    expect(engine.server).toEqual(server);
    expect(engine.cli).toEqual(cli);
  });

  it.each([
    ['redis', '8.6', 'redis', '7.0', true],
    ['redis', '7.0', 'redis', '8.6', false],
    ['valkey', '9.1', 'redis', '7.2', true],
    ['valkey', '9.1', 'redis', '7.4', false],
    ['redis', '8.6', 'valkey', '9.0', false],
    ['redis', '7.2', 'valkey', '8.1', true],
    ['valkey', '8.1', 'valkey', '9.0', false],
    ['redis', '9.9', 'redis', '8.10', true], // newer than all known versions
  ])('%s %s reads the data of %s %s: %s', (family, version, otherFamily, otherVersion, reads) => {
    const of = (family: string, version: string) =>
      Engine.fromImage({ image, family: family as EngineFamily, version });
    expect(of(family, version)._canRead(of(otherFamily, otherVersion))).toBe(reads);
  });

  it('takes a digest, also beside a tag', () => {
    const digest = `@sha256:${'0'.repeat(64)}`;
    for (const name of [`redis${digest}`, `localhost:5000/team/redis:8.0${digest}`]) {
      expect(
        Engine.fromImage({ image: name, family: EngineFamily.REDIS, version: '8.0' }).image,
      ).toBe(name);
    }
  });

  it.each([
    ['valkey', '8.6', `8.1, 9.0, .*use Engine.valkey\\('${IMAGES.valkey.tag}'\\)`],
    ['valkey', '7.4.2', `7.2, 8.0, .*use Engine.valkey\\('${IMAGES.valkey.tag}'\\)`],
    ['redis', '8.1-alpine', `8.0, 8.2, .*use Engine.redis\\('${IMAGES.redis.tag}'\\).*`],
  ] as const)('fails for %s %s, which was never released', (family, version, allowed) => {
    const message = refusal(() => Engine[family](version));
    expect(message).toMatch(
      new RegExp(
        `^engine.version: there is no ${family} \\d\\.\\d, so there is no image .*allowed: ` +
          `.*${allowed}$`,
      ),
    );
    expect(message).toMatch(refusalForm);
  });

  it('warns once of an unknown newer version, also with shards', () => {
    const { warnings } = new RedisCluster(createChart(), 'cache', { engine: Engine.valkey('9.9') });
    expect(warnings.filter((text) => text.includes('9.9'))).toHaveLength(1);
  });

  it('has its newest lines in the workflow that runs the official images', () => {
    const workflow = read('.github/workflows/jobs.yml');
    for (const family of ['redis', 'valkey']) {
      const lines = new RegExp(`${family}:\\{(.*?)\\}`).exec(workflow)?.[1].split(',');
      expect(lines).toContain(formatLine(newestLine(family)));
    }
  });

  it('warns of an unknown newer version, which may be of the other family', () => {
    expect(render({ engine: Engine.redis('8.12') }).redis.warnings).toEqual([]);
    expect(render({ engine: Engine.redis('9.1') }).redis.warnings).toEqual([
      expect.stringMatching(/^redis 9\.1 is newer than redis 8\.\d+, the newest/),
    ]);
  });
});
