import { LOGGED } from '../../support/logged';
import { POD_FILES, shellCode } from '../../support/scripts';

const scripts = Object.entries(POD_FILES).filter(([path]) => /^lib\/.*\.sh$/.test(path));

test.each(Object.values(LOGGED))('a script says "%s"', (sentence) => {
  const paths = scripts.filter(([, text]) => shellCode(text).includes(sentence));
  expect(paths).not.toHaveLength(0);
});
