/** No node knows the state of a choreographed order. The diagram derives it from the disks of all participants. */
import { diskOf, type SeenNode } from '../../kernel/index';
import {
  ORDER_SAGA,
  type Holding,
  type Saga,
  type SagaStateName,
  type StepState,
} from '../../patterns/saga/index';
import { SAGA_PARTICIPANT } from './kinds';
import type { Outbound, ParticipantState } from './saga-participant/state';

type Disk = Readonly<ParticipantState['durable']>;

export type OrderProgress = Readonly<Pick<Saga, 'id' | 'mode' | 'steps' | 'beganAtUs' | 'endedAtUs'>>;

export function participantOf(nodes: readonly SeenNode[], role: string): SeenNode | undefined {
  return nodes.find(({ kind, params }) => kind === SAGA_PARTICIPANT && params.role === role);
}

/** For each step, the disk of its participant. */
function disksOf(nodes: readonly SeenNode[]): (Disk | undefined)[] {
  return ORDER_SAGA.map(({ at }) => {
    const node = participantOf(nodes, at);
    return (node && diskOf(node, SAGA_PARTICIPANT)) ?? undefined;
  });
}

function stepStateOf(disks: readonly (Disk | undefined)[], saga: number, step: number): StepState {
  const held = disks[step]?.books.holdings.get(saga)?.state;
  const settles = ORDER_SAGA[step].does === 'settle';
  if (!settles && held === 'refused') return 'refused';
  if (!settles && held === 'back') return 'undone';
  const isDone = held === 'taken' || (!settles && held === 'held');
  const sender = disks[isDone ? step + 1 : step - 1];
  const isAwaited = ({ news }: Outbound): boolean =>
    news.saga === saga && news.step === step && news.undo === isDone;
  if (sender?.parked.some(isAwaited)) return 'stuck';
  if ([...(sender?.outbox.values() ?? [])].some(isAwaited)) return isDone ? 'undoing' : 'running';
  return isDone ? 'done' : 'waiting';
}

function modeOf({ state }: Holding, steps: readonly StepState[]): SagaStateName {
  if (state !== 'held') return state === 'taken' ? 'done' : 'compensated';
  if (steps.includes('stuck')) return 'needsPerson';
  return steps.includes('refused') ? 'compensating' : 'forward';
}

/** The newest `limit` choreographed orders, oldest first. */
export function choreographedOrders(nodes: readonly SeenNode[], limit: number): OrderProgress[] {
  const disks = disksOf(nodes);
  const opened = [...(disks[0]?.books.holdings.values() ?? [])].filter(({ choreographed }) => choreographed);
  return opened.slice(-limit).map((holding) => {
    const { saga: id, state, reservedAtUs, settledAtUs, undoneAtUs } = holding;
    const steps = ORDER_SAGA.map((_, step) => stepStateOf(disks, id, step));
    const endedAtUs = state === 'held' ? -1 : Math.max(reservedAtUs, settledAtUs, undoneAtUs);
    return { id, mode: modeOf(holding, steps), steps, beganAtUs: reservedAtUs, endedAtUs };
  });
}

/** Until payments has the order, only the event to it has the price. An order that was never opened costs nothing. */
export function priceOf(nodes: readonly SeenNode[], saga: number): number {
  const [orders, payments] = disksOf(nodes);
  const events = orders ? [...orders.outbox.values(), ...orders.parked] : [];
  return (
    payments?.books.holdings.get(saga)?.amount ??
    events.find(({ news }) => news.saga === saga)?.order.price ??
    0
  );
}
