import { refusal, refusalForm } from '../../../../support';
import { inFormat } from '../../../../support/formats';

const userLabels = inFormat('labels');
const userAnnotations = inFormat('annotations');

describe('userLabels', () => {
  it.each([
    ['team', 'shop'],
    ['example.com/team', 'a.b-c_d'],
    ['a', ''],
    ['x'.repeat(63), 'y'.repeat(63)],
  ])('takes %p: %p', (key, value) => {
    expect(userLabels('labels', { [key]: value })).toEqual({ [key]: value });
  });

  it.each([
    '',
    '/',
    'a/b/c',
    'Example.com/a',
    '-a',
    'a-',
    'a b',
    'x'.repeat(64),
    `${'x'.repeat(254)}/a`,
  ])('fails for the key %p', (key) => {
    const message = refusal(() => userLabels('labels', { [key]: 'x' }));
    expect(message).toMatch(refusalForm);
    const shown = key.length > 101 ? `${key.slice(0, 100)}...` : key;
    expect(message).toContain(`labels['${shown}']: not a valid label or annotation key`);
  });

  it.each(['a b', '-a', 'a-', 'ä', 'x'.repeat(64), 'a\n'])('fails for the value %p', (value) => {
    expect(refusal(() => userLabels('labels', { team: value }))).toMatch(
      /^labels\['team'\]: not a valid label value/,
    );
  });
});

describe('userAnnotations', () => {
  it('takes any value', () => {
    const annotations = { 'example.com/note': 'Any text,\nof any length' };
    expect(userAnnotations('annotations', annotations)).toEqual(annotations);
  });

  it('fails for a key that the release sets', () => {
    expect(
      refusal(() => userAnnotations('annotations', { 'cdk8s-redis-ha/descriptor': '' })),
    ).toMatch(/allowed: any key except .*descriptor/);
  });
});
