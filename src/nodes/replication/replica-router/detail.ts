/** The detail view of a router: the phone of one user who has saved something, and what the primary has of it. */
import type { Entry } from '../../../patterns/replication/index';
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { valueWords, type Screen, type ScreenItem } from '../../serving/details/screen';
import { lasting } from '../../serving/phrases';
import { copiesOf, entriesOf, numberOf, type Copies } from '../copies-seen';
import { followedWrite, SEARCHED, type Saved } from '../saved-write';

type Router = Watched<{ replicas: string }>;

function outcomeOf(seen: Router, copies: Copies, saved: Saved): Pick<Screen, 'items' | 'verdict'> {
  const { entry, copy, askedUs, toldUs, waitedUs } = saved;
  const tookUs = toldUs - askedUs;
  const words = (one: Entry): string => valueWords(seen.names, numberOf(copies, copy, one));
  const told = { form: 'value', text: words(entry), state: 'good' } as const;
  const first = { ...told, small: `At ${lasting(askedUs)} you wrote`, end: `Saved in ${lasting(tookUs)}` };
  const small = `Then ${copies.primary.id} took over with`;
  if (entry.index > copy.kept) {
    const old = entriesOf(copy, copy.kept - SEARCHED, copy.kept).findLast(({ key }) => key === entry.key);
    const shown: ScreenItem = old
      ? { form: 'value', small, text: words(old), end: 'the old value', state: 'harm' }
      : { form: 'value', small, text: 'no such change', state: 'harm' };
    return { items: [first, shown], verdict: { text: 'Your change is gone.', stress: 'hurts' } };
  }
  if (copy !== copies.primary) {
    const items = [first, { ...told, small, end: 'your change' }];
    return { items, verdict: { text: 'Your change is safe.', stress: 'calm' } };
  }
  if (waitedUs > 0) {
    const time: ScreenItem = {
      form: 'value',
      small: 'Saving took',
      text: lasting(tookUs),
      waited: waitedUs / tookUs,
      end: `${lasting(waitedUs)} of it for the replica`,
      state: 'waits',
    };
    return {
      items: [{ ...first, end: 'Saved' }, time],
      verdict: { text: 'Safe, but slower.', stress: 'warns' },
    };
  }
  const { length } = copies.all.filter(({ kept }) => kept >= entry.index);
  const text = length > 1 ? `It is on ${length} databases.` : `It is only on ${copy.id}.`;
  return { items: [first], verdict: { text, stress: length > 1 ? 'calm' : 'warns' } };
}

function caseOf(seen: Router): { copies: Copies; saved: Saved; number: number } | undefined {
  const copies = copiesOf(seen.world, seen.params.replicas);
  const saved = copies && followedWrite(seen, copies);
  return saved ? { copies, saved, number: numberOf(copies, saved.copy, saved.entry) } : undefined;
}

function screen(seen: Router): Screen {
  const one = caseOf(seen);
  const outcome = one ? outcomeOf(seen, one.copies, one.saved) : { items: [] };
  return { is: 'screen', title: seen.names.words?.title ?? 'Your data', of: '', who: 'one user', ...outcome };
}

/** The way of the write from its primary to the next copy. */
function copyingOf({ all, primary }: Copies, { copy, entry, waitedUs }: Saved, number: number): Arrow[] {
  const other = copy === primary ? all.find((one) => one !== copy && one.kept >= entry.index) : primary;
  if (!other) return [];
  const sent = { from: copy.id, to: other.id, text: `replicate ${number}`, across: 0.3 };
  if (entry.index > copy.kept)
    return [
      { ...sent, text: `${number} was never replicated|not sent`, look: 'wrong', fate: 'lost', across: 0.5 },
    ];
  const confirmed: Arrow = { from: other.id, to: copy.id, text: `ack ${number}`, look: 'answers' };
  return waitedUs > 0
    ? [
        { ...sent, look: 'asks' },
        { ...confirmed, look: 'repeat', across: 0.5, note: `after ${lasting(waitedUs)}` },
      ]
    : [{ ...sent, look: 'asks', note: 'after “saved”' }];
}

function arrows(seen: Router): Arrow[] {
  const one = caseOf(seen);
  if (!one) return [];
  const { copies, saved, number } = one;
  const [user, primary] = [seen.node.id, saved.copy.id];
  const note = saved.waitedUs > 0 ? 'after the ack|later' : 'before any ack|at once';
  const look = saved.entry.index > saved.copy.kept ? 'wrong' : 'answers';
  return [
    { from: user, to: primary, text: `${valueWords(seen.names, number)}|${number}`, look: 'asks' },
    { from: primary, to: user, text: 'saved', look, note },
    ...copyingOf(copies, saved, number),
  ];
}

function follows(seen: Router): string | undefined {
  const one = caseOf(seen);
  return one && valueWords(seen.names, one.number);
}

export const detail = defineDetail({ kind: 'replica-router', lasting: { screen }, follows, arrows });
