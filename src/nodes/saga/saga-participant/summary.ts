/** The display of a participant. */
import { counter, diskOf, gauge, histogram, stateOf, US_PER_S, withHarm } from '../../../kernel/index';
import type { ParamValues, Plain, Sampling, SeenNode } from '../../../kernel/index';
import type { NodeSummary, Picture } from '../../display/index';
import { ORDER_SAGA, worthOf, type Holding } from '../../../patterns/saga/index';
import { counted } from '../../wording/phrases';
import { busyMeter, queueSlots, stationMetrics, waitingCount } from '../../toolkit/station';
import { SAGA_ORCHESTRATOR, SAGA_PARTICIPANT } from '../kinds';
import { drawEvents, inspectEvents, outboxMetrics } from '../outbox';
import type { ParticipantPicture, Sagas } from '../view';
import type { ParticipantContext, ParticipantState } from './state';

/** Without a fault, an order ends after about a second. */
const STUCK_AFTER_SEC = 3;

/** Only the orders service measures these gauges. At the others they are 0, also during a fault. */
const measuredByOrders = ({ role }: ParamValues): 'measurement' | 'memory' =>
  role === 'orders' ? 'measurement' : 'memory';

export const participantMetrics = {
  ...stationMetrics,
  effects: counter('steps', 'steps done'),
  undone: counter('steps', 'steps compensated'),
  refusals: counter('orders', 'orders rejected'),
  abandoned: withHarm(
    counter(
      'orders',
      'choreographed orders that were abandoned here, and whose steps nobody compensates',
      'less',
    ),
    {
      to: 'data',
      one: 'order was left incomplete',
      many: 'orders were left incomplete',
      stays: true,
      sameLoss: 'orders',
    },
  ),
  failures: counter('attempts', 'commands and events that failed', 'less'),
  repeats: counter('commands', 'duplicate commands and events that changed nothing'),
  shownPending: counter('reads', 'readers that saw an open order as pending'),
  dirtyReads: withHarm(
    counter('reads', 'orders that readers saw as confirmed but that were cancelled later', 'less'),
    {
      to: 'users',
      one: 'order was shown as confirmed and then cancelled',
      many: 'orders were shown as confirmed and then cancelled',
    },
  ),
  sagasBegun: counter('sagas', 'choreographed orders started here'),
  sagasDone: counter('sagas', 'choreographed orders confirmed here', 'more'),
  sagasCompensated: withHarm(counter('sagas', 'choreographed orders cancelled here', 'less'), {
    to: 'users',
    one: 'order was compensated',
    many: 'orders were compensated',
  }),
  sagaMs: histogram('ms', 'time from the start of a choreographed order to its end', 'less'),
  held: gauge('sagas', 'sagas for which this participant holds something', 'neither', 'disk'),
  stuck: withHarm(
    gauge(
      'orders',
      `orders of either style that have been open for over ${STUCK_AFTER_SEC} s, at the orders service`,
      'less',
      measuredByOrders,
    ),
    {
      to: 'users',
      one: 'order has been unfinished for over 3 s',
      many: 'orders have been unfinished for over 3 s',
      rank: 1,
    },
  ),
  untracked: gauge('orders', 'stuck orders whose current step no service knows', 'less', measuredByOrders),
  directing: gauge(
    'services',
    'services that have chosen the next step of an order',
    'less',
    measuredByOrders,
  ),
  ...outboxMetrics,
};

/** An orchestrator chooses every step. In a choreography each service that publishes an event chooses one. */
function directsOrders(node: SeenNode): boolean {
  const state = stateOf(node, SAGA_ORCHESTRATOR);
  if (state) return state.sagas.size > 0 || Object.keys(state.endedIn).length > 0;
  return (diskOf(node, SAGA_PARTICIPANT)?.lastEvent ?? 0) > 0;
}

/** Counts the orders that are stuck, whether they still wait or were given up. */
export function sample(
  { params, nodes, nowUs, gauge }: Sampling<ParticipantContext['params']>,
  { durable: { books } }: ParticipantState,
): void {
  if (params.role !== 'orders') {
    gauge('stuck', 0);
    gauge('untracked', 0);
    gauge('directing', 0);
    return;
  }
  const beforeUs = nowUs - STUCK_AFTER_SEC * US_PER_S;
  const stuck: number[] = [];
  for (const saga of books.held)
    if ((books.holdings.get(saga)?.reservedAtUs ?? nowUs) < beforeUs) stuck.push(saga);
  // An orchestrator accepts an order before this service has opened it.
  for (const node of nodes)
    for (const { id, beganAtUs } of stateOf(node, SAGA_ORCHESTRATOR)?.sagas.values() ?? [])
      if (beganAtUs < beforeUs && !books.holdings.has(id)) stuck.push(id);
  gauge('stuck', stuck.length);
  const tracked = nodes.flatMap((node) => stateOf(node, SAGA_ORCHESTRATOR)?.sagas ?? []);
  gauge('untracked', stuck.filter((saga) => !tracked.some((sagas) => sagas.has(saga))).length);
  gauge('directing', nodes.filter(directsOrders).length);
}

export function summary(state: ParticipantState, params: ParticipantContext['params']): NodeSummary {
  const { station, durable, note } = state;
  const { parked, outbox, dirtyReads, books } = durable;
  const chip = (): NodeSummary['chip'] => {
    if (parked.length > 0) return { text: `${parked.length} escalated`, tone: 'bad' };
    if (dirtyReads > 0) return { text: counted(dirtyReads, 'dirty read'), tone: 'bad' };
    return params.idempotent ? undefined : { text: 'no keys', tone: 'warn' };
  };
  const { available } = worthOf(books);
  return {
    headline: {
      value: books.held.size,
      unit: 'open orders',
      help: 'unfinished orders for which this service holds something',
    },
    chip: chip(),
    meters: [
      busyMeter(params.workers),
      ...(books.started > 0 ? [{ label: 'available', text: String(available) }] : []),
      { label: 'pending events', text: String(outbox.size) },
    ],
    slots: queueSlots(station, params.queueCapacity),
    note: note === '' ? undefined : note,
  };
}

export function inspect({ station, durable }: ParticipantState): Plain {
  const { books, dirtyReads } = durable;
  const { available, held, taken } = worthOf(books);
  return {
    started: books.started,
    available,
    held,
    taken,
    queued: waitingCount(station),
    dirtyReads,
    ...inspectEvents(durable),
  };
}

/** The most choreographed sagas that a view gets. */
const TOLD = 300;

type Disk = Pick<ParticipantState, 'durable'>;

export const picture: Picture<Sagas, Disk, ParticipantContext['params']> = {
  name: 'sagas',
  role: 'participant',
  draw: drawPart,
};

/** The data about choreographed sagas. They come from the disk, which is available while the node is down. */
function drawPart(
  { durable }: Disk,
  { role, compensates }: ParticipantContext['params'],
): ParticipantPicture {
  const { books } = durable;
  const own: Holding[] = [];
  for (const holding of books.holdings.values()) if (holding.choreographed) own.push(holding);
  return {
    role: 'participant',
    ...(!compensates && { abandons: true }),
    plan: ORDER_SAGA.map((step) => ({ ...step })),
    service: role,
    held: [...books.held],
    holdings: own.slice(-TOLD).map(({ saga, state, reservedAtUs, settledAtUs, undoneAtUs }) => ({
      saga,
      state,
      reservedAtUs,
      settledAtUs,
      undoneAtUs,
    })),
    ...drawEvents(durable),
  };
}
