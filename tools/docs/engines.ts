// Generates docs/reference/engines.md, a row for each release line, from the library's own table.

import { Engine } from '../../lib';
import { IMAGES } from '../../lib/core';
import { type EngineLine, LINES, VULNERABILITIES } from '../../lib/server/engine/versions';

const TITLES: { [family: string]: string } = { redis: 'Redis', valkey: 'Valkey' };

const INTRODUCTION = `# Engine versions

<!-- Generated from lib/server/engine/versions.ts by \`npm run generate\`. -->

The [contributing guide](../../CONTRIBUTING.md#update-a-default-image) lists this table's sources.`;

const IMAGE_ITEMS = Object.values(IMAGES).map(
  ({ repository, tag }) => `- \`${repository}:${tag}\``,
);

const VULNERABILITY_ITEMS = Object.entries(VULNERABILITIES).map(
  ([family, { name, problem }]) => `- ${TITLES[family]}, ${name}: ${problem}.`,
);

const MISREADING_VERSIONS = LINES.flatMap(({ family, major, minor, misreadsBefore }) => {
  if (misreadsBefore === undefined) return [];
  return `${TITLES[family]} ${major}.${minor}.0 to ${major}.${minor}.${misreadsBefore - 1}`;
});

const NOTES = `## Default images

${IMAGE_ITEMS.join('\n')}

## Data compatibility

You can [change a running release](../how-to/operate.md#change-the-engine) only to a version that
can read its data. A version newer than those listed is assumed to read all older versions of the
same engine, and to have no known vulnerabilities. Synth warns that it is untested.

**${new Intl.ListFormat('en').format(MISREADING_VERSIONS)} misread the data of all other versions** if it has a value of one
exact size, such as a stream value of 16,378 bytes. The server then does not start, or crashes at a
read. \`diff\` refuses a change to them from any other version, and from them to an earlier
minor version. Later patches read both encodings.

The table covers the core data types. Redis 8.0 cannot load the vector sets of Redis 8.2.

## Security fixes

Synth warns if your version lacks a security patch or support. With TLS, it
rejects a version with one of these vulnerabilities:

${VULNERABILITY_ITEMS.join('\n')}

## Support

A Redis version without a date is supported until six months after the next minor version, unless
the vendor announces a later date. Some versions get security patches after their date, but none is
promised. For Valkey, the date is the end of security support.`;

const createEngine = (family: string, line: string) =>
  family === 'redis' ? Engine.redis(line) : Engine.valkey(line);

/** The newest minor version of each family whose data an engine reads. */
function describeReadable(engine: Engine): string {
  const texts: string[] = [];
  for (const family of ['redis', 'valkey']) {
    const versions = LINES.filter((line) => line.family === family).map(
      ({ major, minor }) => `${major}.${minor}`,
    );
    const newest = versions
      .reverse()
      .find((version) => engine._canRead(createEngine(family, version)));
    if (newest !== undefined) texts.push(`${TITLES[family]} up to ${newest}`);
  }
  return texts.join(', ');
}

function renderRow({ family, major, minor, fixedIn, securePatch = fixedIn, support }: EngineLine) {
  const line = `${major}.${minor}`;
  const fixed = fixedIn === undefined ? 'Not fixed' : `${line}.${fixedIn}`;
  const until = support === 'ended' ? 'Ended' : (support ?? 'No date published');
  const patch = securePatch === undefined ? 'No longer patched' : `${line}.${securePatch}`;
  const reads = describeReadable(createEngine(family, line));
  return `| ${TITLES[family]} ${line} | ${reads} | ${fixed} | ${patch} | ${until} |`;
}

export function renderEngines() {
  const head = [
    '| Version | Reads data from | TLS vulnerability (see below) fixed in | Latest security ' +
      'patch | End of support |',
    '|---|---|---|---|---|',
  ];
  const table = [...head, ...LINES.map(renderRow)].join('\n');
  return `${INTRODUCTION}\n\n${table}\n\n${NOTES}\n`;
}
