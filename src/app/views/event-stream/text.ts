/** Formats the events, states and readers of the event stream view as text. Pure. */
import type { EventStream, FoldedState, EventView } from '../../../nodes/events/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';

/** A reader of the stream, and the last version that it has read. */
export interface Reader {
  id: string;
  version: number;
}

/** The nodes that report their position in a stream: projections, and services that hold the account in memory. */
export function readersOf(snapshots: readonly NodeSnapshot<EventStream>[], stream: string): Reader[] {
  return snapshots.flatMap(({ id, picture }) => {
    if (picture?.role !== 'reader' || !Object.hasOwn(picture.versions, stream)) return [];
    const { [stream]: version = 0 } = picture.versions;
    return [{ id, version }];
  });
}

/** The time at which an event was stored. */
export function formatEventTime(atUs: number): string {
  return atUs < 0 ? 'before' : formatMoment(atUs);
}

/** The schema in which an event was written, and the newest schema if the event is converted to it. */
export function formatSchema({ schema, written }: EventView, newest: number): string {
  return written === '' ? `v${schema}` : `v${schema} → v${newest}`;
}

/** The complete description of a row, for screen readers. */
export function describeEvent(
  event: EventView,
  newest: number,
  readers: readonly string[],
  isSnapshot: boolean,
): string {
  const { version, type, text, atUs, schema, written } = event;
  return [
    `${version}: ${type}${text === '' ? '' : ` ${text}`}`,
    atUs < 0 ? 'before the start' : `at ${formatMoment(atUs)}`,
    written === '' ? `schema ${schema}` : `written in schema ${schema}, read in ${newest}`,
    isSnapshot ? 'snapshot here' : '',
    readers.length > 0 ? `${readers.join(' and ')} ${readers.length > 1 ? 'are' : 'is'} here` : '',
  ]
    .filter((part) => part !== '')
    .join(', ');
}

/** Tells how the state was computed: `from the snapshot at 100 and 12 events`. */
export function describeReplay({ version, snapshot, replayed }: FoldedState): string {
  if (version === 0) return 'Before the first event.';
  const events = `${replayed} ${replayed === 1 ? 'event' : 'events'}`;
  if (snapshot === 0) return `Replayed: ${events}, from the first.`;
  return replayed === 0
    ? `The snapshot at ${snapshot}, nothing to replay.`
    : `Replayed: ${events} after the snapshot at ${snapshot}.`;
}
