/** The inside of a database: one transfer that all databases got, with its two writes. */
import type { SeenNode } from '../../../kernel/kinds';
import type { Message } from '../../../kernel/message';
import { AMOUNT, shardOf, type Family } from '../../../patterns/access-paths/index';
import { defineInside, type Seen, type Watched } from '../../serving/insides/contract';
import type { Inside } from '../../serving/insides/instruments';
import type { Slot, Slots } from '../../serving/insides/slots';
import { counted } from '../../serving/phrases';
import { STORE_FRONT } from '../kinds';
import { TRANSFERS, type Transfer, type Transfers } from '../transfers';
import type { FrontContext, FrontState } from './state';

type Params = FrontContext['params'];

const SHAPES: Readonly<Record<Family, string>> = {
  relational: 'rows in tables',
  document: 'whole documents',
  keyValue: 'values by their key',
  wideColumn: 'sorted rows by key',
};

function transfersOf({ world }: Watched): Transfers {
  return (world.notes.get(TRANSFERS) ?? new Map()) as Transfers;
}

function shardsOf({ params, named }: Watched<Params>, { accounts }: Transfer): (SeenNode | undefined)[] {
  const shards = named(params.shards);
  return accounts.map((account) => shards.at(shardOf(account, shards.length)));
}

/**
 * The transfer that is followed: the newest that has failed at its second account, or else the first of the last second.
 * Only those between two shards count, and those that have ended in all databases.
 */
function followed(seen: Watched<Params>): Transfer | undefined {
  const { node, nowUs, secondUs } = seen;
  const all = transfersOf(seen);
  const own = all.get(node.id)?.last ?? [];
  const lists = [...all.values()].map(({ last }) => last);
  const cases = own
    .toSorted((a, b) => a.startedAtUs - b.startedAtUs)
    .flatMap((mine) => {
      const alike = lists.flatMap((last) => last.find((one) => one.startedAtUs === mine.startedAtUs) ?? []);
      const [first, second] = shardsOf(seen, mine);
      const isSplit = alike.some(
        ({ status, trips }) => status !== 'completed' && (trips > 0 || (first?.up && !second?.up)),
      );
      const isWhole =
        alike.length === lists.length && (first !== second || seen.named(seen.params.shards).length < 2);
      return isWhole ? [{ mine, isSplit, endedAtUs: Math.max(...alike.map((one) => one.endedAtUs)) }] : [];
    });
  const settled = cases.filter(({ endedAtUs }) => endedAtUs <= Math.floor(nowUs / secondUs) * secondUs);
  const split = settled.findLast(({ isSplit }) => isSplit) ?? cases.find(({ isSplit }) => isSplit);
  return (split ?? settled.at(-1) ?? cases.at(0))?.mine ?? own.at(-1);
}

function writesOf(seen: Watched<Params>, transfer: Transfer): Slot[] {
  const { accounts, status, trips, isTransaction } = transfer;
  const shards = shardsOf(seen, transfer);
  return accounts.map((account, id): Slot => {
    const title = `${id === 0 ? 'take' : 'give'} ${String(AMOUNT)} coins ${id === 0 ? 'from' : 'to'} account ${String(account)}`;
    const short = `${id === 0 ? '−' : '+'}${String(AMOUNT)}`;
    if (status === 'completed' || id < trips)
      return { id, title, short, value: 'done', state: status === 'completed' ? 'held' : 'hit' };
    const shard = shards[id];
    const why = shard?.up === false ? `${shard.id} is down` : undefined;
    if (trips > 0) return { id, title, short, value: why ?? 'no answer', state: 'stale' };
    const other =
      status === 'timedOut' ? 'no answer' : isTransaction ? 'undone' : id === 0 ? 'failed' : 'not tried';
    return { id, title, short, value: why && (isTransaction || id === 0) ? why : other, state: 'absent' };
  });
}

/** What a transfer has cost, as far as the trace reaches back. */
function costOf({ node, recent }: Watched, { request, startedAtUs, isTransaction }: Transfer): string[] {
  const how = isTransaction ? 'prepare, then commit' : 'one write, then the other';
  if ((recent().at(0)?.atUs ?? Infinity) > startedAtUs) return [how];
  const calls = recent().filter(({ kind, subject }) => {
    const message = subject as Message;
    return (
      kind === 'send' && message.request === request && message.from === node.id && message.role === 'request'
    );
  });
  const cost = `${counted(calls.length, 'call')} to shards`;
  return [`${cost} (${how})`, cost];
}

function transfer(seen: Watched<Params>): Slots {
  const one = followed(seen);
  const isTransaction = one?.isTransaction ?? seen.params.transactions;
  const [name, frame] = isTransaction
    ? (['One transaction', 'on'] as const)
    : (['No transaction', 'off'] as const);
  if (!one) {
    const slots: Slot[] = [{ id: 0, title: 'no transfer yet', state: 'absent' }];
    return { is: 'slots', slots, more: 0, caption: { words: [name], frame } };
  }
  const failed = isTransaction
    ? 'both writes or neither'
    : one.trips > 0
      ? 'the first write stays'
      : 'it has failed';
  const words = [
    ...(one.status === 'completed' ? costOf(seen, one) : [failed]).map((how) => `${name}: ${how}`),
    name,
  ];
  const stress = one.status !== 'completed' && one.trips > 0 ? 'hurts' : 'calm';
  return { is: 'slots', slots: writesOf(seen, one), more: 0, caption: { words, stress, frame } };
}

function head(seen: Seen<FrontState, Params>): Pick<Inside, 'setting' | 'said'> {
  const value = transfersOf(seen).get(seen.node.id)?.halfDone ?? 0;
  return {
    setting: SHAPES[seen.params.family],
    said: { value, says: 'half done', stress: value > 0 ? 'hurts' : 'calm' },
  };
}

export const inside = defineInside<FrontState, Params>({ kind: STORE_FRONT, head, lasting: { transfer } });
