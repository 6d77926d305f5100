import { isEmptiedSection } from '../../../cli/release-file';
import { inSchema, valuesAt } from '../../support/cli/release-file-schema';
import { CLUSTER_PLACES, findProblems, PLACES } from '../../support/cli/release-files';

const SHAPES = [null, true, 7, 'shop', 'Not Valid!', [], ['shop'], {}, { name: 'shop' }];

/** Reasons that depend on one value alone, so that a schema can know them. */
const KNOWABLE = new RegExp(
  'unknown field|not one of the choices|: must be (a|an|true) |required field|takes no value|' +
    'not a valid (size|duration|CPU quantity|Secret name)|without a suffix|at least one byte',
);

test.each([...PLACES, ...CLUSTER_PLACES])('the schema and synth agree on $path', (place) => {
  const disagreements: string[] = [];
  for (const value of [...SHAPES, ...valuesAt(place.type)]) {
    const file = place.with(value);
    const [problem] = findProblems(file);
    // An editor marks a key with nothing under it as unfinished. Synth reads it as no key, except
    // in an element of a list or a map.
    if (isEmptiedSection(place.type, value) && !/\[|\.overrides\./.test(place.path)) {
      expect(inSchema(file)).toBe(false);
      const [withoutKey] = findProblems(place.with(undefined));
      expect(problem === undefined).toBe(withoutKey === undefined);
      continue;
    }
    const isUnderlined = !inSchema(file);
    const given = JSON.stringify(value);
    if (isUnderlined && problem === undefined) disagreements.push(`${given} works`);
    if (!isUnderlined && KNOWABLE.test(problem ?? '')) disagreements.push(`${given}: ${problem}`);
    // A range can depend on other props, but no prop takes these.
    if (
      place.type.name === 'number' &&
      !isUnderlined &&
      [-1, 1.5, 2 ** 31].includes(value as number)
    )
      disagreements.push(`${given} is not underlined`);
  }
  expect(disagreements).toEqual([]);
});
