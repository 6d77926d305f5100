import { listTestFiles } from '../../run/jest';
import { GATE, type Part, QUICK, SOAK } from '../../run/parts';

const parts = Object.values<Part>({ ...QUICK, ...GATE, ...SOAK }).filter((part) => 'files' in part);
const files = listTestFiles();

test.each(['plain', 'slow @gate', 'redis-8.6: slow @soak', 'valkey-9.1: slow @soak'])(
  'in every file, some part runs a test with any tag (%#)',
  (title) => {
    const isRun = (file: string) =>
      parts.some((part) => part.files.test(file) && (part.titles?.test(title) ?? true));
    expect(files.filter((file) => !isRun(file))).toEqual([]);
  },
);

test('every part has a file', () => {
  expect(parts.filter((part) => !files.some((file) => part.files.test(file)))).toEqual([]);
});
