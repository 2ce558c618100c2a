/** The inside of members: the phone of one who has moved money, and looks at the balance. */
import { movementCents } from '../../../patterns/event-sourcing/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Wire } from '../../serving/insides/instruments';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { lasting, euros } from '../../serving/phrases';
import { followedChange, amountOf, type OwnChange } from '../own-change';

function readOf({ answer, isMissing, askedUs }: OwnChange, nowUs: number): [ScreenItem, Screen['verdict']] {
  const item = { form: 'value', small: 'Your balance shows' } as const;
  if (!answer)
    return [
      { ...item, text: 'Loading…', end: `for ${lasting(nowUs - askedUs)} now`, state: 'harm' },
      { text: 'You wait, and see nothing.', stress: 'hurts' },
    ];
  const text = euros(Number(answer.value));
  return isMissing
    ? [
        { ...item, text, end: 'an old balance', state: 'harm' },
        { text: 'Your change is missing.', stress: 'hurts' },
      ]
    : [
        { ...item, text },
        { text: 'You see your change.', stress: 'calm' },
      ];
}

function screen(seen: Watched): Screen {
  const empty = { is: 'screen', title: 'Your account', of: '', who: 'one user' } as const;
  const own = followedChange(seen);
  if (own?.user !== seen.node.id) return { ...empty, items: [] };
  const change: ScreenItem = {
    form: 'value',
    small: movementCents(own.event) > 0 ? 'You paid in' : 'You took out',
    text: amountOf(own.event),
    end: `saved: now ${euros(own.saved.balanceCents)}`,
    state: 'good',
  };
  const [read, verdict] = readOf(own, seen.nowUs);
  return { ...empty, items: [change, read], verdict };
}

function wires(_: readonly Wire[], seen: Watched<{ to: string }>): Wire[] {
  const own = followedChange(seen);
  if (own?.user !== seen.node.id) return [];
  const { user, model, event, answer, isMissing } = own;
  const id = event.position;
  const write: Wire = {
    from: user,
    to: seen.params.to,
    pieces: [{ id, text: `write ${amountOf(event)}`, look: 'asks' }],
  };
  if (!answer) return [write, { from: user, to: model, pieces: [{ id, text: 'read', look: 'asks' }] }];
  const text = `read ${euros(Number(answer.value))}`;
  return [write, { from: model, to: user, pieces: [{ id, text, look: isMissing ? 'wrong' : 'answers' }] }];
}

export const inside = defineInside<unknown, { to: string }>({
  kind: 'member-client',
  lasting: { screen },
  wires,
});
