/** A CodeMirror extension that highlights lines and shows a message below each. Marks move with their text. */
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';

interface Mark {
  line: number;
  says: string;
}

class MessageWidget extends WidgetType {
  private readonly says: string;

  constructor(says: string) {
    super();
    this.says = says;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('div'), { className: 'code-said', textContent: this.says });
  }
}

const setMarks = StateEffect.define<DecorationSet>();

export const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, startState }) {
    for (const effect of effects) if (effect.is(setMarks)) return effect.value;
    // A mark is removed when its line is edited.
    const filter = (at: number): boolean => {
      const { from, to } = startState.doc.lineAt(at);
      return changes.touchesRange(from, to) === false;
    };
    return marks.update({ filter }).map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** The effects that show these marks and scroll the first into view. */
export function markEffects(doc: Text, marks: readonly Mark[]): StateEffect<unknown>[] {
  const ranges = marks
    .filter(({ line }) => Number.isInteger(line) && line >= 1 && line <= doc.lines)
    .flatMap(({ line, says }) => [
      Decoration.line({ class: 'code-marked' }).range(doc.line(line).from),
      Decoration.widget({ widget: new MessageWidget(says), block: true, side: 1 }).range(doc.line(line).to),
    ]);
  const scroll = ranges.slice(0, 1).map(({ from }) => EditorView.scrollIntoView(from, { y: 'center' }));
  return [setMarks.of(Decoration.set(ranges, true)), ...scroll];
}
