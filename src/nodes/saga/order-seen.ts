/** The order that the cards follow, as its orchestrator knows it. */
import { diskOf, stateOf, type SeenNode } from '../../kernel/index';
import type { Holding, Saga } from '../../patterns/saga/index';
import type { Watched } from '../serving/details/contract';
import { SAGA_ORCHESTRATOR, SAGA_PARTICIPANT } from './kinds';
import { createState, orderIn } from './saga-orchestrator/state';

export interface SeenOrder {
  saga: Readonly<Saga>;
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

export function orderSeen({ world, nowUs, secondUs, asked }: Watched): SeenOrder | undefined {
  const node = world.nodes.find(({ kind }) => kind === SAGA_ORCHESTRATOR);
  if (!node) return undefined;
  const { sagas, ended } =
    stateOf(node, SAGA_ORCHESTRATOR) ?? createState(diskOf(node, SAGA_ORCHESTRATOR)?.log ?? null);
  const all = [
    ...ended.items.slice(Math.max(0, ended.length - NEWEST), ended.length),
    ...sagas.values(),
  ].sort((a, b) => a.id - b.id);
  const late = all.filter(({ beganAtUs }) => beganAtUs > nowUs - HELD_SEC.troubled * secondUs);
  const stepUs = HELD_SEC.calm * secondUs;
  const saga =
    all.find(({ id }) => id === asked) ??
    // An order whose last step is stuck may be complete for its buyer, so it shows the trouble least.
    late.find(({ steps }) => steps.slice(0, -1).includes('stuck')) ??
    late.find(({ steps }) => steps.includes('refused')) ??
    late.find(({ steps }) => steps.includes('unknown')) ??
    late.find(({ steps }) => steps.includes('stuck')) ??
    all.find(({ beganAtUs }) => beganAtUs >= Math.floor(nowUs / stepUs) * stepUs) ??
    all.at(-1);
  if (!saga) return undefined;
  const isAbandoned = saga.mode === 'compensating' && node.params.compensates === false;
  return { saga, price: `€${orderIn(saga).price}`, isAbandoned };
}
