import { fillTemplate, selectEntries } from '../../../../lib/core';
import { FILLED, MISTAKES, VALUES } from '../../../support/templates';

test.each(FILLED)('%s', (_, template, result) => {
  expect(fillTemplate(template, VALUES)).toBe(result);
});

test.each(MISTAKES)('%s is an error', (template) => {
  expect(() => fillTemplate(template, VALUES)).toThrow();
});

test('an entry is selected if all of its conditions hold', () => {
  const selected = [{}, { when: ['on', 'list'], unless: ['zero', 'none'] }];
  const others = [{ when: ['on', 'zero'] }, { unless: ['zero', 'on'] }];
  expect(selectEntries([...selected, ...others], VALUES)).toEqual(selected);
  expect(() => selectEntries([{ unless: ['m'] }], VALUES)).toThrow();
});
