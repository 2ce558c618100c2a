/** Says what a step by event did. Pure. */
import type { TraceRow } from '../../protocol/messages';

type Row = Pick<TraceRow, 'kind' | 'text'>;

/** Kinds of effects, the most important one first. */
const EFFECTS: readonly Row['kind'][] = ['invariant', 'mode', 'node', 'drop', 'log', 'send'];

/**
 * An event and its most important effect. The log has the others.
 * @param rows the rows of one event, newest first
 */
export function stepWords(rows: readonly Row[]): string {
  const [event, ...effects] = rows.toReversed();
  if (!event) return 'The log has no entry for this event.';
  const [effect] = EFFECTS.flatMap((kind) => effects.filter((row) => row.kind === kind));
  if (!effect) return sentence(event.text);
  const more = effect.kind === 'send' ? effects.filter(({ kind }) => kind === 'send').length - 1 : 0;
  const others = more > 0 ? `, and ${String(more)} more ${more === 1 ? 'message' : 'messages'}` : '';
  return `${sentence(event.text)} ${sentence(effect.text + others)}`;
}

/** A row of the log as a sentence. Names of nodes keep their small letter. */
export function sentence(text: string): string {
  return text
    .replace(/^(\S+): (.+) timer$/, 'The $2 timer of $1 fires')
    .replace(/^(the |you:)/, (word) => word.charAt(0).toUpperCase() + word.slice(1))
    .replace(/\.?$/, '.');
}
