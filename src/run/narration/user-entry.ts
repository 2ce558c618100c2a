/** Narrates what has become of the user's own write to a replicated log. */
import { describeFate, userEntriesOf } from '../../nodes/serving/user-entries';
import type { NarrationContext } from './context';
import type { Statement } from './narration';
import { claim, event, say } from '../shared/narration-parts';

/** The entry that was last committed or overwritten since the newest action, or else one that is still pending. */
export function describeUserEntry({ session, action }: NarrationContext): Statement[] {
  const { world } = session.sim;
  const entries = userEntriesOf(world).filter(
    ({ fate, sinceUs }) => fate === 'pending' || sinceUs >= (action.healedUs ?? action.input.atUs),
  );
  const entry = ['overwritten', 'committed', 'pending']
    .flatMap((fate) => entries.findLast((one) => one.fate === fate) ?? [])
    .at(0);
  if (!entry) return [];
  const parts = say`${describeFate(entry, world)}`;
  const brief = entry.fate === 'pending' ? claim(say`${entry.label} is not committed yet`) : event(parts);
  const tone = entry.fate === 'overwritten' ? 'warn' : 'calm';
  return [{ rule: 'reaction', tone, parts, brief: [brief], isEssential: true }];
}
