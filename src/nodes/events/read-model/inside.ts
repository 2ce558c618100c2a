/** The inside of a read model: which of the last events of the store it has applied. */
import { diskOf } from '../../../kernel/kinds';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { LogEntry, LogRow, LogRows } from '../../serving/insides/log';
import { lasting } from '../../serving/phrases';
import { storedIn } from '../behind';
import { READ_MODEL } from '../kinds';
import { followedChange, lastEvents, wordOf, type OwnChange } from '../own-change';
import type { ReadModelState } from './index';

function noteOf({ event: { position }, isMissing, answer, askedUs, toldUs }: OwnChange): LogRow['note'] {
  const over = { from: position, to: position };
  if (isMissing)
    return { ...over, words: ['it answered before your change was here', 'came too late'], stress: 'hurts' };
  const waited = `it answered only with your change, after ${lasting(toldUs - askedUs)}`;
  return { ...over, words: [...(answer.atLeast > 0 ? [waited] : []), 'it had your change'] };
}

function events(seen: Watched): LogRows {
  const versions = diskOf(seen.node, READ_MODEL)?.model.entries;
  const followed = followedChange(seen);
  const own = followed?.model === seen.node.id ? followed : undefined;
  const entries = lastEvents(seen, 120).map((event): LogEntry => {
    const isFollowed = event.position === own?.event.position;
    const here = !isFollowed ? 'settled' : own.isMissing ? 'harm' : 'fresh';
    const has = event.version <= (versions?.get(event.stream)?.version ?? 0);
    return { at: event.position, text: wordOf(event), state: has ? here : 'due', isFollowed };
  });
  return {
    is: 'log',
    form: 'row',
    group: 'events',
    rows: [{ name: 'applied', entries, note: own && noteOf(own) }],
  };
}

function head({ state, world }: Seen<ReadModelState>) {
  const behind = Math.max(0, storedIn(world.nodes) - state.durable.model.taken);
  const says = behind === 1 ? 'event behind' : 'events behind';
  return { setting: 'the read side: a copy for queries', said: { value: behind, says } };
}

export const inside = defineInside({ kind: READ_MODEL, head, lasting: { events } });
