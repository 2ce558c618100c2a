/** The inside of members: the phone of one who has moved money, and looks at the balance. */
import { movementCents } from '../../../patterns/event-sourcing/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Wire } from '../../serving/insides/instruments';
import type { Screen } from '../../serving/insides/screen';
import { counted, lasting, euros } from '../../serving/phrases';
import { followedChange, amountOf } from '../own-change';

function screen(seen: Watched<{ users: number }>): Screen {
  const empty = {
    is: 'screen',
    title: 'Your account',
    who: `one of ${counted(seen.params.users, 'user')}`,
  } as const;
  const own = followedChange(seen);
  if (own?.user !== seen.node.id) return { ...empty, items: [] };
  const { saved, answer, event, isMissing, askedUs, toldUs } = own;
  const [small, text] = ['Your balance shows', euros(Number(answer.value))];
  return {
    ...empty,
    items: [
      {
        form: 'value',
        small: movementCents(event) > 0 ? 'You paid in' : 'You took out',
        text: amountOf(event),
        end: `Saved: now ${euros(saved.balanceCents)}`,
        state: 'good',
      },
      isMissing
        ? { form: 'value', small, text, end: 'an old balance', state: 'harm' }
        : { form: 'value', small, text, end: `after ${lasting(toldUs - askedUs)}` },
    ],
    verdict: isMissing
      ? { text: 'Your change is missing.', stress: 'hurts' }
      : { text: 'You see your change.', stress: 'calm' },
  };
}

function wires(_: readonly Wire[], seen: Watched<{ to: string }>): Wire[] {
  const own = followedChange(seen);
  if (own?.user !== seen.node.id) return [];
  const { user, model, event, answer, isMissing } = own;
  const [id, text] = [event.position, `read ${euros(Number(answer.value))}`];
  return [
    { from: user, to: seen.params.to, pieces: [{ id, text: `write ${amountOf(event)}`, look: 'asks' }] },
    { from: model, to: user, pieces: [{ id, text, look: isMissing ? 'wrong' : 'answers' }] },
  ];
}

export const inside = defineInside<unknown, { users: number; to: string }>({
  kind: 'member-client',
  lasting: { screen },
  wires,
});
