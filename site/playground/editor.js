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

export function inputEditor(parent, onChange) {
  const view = new EditorView({
    parent,
    extensions: [
      common('Input'),
      lineNumbers(),
      lintGutter(),
      yaml(),
      EditorView.updateListener.of(({ docChanged }) => docChanged && onChange()),
    ],
  });
  const findRange = ({ line, column }) => {
    const { from, to } = view.state.doc.line(Math.min(line, view.state.doc.lines));
    return { from: Math.min(from + column - 1, to), to };
  };
  return {
    text: () => view.state.doc.toString(),
    replace: (insert) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } }),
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

const LANGUAGES = {
  yaml: yaml(),
  ts: javascript({ typescript: true }),
  txt: EditorView.lineWrapping,
};

export function outputViewer(parent) {
  const view = new EditorView({ parent });
  return {
    show(file = '.txt', doc = '') {
      const extensions = [
        common('Output'),
        EditorState.readOnly.of(true),
        LANGUAGES[file.split('.').at(-1)],
      ];
      view.setState(EditorState.create({ doc, extensions }));
    },
  };
}
