// Completes API.md. jsii-docgen leaves out the tags `@throws`, `@limit` and `@constraint`.

import type * as spec from '@jsii/spec';
import { allProps, types } from '../props/assembly';
import { describeConstraints } from '../props/limits';

/** A heading with the ID of a type or a member, and its text up to the next heading or rule. */
const SECTION = /^#+ .* id="([^"]+)"><\/a>\n(?:(?!#+ |---).*\n)*/gm;

const INTRODUCTION =
  'For all settings in compact tables, see the [settings reference](docs/reference/props.md).\n' +
  'For the limits that a running application can meet, see the\n' +
  '[sizing guide](docs/how-to/choose-sizes.md#clients).\n\n';

const note = (title: string, text?: string) => (text ? `*${title}* ${text}\n\n` : '');
const throwsNote = ({ docs }: spec.Documentable) => note('Throws', docs?.custom?.throws);

/** What to add to each section, by its ID. */
function collectNotes(): Map<string, string> {
  const notes = new Map([['api-reference', INTRODUCTION]]);
  for (const type of Object.values(types)) {
    if (type.kind === 'enum' || type.namespace !== undefined) continue;
    notes.set(type.fqn, throwsNote(type));
    for (const method of type.methods ?? [])
      notes.set(`${type.fqn}.${method.name}`, throwsNote(method));
    for (const prop of allProps(type))
      notes.set(
        `${type.fqn}.property.${prop.name}`,
        note('Allowed:', describeConstraints(prop)) + throwsNote(prop),
      );
  }
  return notes;
}

export function addTags(page: string): string {
  const notes = collectNotes();
  return page.replaceAll(SECTION, (section, id) => section + (notes.get(id) ?? ''));
}
