/** The detail view of an orchestrator: the steps of one order. It lends the buyer's phone to its clients. */
import { ORDER_SAGA, type StepState } from '../../../patterns/saga/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Lent, type Watched } from '../../display/details/contract';
import { NO_NUMBER, type Log, type LogEntry, type LogList, type LogStep } from '../../display/details/log';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { SAGA_ORCHESTRATOR } from '../kinds';
import { holdingAt, orchestratedOrder, orderSeen, periodOf, type SeenOrder } from '../order-seen';
import { taskOf } from '../wording';

const LOOKS: Readonly<Record<StepState, Pick<LogEntry, 'state' | 'end'>>> = {
  waiting: { state: 'due' },
  running: { state: 'tentative' },
  done: { state: 'settled', end: 'done' },
  refused: { state: 'waits', end: 'rejected' },
  unknown: { state: 'waits', end: 'no reply' },
  undoing: { state: 'tentative', end: 'undoing' },
  undone: { state: 'good', end: 'undone' },
  stuck: { state: 'harm', end: 'gave up' },
};

const stepOf = (name: string): number => ORDER_SAGA.findIndex(({ id }) => id === name);

function endOf({ saga: { mode, steps } }: SeenOrder): LogStep | undefined {
  if (mode === 'needsPerson') return { text: 'Manual intervention|Manual fix', state: 'harm' };
  if (mode === 'compensating') return { text: 'Compensating', state: 'tentative' };
  if (!steps.includes('undone')) return undefined;
  return { text: 'Earlier steps are compensated|Compensated', state: 'good' };
}

/** What the service of this role really has of the order. */
function holdingOf(role: string, order: SeenOrder, { world }: Watched): ReturnType<typeof holdingAt> {
  return holdingAt(
    world.nodes.find(({ params }) => params.role === role),
    order,
  );
}

function isConfirmed(order: SeenOrder, seen: Watched): boolean {
  return order.saga.mode === 'done' || holdingOf('orders', order, seen) === 'taken';
}

/** The orchestrator has given up on a last step that its service has done all the same. */
function isDoneUnheard(at: number, order: SeenOrder, seen: Watched): boolean {
  const step = ORDER_SAGA[at];
  return (
    step.does === 'settle' && order.saga.steps[at] === 'stuck' && holdingOf(step.at, order, seen) === 'taken'
  );
}

function stepEntry(at: number, state: StepState): LogEntry {
  return { at, text: `${taskOf({ step: at, undo: false })}|${ORDER_SAGA[at].id}`, ...LOOKS[state] };
}

function steps(seen: Watched<Record<string, unknown>>): Log {
  const order = orchestratedOrder(seen);
  const states = order?.saga.steps ?? [];
  const entries = states.slice(0, states.indexOf('refused') + 1 || undefined).map((state, at): LogEntry => ({
    ...stepEntry(at, state),
    ...(order && isDoneUnheard(at, order, seen) && { state: 'waits', end: 'done, no reply' }),
  }));
  const list: LogList = {
    is: 'log',
    form: 'list',
    entries,
    shows: 'oldest',
    empty: 'no order yet',
    isSpread: true,
  };
  const idle = { ...list, entries: ORDER_SAGA.map((_, at) => stepEntry(at, 'waiting')) };
  if (seen.params.compensates !== false)
    return {
      ...list,
      below: order && endOf(order),
      idle: { ...idle, below: { text: 'Waits for an order|No order', state: 'due' } },
    };
  const off = { name: 'No compensation', says: 'no step is undone' };
  return { ...list, off, idle: { ...idle, off } };
}

