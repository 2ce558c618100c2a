/** The card of an application under any strategy: how one read and one write ended, with the paths that they took. */
import { stateOf } from '../../../kernel/index';
import { STRATEGIES } from '../../../patterns/caching-strategies/index';
import type { Arrow } from '../../display/details/arrows';
import type { Lent, Watched } from '../../display/details/contract';
import { NO_NUMBER } from '../../display/details/notes';
import { hasFailed, keyOf, periodOf, sentOf } from '../../display/details/sent';
import { keyWord, type Slot } from '../../display/details/slots';
import { lasting } from '../../wording/phrases';
import { CACHE } from '../kinds';
import { isStale } from '../reader';
import { readPath, writePath } from './example-arrows';
import { examplesOf, isHit, predatesRestart, spanOf, type Example } from './examples';
import type { ApplicationContext } from './state';

type Application = Watched<ApplicationContext['params']>;
type Outcome = Pick<Slot, 'state' | 'note' | 'whileFast'>;

function isDeletedSince(seen: Application, { request }: Example): boolean {
  const sinceUs = request.reply?.message.sentAtUs ?? Infinity;
  return sentOf(seen).some(
    (one) => one.message.type === 'delete' && keyOf(one) === keyOf(request) && (one.arrivedUs ?? 0) > sinceUs,
  );
}

function readOutcome(seen: Application, read: Example, isOld: boolean): Outcome {
  const { params } = seen;
  if (isOld) return { state: 'stale', note: ['got a stale value', 'stale'] };
  if (read.refresh) return { state: 'held', note: ['hit on an ageing entry', 'hit'] };
  if (isHit(read)) return { state: 'held', note: ['hit'] };
  const loader = read.calls.find(({ message }) => message.to === params.database)?.message.from;
  const cause = read.calls.at(0)?.reply?.message.status === 'completed' ? 'miss' : 'no cache';
  const note = loader ? [`${cause}: ${loader} loaded it`, `${loader} loaded it`, cause] : [cause];
  if (!loader || cause !== 'miss' || !isDeletedSince(seen, read)) return { state: 'held', note };
  const since = [`${loader} loaded it, deleted since`, 'loaded, deleted since', cause];
  return { state: 'held', note: since, whileFast: { note } };
}

function writeOutcome({ params, named }: Application, { calls, request }: Example): Outcome {
  const { database, updatesInsteadOfDeleting } = params;
  const path = calls.filter(({ fate }) => !fate).map(({ message }) => message.to);
  if (!path.includes(database)) return { state: 'dim', note: ['acked before the flush', 'buffered'] };
  if (path.length === 1) return { state: 'dim', note: [`only to ${database}`] };
  if (path[0] !== database) return { state: 'dim', note: [`through ${path[0]}`] };
  const isCached = named(params.cache).some((node) => stateOf(node, CACHE)?.cache.slotOf.has(keyOf(request)));
  const effect = `entry ${updatesInsteadOfDeleting ? 'updated' : 'deleted'}`;
  const note = [`in ${database}, ${effect}`, effect];
  if (!isCached || updatesInsteadOfDeleting) return { state: 'dim', note };
  const since = ['entry deleted, refilled since', 'deleted, refilled since', 'refilled'];
  return { state: 'dim', note: since, whileFast: { note } };
}

function slotOf(seen: Application, { request }: Example, outcome: Outcome): Slot {
  const { type } = request.message;
  const { fromUs, untilUs } = periodOf(request);
  const name = `${type} ${keyWord(seen, keyOf(request))}`;
  if (untilUs === undefined) return { id: type, title: name, state: 'loading', note: ['in flight'] };
  const failure: Outcome =
    request.outcome === 'cancelled'
      ? { state: 'dim', note: ['its client went down', 'cancelled'] }
      : { state: 'stale', note: [request.outcome === 'timeout' ? 'timed out' : 'failed'] };
  return {
    id: type,
    title: name,
    value: lasting(untilUs - fromUs),
    ...(hasFailed(request) ? failure : outcome),
  };
}

const emptySlot = (id: string): Slot => ({ id, title: `no recent ${id}`, state: 'absent' });

export function paths(watched: Watched): Lent {
  const seen = watched as Application;
  const { read, write } = examplesOf(seen);
  const isOld =
    read !== undefined &&
    seen.named(read.request.message.from).some((node) => isStale({ ...seen, node }, read.request));
  const isAsked = (read ?? write)?.request.message.request === (seen.asked ?? -1);
  const slots = [
    read ? slotOf(seen, read, readOutcome(seen, read, isOld)) : emptySlot('read'),
    write ? slotOf(seen, write, writeOutcome(seen, write)) : emptySlot('write'),
  ].filter(({ state }) => !isAsked || state !== 'absent');
  const current = (example: Example, arrows: Arrow[]): Arrow[] =>
    predatesRestart(seen, example) ? [] : arrows;
  const period = spanOf([read, write].flatMap((one) => one?.request ?? []));
  return {
    ...((period?.untilUs ?? Infinity) < seen.window.fromUs && { period }),
    setting: STRATEGIES[seen.params.strategy].title,
    said: NO_NUMBER,
    widgets: [{ is: 'slots', slots, more: 0 }],
    arrows: [
      ...(read ? current(read, readPath(seen, read, isOld)) : []),
      ...(write ? current(write, writePath(seen, write)) : []),
    ],
  };
}
