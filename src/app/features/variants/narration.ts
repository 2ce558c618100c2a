/** Narrates a change of variant by its name, in place of the last of its settings. */
import type { Narration } from '../../../protocol/messages';
import { currentVariant } from '../../state/lesson/variant';
import { variantSwitchedTo } from '../../state/lesson/variant-inputs';
import type { LabState } from '../../state/run/store';

/** The run's narration. Null while the user has only switched variants and nothing fails, so the variant is introduced. */
export function runNarration(state: LabState): Narration | null {
  const { narration, clips, position } = state;
  const past = clips.map(({ input }) => input).filter(({ atUs }) => atUs <= position.us + 1);
  const subject = past.find(({ id }) => id === narration?.aboutInput);
  const variant = subject && variantSwitchedTo(state, subject);
  if (!narration || !variant || variant !== currentVariant(state)) return narration;
  if (narration.tone !== 'bad' && past.every((input) => variantSwitchedTo(state, input))) return null;
  const end = narration.parts.findIndex(({ text }) => /\.( |$)/.test(text));
  const [last, ...rest] = narration.parts.slice(end);
  const switched = `Switched to “${variant.title}”.`;
  const text = last?.text.replace(/^.*?\.(?= |$)/, switched) ?? '';
  const brief = narration.brief && { ...narration.brief, action: { parts: [{ text: switched }] } };
  return { ...narration, parts: [{ text }, ...rest], brief };
}
