import { CHECKSUM_FILE, computePropsChecksum } from '../../tools/props/checksum';
import { read } from '../../tools/repository';

// Synth checks props against data/generated/. While that is stale, a new prop is an unknown field,
// and an edited limit has no effect.
test('data/generated/ matches the props in lib/', () => {
  if (computePropsChecksum() !== read(CHECKSUM_FILE))
    throw new Error('data/generated/props.json is stale. To update it, run: npm run generate');
});
