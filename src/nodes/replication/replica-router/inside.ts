/** The inside of a router: the phone of one user who has saved something, and what the primary has of it. */
import type { Entry } from '../../../patterns/replication/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { valueWords, type Screen, type ScreenItem } from '../../serving/insides/screen';
import { lasting } from '../../serving/phrases';
import { copiesOf, entriesOf, numberOf, type Copies } from '../copies-seen';
import { anyWrite, SEARCHED, writeAtRisk, type Saved } from '../saved-write';

type Router = Watched<{ replicas: string }>;

function outcomeOf(seen: Router, copies: Copies, saved: Saved): Pick<Screen, 'items' | 'verdict'> {
  const { entry, copy, toldUs, tookUs } = saved;
  const words = (one: Entry): string => valueWords(seen.names, numberOf(copies, copy, one));
  const told = { form: 'value', text: words(entry), state: 'good' } as const;
  const first = { ...told, small: `At ${lasting(toldUs)} you wrote`, end: `Saved in ${lasting(tookUs)}` };
  const small = `Then ${copies.primary.id} took over with`;
  if (entry.index > copy.kept) {
    const old = entriesOf(copy, copy.kept - SEARCHED, copy.kept).findLast(({ key }) => key === entry.key);
    const shown: ScreenItem = old
      ? { form: 'value', small, text: words(old), end: 'the old one', state: 'harm' }
      : { form: 'value', small, text: 'no such change', state: 'harm' };
    return { items: [first, shown], verdict: { text: 'Your change is gone.', stress: 'hurts' } };
  }
  if (copy !== copies.primary) {
    const items = [first, { ...told, small, end: 'your change' }];
    return { items, verdict: { text: 'Your change is safe.', stress: 'calm' } };
  }
  const { length } = copies.all.filter(({ kept }) => kept >= entry.index);
  const text = length > 1 ? `It is on ${length} databases.` : `It is only on ${copy.id}.`;
  return { items: [first], verdict: { text, stress: length > 1 ? 'calm' : 'warns' } };
}

function screen(seen: Router): Screen {
  const copies = copiesOf(seen.world, seen.params.replicas);
  const saved = copies && (writeAtRisk(seen, copies) ?? anyWrite(seen, copies));
  const title = seen.names.words?.title ?? 'Your data';
  const outcome = saved ? outcomeOf(seen, copies, saved) : { items: [] };
  return {
    is: 'screen',
    title,
    of: '',
    who: saved ? `one user, through ${saved.router}` : 'one user',
    ...outcome,
  };
}

export const inside = defineInside({ kind: 'replica-router', lasting: { screen } });
