/** The display of a participant. */
import { counter, gauge, histogram, type NodeSummary, type Picture, type Plain } from '../../../kernel/index';
import { ORDER_SAGA, worthOf, type Holding } from '../../../patterns/saga/index';
import { counted } from '../../serving/phrases';
import { busyMeter, queueSlots, stationMetrics, waitingCount } from '../../serving/station';
import type { ParticipantPicture, Sagas } from '../view';
import { sayLeft, sayNews } from './events';
import type { ParticipantContext, ParticipantState } from './state';

export const participantMetrics = {
  ...stationMetrics,
  effects: counter('steps', 'steps done'),
  undone: counter('steps', 'steps compensated'),
  refusals: counter('orders', 'orders rejected'),
  abandoned: counter(
    'orders',
    'choreographed orders that were abandoned here, and whose steps nobody compensates',
    'less',
  ),
  failures: counter('attempts', 'commands and events that failed', 'less'),
  repeats: counter('commands', 'duplicate commands and events that changed nothing'),
  retries: counter('events', 'events retried'),
  parked: counter('events', 'events that failed in all their attempts', 'less'),
  shownPending: counter('reads', 'readers that saw an open order as pending'),
  dirtyReads: counter('reads', 'orders that readers saw as confirmed but that were cancelled later', 'less'),
  sagasBegun: counter('sagas', 'choreographed orders started here'),
  sagasDone: counter('sagas', 'choreographed orders confirmed here', 'more'),
  sagasCompensated: counter('sagas', 'choreographed orders cancelled here', 'less'),
  sagaMs: histogram('ms', 'time from the start of a choreographed order to its end', 'less'),
  held: gauge('sagas', 'sagas for which this participant holds something', 'neither', 'disk'),
  outbox: gauge('events', 'events not acknowledged yet', 'less', 'disk'),
  needPerson: gauge('events', 'events that need manual intervention', 'less', 'disk'),
};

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
      busyMeter(station, params.workers),
      ...(books.started > 0 ? [{ label: 'available', text: String(available) }] : []),
      { label: 'pending events', text: String(outbox.size), tone: outbox.size > 5 ? 'warn' : 'calm' },
    ],
    slots: queueSlots(station, params.queueCapacity),
    note: note === '' ? undefined : note,
  };
}

export function inspect({ station, durable }: ParticipantState): Plain {
  const { books, outbox, parked, dirtyReads } = durable;
  const { available, held, taken } = worthOf(books);
  return {
    started: books.started,
    available,
    held,
    taken,
    queued: waitingCount(station),
    dirtyReads,
    eventsToSend: Object.fromEntries(
      [...outbox.values()].slice(0, 10).map(({ news }) => [`order ${news.saga}`, sayNews(news)]),
    ),
    escalated: Object.fromEntries(
      parked.slice(0, 10).map(({ news }) => [`order ${news.saga}`, sayLeft(news).join(', ')]),
    ),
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
  const { books, outbox, parked } = durable;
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
    outbox: [...outbox.values()].map(({ news: { saga, step, undo } }) => ({ saga, step, undo })),
    parked: parked.map(({ news }) => ({ saga: news.saga, step: news.step, left: sayLeft(news) })),
  };
}
