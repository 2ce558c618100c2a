/** The inside of a replica: the writes of one key that it has, beside those that only the others have. */
import { diskOf } from '../../../kernel/kinds';
import { US_PER_MS } from '../../../kernel/time';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import { NO_NUMBER, type LogEntry, type LogRow, type LogRows } from '../../serving/insides/log';
import { valueWords } from '../../serving/insides/screen';
import { lasting } from '../../serving/phrases';
import { PEER_REPLICA } from '../kinds';
import { followedVisit, rankOf, writesOf, type Visit } from '../visit';
import type { PeerReplicaState } from './index';

type Params = { group: string; pullEveryMs: number };

/** So many of the newest writes are given. */
const NEWEST = 100;

function noteOf({ node, names }: Watched, visit: Visit, had: number, got: number): LogRow['note'] {
  const { first, then, isHarmed, waitedUs } = visit;
  const [mine, read] = [valueWords(names, had), got > 0 ? valueWords(names, got) : 'nothing'];
  if (node.id === then.replica && isHarmed) {
    const words = [`answered ${read}: it did not have ${mine} yet`, `answered ${read}`];
    return { from: got || had, to: got || had, words, stress: 'hurts' };
  }
  if (node.id === then.replica && node.id !== first.replica) {
    const words = [
      ...(waitedUs > 0
        ? [`waited ${lasting(waitedUs)} to catch up, then answered ${read}`, `waited ${lasting(waitedUs)}`]
        : []),
      `answered ${read}`,
    ];
    return { from: got, to: got, words };
  }
  const words = [first.kind === 'write' ? `you wrote ${mine} here` : `you read ${mine} here`];
  return node.id === first.replica ? { from: had, to: had, words } : undefined;
}

function log(seen: Watched<Params>): LogRows {
  const { node, world, names, params } = seen;
  const visit = followedVisit(seen);
  const writes = writesOf(world, visit?.then.key ?? 0);
  const reach = diskOf(node, PEER_REPLICA)?.copy.reach ?? {};
  const [had, got] = visit ? [rankOf(writes, visit.first), rankOf(writes, visit.then)] : [0, 0];
  const entries = writes.slice(-NEWEST).map(({ site, stamp }, i, { length }): LogEntry => {
    const at = writes.length - length + i + 1;
    const isRead = at === got && node.id === visit?.then.replica;
    const isFollowed = isRead || (at === had && node.id === visit?.first.replica);
    const here = isRead && visit.isHarmed ? 'harm' : isFollowed ? 'fresh' : 'settled';
    return { at, text: valueWords(names, at), state: stamp <= reach[site] ? here : 'due', isFollowed };
  });
  const lacks = writes.filter(({ site, stamp }) => !(stamp <= reach[site])).length;
  const said = lacks > 0 ? { value: lacks, says: 'to come' } : { value: '', says: 'up to date' };
  const row = { entries, said, note: visit && noteOf(seen, visit, had, got) };
  return { is: 'log', form: 'row', group: params.group, rows: [row] };
}

function head({ state: { waiting }, params }: Seen<PeerReplicaState, Params>) {
  return {
    setting: `replica: fetches writes every ${lasting(params.pullEveryMs * US_PER_MS)}`,
    said:
      waiting.length > 0
        ? ({ value: waiting.length, says: 'users waiting', stress: 'warns' } as const)
        : NO_NUMBER,
  };
}

export const inside = defineInside({ kind: PEER_REPLICA, head, lasting: { log } });
