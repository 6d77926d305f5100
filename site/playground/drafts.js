// What the user has entered. It lives in this module, so it outlasts a visit to another page of the
// site. It is never stored, because values contain passwords.

import { reactive, ref, shallowReactive } from 'vue';
import { createInput } from './editor.js';

const EMPTY_FIELDS = {
  chart: '',
  version: '',
  isExampleChart: false,
  section: '',
  namespace: '',
  adopt: false,
  newNames: false,
};

/** Which draft is shown, and which output. */
export const kind = ref('values');
export const chosen = ref();

/** The controls above the values. */
export const fields = reactive({ ...EMPTY_FIELDS });
let initialFields = EMPTY_FIELDS;

/** Each kind of input has its own text, so that one is never read as the other. */
export const drafts = shallowReactive({});

/**
 * Replaces a draft.
 *
 * @param source `example`, the example's name; or `origin`, the import that wrote the text
 */
export function start(draftKind, text, source = {}) {
  const draft = { state: createInput(text), initialText: text, accepted: [], ...source };
  drafts[draftKind] = shallowReactive(draft);
}

export function startFields(chart, version) {
  initialFields = { ...EMPTY_FIELDS, chart, version, isExampleChart: true };
  Object.assign(fields, initialFields);
}

export const textOf = (draftKind) => drafts[draftKind].state.doc.toString();

export const isEdited = (draftKind) => textOf(draftKind) !== drafts[draftKind].initialText;

/** The import that wrote the release file, unless the user has pasted another file over it. */
export const originOfRelease = () =>
  drafts.release.isReplaced ? undefined : drafts.release.origin;

/** Whether replacing a draft would lose something that the user has entered. */
export function hasInput(draftKind) {
  const hasFields = Object.keys(fields).some((name) => fields[name] !== initialFields[name]);
  return isEdited(draftKind) || (draftKind === 'values' && hasFields);
}

// Never removed, because the drafts also exist while another page is shown.
globalThis.addEventListener?.('beforeunload', (event) => {
  if (Object.keys(drafts).some(hasInput)) event.preventDefault();
});