function fateOf(order: SeenOrder, seen: Watched): [ScreenItem, Screen['verdict']] {
  const { saga, price, isAbandoned } = order;
  const money = { form: 'value', small: 'Your money', text: price, isLarge: true } as const;
  const held = holdingOf('payments', order, seen);
  const isStuck = isAbandoned || saga.mode === 'needsPerson';
  if (held === 'taken') {
    const paid = { ...money, end: 'paid' };
    if (isConfirmed(order, seen)) return [paid, { text: 'Bought.', stress: 'calm' }];
    return [paid, isStuck ? { text: 'Your order is stuck.', stress: 'hurts' } : undefined];
  }
  if (held === 'back')
    return [
      { ...money, end: 'given back', state: 'good' },
      { text: 'You have lost nothing.', stress: 'calm' },
    ];
  if (held !== 'held')
    return [
      { ...money, end: 'not held' },
      isStuck ? { text: 'Your order is stuck.', stress: 'hurts' } : undefined,
    ];
  if (!isStuck) return [{ ...money, end: 'held for now' }, undefined];
  const text = isAbandoned ? 'No goods, and no money.' : 'You must wait for support.';
  return [
    { ...money, end: 'is still held', state: 'harm' },
    { text, stress: 'hurts' },
  ];
}

function buyer(seen: Watched): Lent {
  const order = orderSeen(seen);
  const empty: Screen = { is: 'screen', title: 'Your order', of: '', who: 'one buyer', items: [] };
  if (!order) return { said: NO_NUMBER, widgets: [empty] };
  const { id, mode, steps: states } = order.saga;
  const isOff = states.includes('refused') || mode === 'compensating' || mode === 'compensated';
  const small = isOff ? 'no delivery' : isConfirmed(order, seen) ? 'confirmed' : 'pending';
  const [money, verdict] = fateOf(order, seen);
  const items = [{ form: 'row', text: `Order ${id}`, small } as const, money];
  return { said: NO_NUMBER, widgets: [{ ...empty, items, verdict }], period: periodOf(order) };
}

/** The steps up to a refusal in their order, and then their undos on the way back. */
function arrows(seen: Watched<Record<string, unknown>>): Arrow[] {
  const shown = orchestratedOrder(seen);
  if (!shown) return [];
  const states = shown.saga.steps;
  const refused = states.indexOf('refused');
  const isReverse = seen.params.undoOrder === 'reverse';
  return ORDER_SAGA.slice(0, stepOf('book') + 1).flatMap(({ id, at }, i): Arrow[] => {
    const state = states.at(i) ?? 'waiting';
    if (state === 'waiting') return [];
    const ends = { from: seen.node.id, to: String(seen.params[at]) };
    const held = holdingAt(seen.named(ends.to).at(0), shown);
    const isLost = state !== 'refused' && (held === undefined || held === 'never');
    const step: Arrow = { ...ends, text: id, look: 'asks', order: i + 1, ...(isLost && { fate: 'lost' }) };
    const order = isReverse && refused > i ? 2 * refused + 1 - i : undefined;
    const undo: Arrow = { ...ends, text: 'undo', look: 'repeat', order };
    // An arrow arrives when its service has acted, which is before the orchestrator hears of it.
    if (state === 'refused' || (state === 'running' && held === 'refused'))
      return [{ ...step, fate: 'turned-back', note: 'rejected' }];
    if (state === 'running') return [isLost ? { ...step, fate: 'on-its-way' } : step];
    if (state === 'unknown') return [{ ...step, note: 'no reply' }];
    if (state === 'undoing') return [step, held === 'back' ? undo : { ...undo, fate: 'on-its-way' }];
    if (state === 'stuck') return [step, { ...undo, look: 'wrong', fate: isLost ? 'lost' : 'turned-back' }];
    return state === 'undone' ? [step, undo] : [step];
  });
}

function follows(seen: Watched): string | undefined {
  const order = orchestratedOrder(seen);
  return order && `order ${order.saga.id} for ${order.price}`;
}

export const detail = defineDetail({
  kind: SAGA_ORCHESTRATOR,
  head: () => ({ said: NO_NUMBER }),
  lasting: { steps },
  lends: { buyer },
  arrows,
  follows,
  period: (seen) => periodOf(orchestratedOrder(seen)),
});
