/** The detail view of a replica: the writes of one key that it has, beside those that only the others have. */
import { diskOf } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../serving/details/log';
import { valueWords } from '../../serving/details/screen';
import { lasting } from '../../serving/phrases';
import { PEER_REPLICA } from '../kinds';
import { followedVisit, rankOf, writesOf, type Visit } from '../visit';

type Params = { group: string };

/** So many writes are shown, up to those of the user. */
const COLUMNS = 6;

function noteOf({ node, names, shows }: Watched, visit: Visit, had: number, got: number): LogRow['note'] {
  const { first, then, isHarmed: isImpacted, waitedUs } = visit;
  const [mine, read] = [valueWords(names, had), got > 0 ? valueWords(names, got) : 'nothing'];
  if (node.id === then.replica && isImpacted) {
    const words = [`returned ${read}: it did not have ${mine} yet`, `returned ${read}`];
    return { from: got || had, to: got || had, words, stress: 'hurts' };
  }
  if (node.id === then.replica && node.id !== first.replica) {
    const over = { from: got, to: got };
    if (waitedUs === 0) return { ...over, words: [`returned ${read}`] };
    if (shows.includes('wait'))
      return {
        ...over,
        words: [`you waited ${lasting(waitedUs)} until ${mine} came`, 'you waited'],
        stress: 'warns',
      };
    return { ...over, words: [`it waited for your ${mine}, and only then replied`, `waited for ${mine}`] };
  }
  const words = [
    first.kind === 'write'
      ? `your ${names.words?.write ?? 'write'} of ${mine} was saved here`
      : `you read ${mine} here`,
    `${mine} here`,
  ];
  return node.id === first.replica ? { from: had, to: had, words } : undefined;
}

/** Writes of different replicas arrive independently, so the missing ones need not be adjacent. */
function noteOnMissing(entries: readonly LogEntry[]): LogRow['note'] {
  const due = entries.filter(({ state }) => state === 'due');
  const words = due.every(({ at }, i) => at === due[0].at + i)
    ? ['not replicated here yet', 'not here yet']
    : ['some are not replicated here yet', 'some missing'];
  return noteOver(due, 'due', words);
}

function log(seen: Watched<Params>): LogRows {
  const { node, world, names, params } = seen;
  const visit = followedVisit(seen);
  const writes = writesOf(world, visit?.then.key ?? 0);
  const reach = diskOf(node, PEER_REPLICA)?.copy.reach ?? {};
  const [had, got] = visit ? [rankOf(writes, visit.first), rankOf(writes, visit.then)] : [0, 0];
  const end = Math.max(had, got) || writes.length;
  const from = Math.max(0, Math.min(end - COLUMNS, (got || end) - 1, (had || end) - 1));
  const waited = seen.shows.includes('wait') ? 'waits' : 'good';
  const entries = writes.slice(from, end).map(({ site, stamp }, i): LogEntry => {
    const at = from + i + 1;
    const isRead = at === got && node.id === visit?.then.replica;
    const isFollowed = isRead || (at === had && node.id === visit?.first.replica);
    const read = visit?.isHarmed ? 'harm' : visit?.waitedUs ? waited : 'fresh';
    const here = isRead ? read : isFollowed ? 'fresh' : 'settled';
    // The replica that answered is shown as it was then.
    const cameLater = visit?.isHarmed === true && node.id === visit.then.replica && at > got;
    const state = cameLater ? (at === had ? 'gap' : 'due') : stamp <= reach[site] ? here : 'due';
    return { at, text: valueWords(names, at), state, isFollowed };
  });
  const note = (visit && noteOf(seen, visit, had, got)) ?? noteOnMissing(entries);
  return { is: 'log', form: 'row', group: params.group, rows: [{ entries, note }], most: COLUMNS };
}

export const detail = defineDetail({
  kind: PEER_REPLICA,
  head: () => ({ setting: 'a replica', said: NO_NUMBER }),
  lasting: { log, wait: (seen: Watched<Params>) => (seen.shows.includes('wait') ? log(seen) : null) },
});
