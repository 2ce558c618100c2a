/** A CodeMirror extension that wraps long lines with a hanging indent. */
import { Decoration, EditorView } from '@codemirror/view';
import { countColumn, type Extension } from '@codemirror/state';

const HANGING_INDENT = 4;
const MAX_INDENT = 16;

const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc, tabSize }) =>
  Decoration.set(
    Array.from({ length: doc.lines }, (_, index) => {
      const { from, text } = doc.line(index + 1);
      const indent = countColumn(text, tabSize, text.length - text.trimStart().length);
      const style = `--hang: ${Math.min(MAX_INDENT, indent + HANGING_INDENT)}ch`;
      return Decoration.line({ attributes: { style } }).range(from);
    }),
  ),
);

export const lineWrapping: Extension = [EditorView.lineWrapping, hangingIndent];
