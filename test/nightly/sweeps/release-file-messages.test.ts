import { findFaults } from '../../support/cli/release-file-messages';
import { CLUSTER_PLACES, PLACES } from '../../support/cli/release-files';

const WRONG = [null, 0, '', 'Not Valid!', '1s', '1Mi', [], [7], {}, { unknown: 1 }];

test.each([...PLACES, ...CLUSTER_PLACES])(
  'messages about $path speak YAML, and name a path of the file',
  (place) => {
    expect(WRONG.flatMap((value) => findFaults(place.with(value)))).toEqual([]);
  },
);
