import { javascript } from '@codemirror/lang-javascript';
import { yaml } from '@codemirror/lang-yaml';
import { syntaxHighlighting } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { minimalSetup } from 'codemirror';

const common = (label) => [
  minimalSetup,
  syntaxHighlighting(classHighlighter),
  EditorView.contentAttributes.of({ 'aria-label': label }),
];

/** A text with its own selection and undo history. */
export function createInput(doc) {
  const extensions = [common('Input'), lineNumbers(), lintGutter(), yaml()];
  return EditorState.create({ doc, extensions });
}

/** Whether a change leaves nothing of the text, as pasting over all of it does. */
function replacesAll({ changes, startState }) {
  let kept = '';
  changes.iterGaps((from, _, length) => {
    kept += startState.sliceDoc(from, from + length);
  });
  return kept.trim() === '';
}

/** @param onChange is called with the new state, and whether all of the text was replaced */
export function inputEditor(parent, onChange) {
  const view = new EditorView({
    parent,
    dispatchTransactions(transactions) {
      view.update(transactions);
      const edits = transactions.filter(({ docChanged }) => docChanged);
      if (edits.length > 0) onChange(view.state, edits.some(replacesAll));
    },
  });
  const findRange = ({ line, column }) => {
    const { from, to } = view.state.doc.line(Math.min(line, view.state.doc.lines));
    return { from: Math.min(from + column - 1, to), to };
  };
  return {
    show: (state) => view.setState(state),
    destroy: () => view.destroy(),
    mark(problems) {
      const marks = problems
        .filter(({ line }) => line !== undefined)
        .map((it) => ({ ...findRange(it), severity: it.severity, message: it.text }));
      view.dispatch(setDiagnostics(view.state, marks));
    },
    goTo(problem) {
      view.dispatch({ selection: { anchor: findRange(problem).from }, scrollIntoView: true });
      view.focus();
    },
  };
}

const LANGUAGES = { yaml: yaml(), ts: javascript({ typescript: true }) };

export function outputViewer(parent) {
  const view = new EditorView({ parent });
  return {
    destroy: () => view.destroy(),
    show(file = '.yaml', doc = '') {
      const extensions = [
        common('Output'),
        lineNumbers(),
        EditorState.readOnly.of(true),
        LANGUAGES[file.split('.').at(-1)] ?? [],
      ];
      view.setState(EditorState.create({ doc, extensions }));
    },
  };
}
