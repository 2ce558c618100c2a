/** Narrates a change of variant by its name, in place of the last of its settings. */
import type { Clip, Narration } from '../../../protocol/messages';
import type { Variant } from '../../../scenario/variants';
import { currentVariant } from '../../state/lesson/variant';
import type { LabState } from '../../state/run/store';

/** The variant to which an input has switched, together with those at the same time. */
function variantSwitchedTo(state: LabState, { action, atUs }: Clip['input']): Variant | undefined {
  if (action !== 'set') return undefined;
  // A setting counts from one microsecond before its input.
  const [before, after] = [atUs - 2, atUs].map((us) =>
    currentVariant({ ...state, position: { ...state.position, us } }),
  );
  return before === after ? undefined : after;
}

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
  const text = last?.text.replace(/^.*?\.(?= |$)/, `Switched to “${variant.title}”.`) ?? '';
  return { ...narration, parts: [{ text }, ...rest] };
}
