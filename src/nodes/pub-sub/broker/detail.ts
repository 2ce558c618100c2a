/**
 * The detail view of a broker: the last messages of its topic, and those that it keeps for subscribers who are away.
 */
import { diskOf, type SeenNode } from '../../../kernel/index';
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../serving/details/log';
import { hasFaultyLink } from '../../serving/details/notes';
import { areConnected } from '../../serving/details/reach';
import { counted, listed } from '../../serving/phrases';
import { COLUMNS, copiesFor, publishedBy } from '../copies-seen';
import { BROKER } from '../kinds';

function keptRow(seen: Watched): LogRow {
  const subscriptions = [...(diskOf(seen.node, BROKER)?.subscriptions ?? [])];
  const [kept, whom] = [new Map<number, LogEntry>(), new Set<string>()];
  for (const [id, { connected, lifetime }] of subscriptions)
    for (const { at, state } of lifetime === 'ephemeral' ? [] : copiesFor(id, seen.node, seen)) {
      if (state === 'due' && (!connected || !areConnected(seen.world, seen.node.id, id)))
        kept.set(at, { at, state: 'waits' });
      else if (state === 'late') kept.set(at, kept.get(at) ?? { at, state: 'good' });
      else continue;
      whom.add(id);
    }
  const unkept = subscriptions.flatMap(([id, { lifetime }]) => (lifetime === 'ephemeral' ? id : []));
  if (kept.size === 0 && unkept.length > 0)
    return { name: 'kept', entries: [], off: [`Nothing is kept for ${listed(unkept)}`, 'Nothing is kept'] };
  const [entries, names] = [[...kept.values()].sort((a, b) => a.at - b.at), listed([...whom])];
  const { length } = entries.filter(({ state }) => state === 'waits');
  const note =
    noteOver(entries, 'waits', [`${counted(length, 'message')} queued for ${names}`, 'backlog'], 'warns') ??
    noteOver(entries, 'good', [`kept for ${names}, and sent later`, 'sent later']);
  return { name: 'kept', entries, note };
}

function topic(seen: Watched): LogRows {
  const entries = publishedBy(seen.node, seen).map((at): LogEntry => ({ at, state: 'settled' }));
  return {
    is: 'log',
    form: 'row',
    group: seen.node.id,
    rows: [{ name: 'published', entries }, keptRow(seen)],
    most: COLUMNS,
  };
}

/** The messages that come in, and their copies. A link with a fault, or to a node that is down, stays as it is. */
function arrows({ node, world, named }: Watched): Arrow[] {
  const subscriptions = diskOf(node, BROKER)?.subscriptions;
  const isPublisher = ({ params: { to } }: SeenNode): boolean =>
    typeof to === 'string' && named(to).some(({ id }) => id === node.id);
  const isFed = world.nodes.some((one) => isPublisher(one) && areConnected(world, one.id, node.id));
  return world.nodes.flatMap((other): Arrow | [] => {
    if (!isFed || !other.present || !other.up || hasFaultyLink(world, node, other)) return [];
    if (subscriptions?.get(other.id)?.connected)
      return {
        from: node.id,
        to: other.id,
        text: `msgs for ${other.id}|msgs`,
        look: 'asks',
        across: 0.5,
      };
    return isPublisher(other) ? { from: other.id, to: node.id, text: 'messages', look: 'asks' } : [];
  });
}

export const detail = defineDetail({
  kind: BROKER,
  head: () => ({ setting: 'sends each subscriber a copy of every message', said: NO_NUMBER }),
  lasting: { topic },
  arrows,
});
