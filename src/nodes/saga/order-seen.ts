/** The order that the cards follow. */
import { diskOf, stateOf, type SeenNode } from '../../kernel/index';
import type { Holding } from '../../patterns/saga/index';
import type { Period, Watched } from '../display/details/contract';
import { heldUs } from '../display/details/sent';
import { choreographedOrders, participantOf, priceOf, type OrderProgress } from './choreographed-orders';
import { SAGA_ORCHESTRATOR, SAGA_PARTICIPANT } from './kinds';
import { createState, orderIn } from './saga-orchestrator/state';
import { orderName } from './wording';

export interface SeenOrder {
  saga: OrderProgress;
  price: string;
  /** A step was rejected or timed out, and nobody undoes the earlier ones. */
  isAbandoned: boolean;
}

/** In real seconds: an order is followed for so long, and one that is not completed for so long. */
const HELD_SEC = { calm: 2, troubled: 10 };
const NEWEST = 200;

/** What a participant really has of the order. After a timeout, the orchestrator does not know that. */
export function holdingAt(
  participant: SeenNode | undefined,
  { saga }: SeenOrder,
): Holding['state'] | undefined {
  return participant && diskOf(participant, SAGA_PARTICIPANT)?.books.holdings.get(saga.id)?.state;
}

export function orchestratedOrder(seen: Watched): SeenOrder | undefined {
  const node = seen.world.nodes.find(({ kind }) => kind === SAGA_ORCHESTRATOR);
  if (!node) return undefined;
  const { sagas, ended } =
    stateOf(node, SAGA_ORCHESTRATOR) ?? createState(diskOf(node, SAGA_ORCHESTRATOR)?.log ?? null);
  const all = [
    ...ended.items.slice(Math.max(0, ended.length - NEWEST), ended.length),
    ...sagas.values(),
  ].sort((a, b) => a.id - b.id);
  const saga = chooseOrder(all, seen);
  if (!saga) return undefined;
  const isAbandoned = saga.mode === 'compensating' && node.params.compensates === false;
  return { saga, price: `€${orderIn(saga).price}`, isAbandoned };
}

function chooseOrder<T extends OrderProgress>(all: readonly T[], seen: Watched): T | undefined {
  const { nowUs, secondUs, followed, operation, isFreePlay } = seen;
  const stepUs = heldUs(seen, HELD_SEC.calm);
  // It moves in steps. Otherwise a lasting fault would show another order at each snapshot.
  const oldestUs = Math.ceil(nowUs / stepUs) * stepUs - HELD_SEC.troubled * secondUs;
  const late = all.filter(
    ({ beganAtUs, endedAtUs }) =>
      beganAtUs > oldestUs && !(isFreePlay && endedAtUs >= 0 && endedAtUs < nowUs - 2 * stepUs),
  );
  // An order in progress may still fail and be shown, so the cards do not move past it.
  const reachedUs = late.find(({ mode }) => mode === 'forward')?.beganAtUs ?? nowUs;
  const fromUs = Math.floor(reachedUs / stepUs) * stepUs;
  // A newer order can overtake it, and be rejected first.
  const awaited = late.find(({ mode, beganAtUs }) => mode === 'forward' && beganAtUs > nowUs - stepUs);
  return (
    all.find(({ id }) => id === followed || orderName(id) === operation) ??
    // An order whose last step is stuck may be complete for its buyer, so it shows the trouble least.
    late.find(({ steps }) => steps.slice(0, -1).includes('stuck')) ??
    late.find(({ id, steps }) => steps.includes('refused') && id <= (awaited?.id ?? id)) ??
    late.find(({ steps }) => steps.includes('unknown')) ??
    late.find(({ steps }) => steps.includes('stuck')) ??
    all.find(
      ({ beganAtUs, endedAtUs }) => beganAtUs >= fromUs && (endedAtUs < 0 || endedAtUs > nowUs - stepUs),
    ) ??
    all.at(-1)
  );
}

/** Whether clients send their orders to a participant, and none to an orchestrator. Without any, the last order decides. */
export function isChoreographed({ world: { nodes } }: Watched): boolean {
  const hasClients = (kind: string): boolean =>
    nodes.some(
      ({ params }) =>
        Number(params.ratePerSec) > 0 && nodes.some((to) => to.id === params.to && to.kind === kind),
    );
  if (hasClients(SAGA_ORCHESTRATOR)) return false;
  const orders = participantOf(nodes, 'orders');
  const books = orders && diskOf(orders, SAGA_PARTICIPANT)?.books;
  return hasClients(SAGA_PARTICIPANT) || books?.holdings.get(books.changed)?.choreographed === true;
}

export function orderSeen(seen: Watched): SeenOrder | undefined {
  if (!isChoreographed(seen)) return orchestratedOrder(seen);
  const { nodes } = seen.world;
  const saga = chooseOrder(choreographedOrders(nodes, NEWEST), seen);
  if (!saga) return undefined;
  const isAbandoned = saga.mode === 'compensating' && !saga.steps.includes('undoing');
  return { saga, price: `€${priceOf(nodes, saga.id)}`, isAbandoned };
}

export function periodOf(order: SeenOrder | undefined): Period | undefined {
  if (!order) return undefined;
  const { beganAtUs, endedAtUs } = order.saga;
  return { fromUs: beganAtUs, ...(endedAtUs >= 0 && { untilUs: endedAtUs }) };
}
