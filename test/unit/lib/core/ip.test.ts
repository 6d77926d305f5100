import { isIP as ofNode } from 'node:net';
import * as fc from 'fast-check';
import { isIP } from '../../../../lib/core/ip';

test('isIP agrees with Node', async () => {
  const nearly = fc.stringMatching(/^(\d{1,3}\.?){3,5}$|^[0-9a-f:.]{2,24}$/);
  const texts = fc.oneof(fc.ipV4(), fc.ipV6(), fc.ipV4Extended(), fc.domain(), nearly);
  await fc.assert(
    fc.property(texts, (text) => isIP(text) === ofNode(text)),
    { numRuns: 2000 },
  );
});
