/** Marks the first syntax error while the user types. A bar at the editor's lower edge has its sentence and its fix. */
import { forEachDiagnostic, linter, nextDiagnostic, type Diagnostic } from '@codemirror/lint';
import { language } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import { keymap, showPanel, type EditorView, type Panel } from '@codemirror/view';
import type { SyntaxMark } from '../../../exercises/runs/editor-help';
import { useExercise } from '../../state/exercise';
import { isTyping, isUnfinished } from './editor-typing';
import { askGuest } from './editor-worker';

const DELAY_MS = 400;

function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  properties: Partial<HTMLElementTagNameMap[K]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[K] {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

function sentence(says: string): HTMLElement {
  return element('span', {}, ...says.split('`').map((text, i) => (i % 2 ? element('code', {}, text) : text)));
}

function diagnosticOf({ says, from, to, fix }: SyntaxMark, { doc }: EditorState): Diagnostic {
  const apply = (view: EditorView): void => {
    // After an edit the offset is stale, and a new diagnostic is on its way.
    if (view.state.doc === doc) view.dispatch({ changes: fix, userEvent: 'fix' });
    view.focus();
  };
  return {
    from,
    to,
    severity: 'error',
    message: says,
    renderMessage: () => sentence(says),
    actions: fix && [{ name: `Add ${fix.insert.trim()}`, apply }],
  };
}

async function lint(view: EditorView): Promise<Diagnostic[]> {
  const { state } = view;
  const mark = await askGuest('syntax', useExercise.getState().program.language, state.doc.toString());
  if (!mark || view.state.doc !== state.doc) return [];
  // More typing does not bring a missing word.
  return mark.fix || !isUnfinished(view.state, mark) ? [diagnosticOf(mark, state)] : [];
}

function shown(state: EditorState): { diagnostic: Diagnostic; from: number } | undefined {
  let found: ReturnType<typeof shown>;
  forEachDiagnostic(state, (diagnostic, from) => (found ??= { diagnostic, from }));
  return found;
}

function applyFix(view: EditorView): boolean {
  const { diagnostic } = shown(view.state) ?? {};
  const action = diagnostic?.actions?.[0];
  if (diagnostic) action?.apply(view, diagnostic.from, diagnostic.to);
  return action !== undefined;
}

function goToError(view: EditorView): void {
  const found = shown(view.state);
  if (found) view.dispatch({ selection: { anchor: found.from }, scrollIntoView: true });
  view.focus();
}

function errorBar(view: EditorView): Panel {
  const dom = element('div', { className: 'code-problem', ariaLive: 'polite' });
  let drawn = '';
  const draw = ({ state }: { state: EditorState }): void => {
    const found = shown(state);
    const line = found && `Line ${state.doc.lineAt(found.from).number}`;
    const text = found ? `${line} ${found.diagnostic.message}` : '';
    if (text === drawn) return;
    drawn = text;
    dom.replaceChildren();
    if (!found) return;
    const { message, actions = [] } = found.diagnostic;
    // F8 does the same, so Tab passes this button by.
    const place = element('button', {
      tabIndex: -1,
      title: 'Go there (F8)',
      onclick: goToError.bind(null, view),
    });
    place.append(element('b', {}, `${line} `), sentence(message));
    const fixes = actions.map(({ name }) =>
      element('button', { className: 'cm-button', title: 'Ctrl + .', onclick: () => applyFix(view) }, name),
    );
    dom.append(place, ...fixes);
  };
  draw(view);
  return { dom, update: draw };
}

export const syntaxErrors: Extension = [
  isTyping,
  linter(lint, {
    delay: DELAY_MS,
    needsRefresh: ({ startState, state }) =>
      (startState.field(isTyping) && !state.field(isTyping) && !shown(state)) ||
      startState.facet(language) !== state.facet(language),
  }),
  showPanel.of(errorBar),
  keymap.of([
    { key: 'F8', run: nextDiagnostic },
    { key: 'Mod-.', run: applyFix },
  ]),
];
