/** The detail view of a database: one transfer that all databases got, with its two writes. */
import type { SeenNode } from '../../../kernel/index';
import { AMOUNT, shardOf, type Family } from '../../../patterns/access-paths/index';
import type { Coins, Purse } from '../../display/details/coins';
import { defineDetail, type Watched } from '../../display/details/contract';
import { PRESENT_SEC } from '../../display/details/sent';
import { NO_NUMBER } from '../../display/details/notes';
import { areConnected } from '../../display/details/reach';
import { STORE_FRONT, TASK_CLIENT } from '../kinds';
import { coinsMissingIn, TRANSFERS, type Transfer, type Transfers } from '../transfers';
import { layout } from './layout';
import type { FrontContext, FrontState } from './state';

type Params = FrontContext['params'];

/** These families write one row at a time, unless they are told otherwise. A transaction is extra work for them. */
const SINGLE_WRITERS: readonly Family[] = ['keyValue', 'wideColumn', 'search'];

const SHAPES: Readonly<Partial<Record<Family, Coins['shape']>>> = {
  relational: 'table',
  document: 'document',
  keyValue: 'pairs',
  wideColumn: 'row',
};

function transfersOf({ world }: Watched): Transfers {
  return (world.notes.get(TRANSFERS) ?? new Map()) as Transfers;
}

function shardsOf({ params, named }: Watched<Params>, { accounts }: Transfer): (SeenNode | undefined)[] {
  const shards = named(params.shards);
  return accounts.map((account) => shards.at(shardOf(account, shards.length)));
}

const wayOf = (seen: Watched<Params>, transfer: Transfer): string =>
  shardsOf(seen, transfer)
    .map((shard) => shard?.id)
    .join(' to ');

/** It is down, or cut off from all shards that run, so it carries out no transfer. */
function isIdle({ node, world, named, params }: Watched<Params>): boolean {
  const running = named(params.shards).filter(({ up }) => up);
  return !node.up || (running.length > 0 && !running.some(({ id }) => areConnected(world, node.id, id)));
}

/**
 * The transfer that is followed: the newest that has failed at its second account, or else the newest of all.
 * Only those between two shards count, and those that have ended in all databases. The users wait for their answers, so
 * two runs share no transfer. Both prefer the first shards in their order, so the payer's shard is mostly the same.
 */
function followed(seen: Watched<Params>): Transfer | undefined {
  const { node, nowUs, secondUs } = seen;
  if (isIdle(seen) || seen.shows.includes('layout')) return undefined;
  const all = transfersOf(seen);
  const own = all.get(node.id)?.last ?? [];
  const asked = own.find(({ request }) => request === seen.followed);
  if (asked) return asked;
  const lists = seen.world.nodes
    .flatMap(({ kind, params }) => (kind === TASK_CLIENT ? seen.named(String(params.databases)) : []))
    .flatMap(({ id }) => all.get(id) ?? [])
    .map(({ last }) => last);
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
      const isOver = seen.isFreePlay && mine.endedAtUs < nowUs - PRESENT_SEC * secondUs;
      return isWhole && !isOver
        ? [{ mine, isSplit, endedAtUs: Math.max(...alike.map((one) => one.endedAtUs)) }]
        : [];
    });
  const wanted = cases.some(({ isSplit }) => isSplit) ? cases.filter(({ isSplit }) => isSplit) : cases;
  const way = wanted
    .map(({ mine }) => wayOf(seen, mine))
    .sort()
    .at(0);
  const alike = wanted.filter(({ mine }) => wayOf(seen, mine) === way);
  const settled = alike.findLast(({ endedAtUs }) => endedAtUs <= Math.floor(nowUs / secondUs) * secondUs);
  return (settled ?? alike.at(0))?.mine ?? own.at(-1);
}

type Items = Coins['steps'][number]['items'];

/** The calls of a write that has worked, or else what has become of it. @param step 0 takes the coins, and 1 gives them */
function itemsOf(seen: Watched<Params>, transfer: Transfer, step: number): Items {
  const { status, trips, isTransaction } = transfer;
  if (status === 'completed' && isTransaction)
    return [
      { text: 'prepare', look: SINGLE_WRITERS.includes(seen.params.family) ? 'repeat' : 'asks' },
      { text: 'commit', look: 'asks' },
    ];
  if (status === 'completed' || step < trips) return [{ text: 'write', look: 'asks' }];
  if (trips > 0) return [{ text: 'timed out', look: 'wrong' }];
  if (status === 'timedOut' || shardsOf(seen, transfer)[step]?.up === false)
    return [{ text: step > 0 && !isTransaction ? 'not tried' : 'timed out', look: 'dim' }];
  return [{ text: isTransaction ? 'aborted' : step === 0 ? 'failed' : 'not tried', look: 'dim' }];
}

function verdictOf(seen: Watched<Params>, transfer: Transfer): Coins['verdict'] {
  const { status, trips, isTransaction } = transfer;
  if (status !== 'completed' && trips > 0)
    return { words: ['No rollback: partial', 'Partial'], stress: 'hurts' };
  if (status !== 'completed')
    return {
      words: isTransaction ? ['Atomic: both or neither', 'Atomic'] : ['Transfer failed', 'Failed'],
      stress: 'calm',
    };
  const calls = `${isTransaction ? 2 * new Set(shardsOf(seen, transfer)).size : 2} calls`;
  return calls === '4 calls' && SINGLE_WRITERS.includes(seen.params.family)
    ? { words: [`${calls} to shards, instead of 2`, `${calls}, not 2`], stress: 'warns' }
    : { words: [`${calls} to shards`, calls.replace(' ', ' shard '), calls], stress: 'calm' };
}

/** When the response to its first write is lost, the client does not know that a transfer is partial. */
function lostOf(seen: Watched<Params>): Coins['lost'] {
  const known = transfersOf(seen).get(seen.node.id)?.halfDone ?? 0;
  const value = Math.max(known, coinsMissingIn(seen.world, seen.node.id) / AMOUNT);
  return {
    value,
    says:
      value > known
        ? `partial, ${value - known} unnoticed`
        : `partial ${value === 1 ? 'transfer' : 'transfers'}`,
    stress: value > 0 ? 'hurts' : 'calm',
  };
}

function transfer(seen: Watched<Params>): Coins {
  const one = followed(seen);
  const isOn = one?.isTransaction ?? seen.params.transactions;
  const shards = one ? shardsOf(seen, one) : [];
  const purse = (name: string, shard?: SeenNode): Purse => ({
    name,
    place: shard?.id ?? 'a shard',
    isDown: shard?.up === false,
  });
  return {
    is: 'coins',
    amount: AMOUNT,
    shape: SHAPES[seen.params.family],
    purses: [purse('payer', shards.at(0)), purse('receiver', shards.at(1))],
    are: one?.status === 'completed' ? 'given' : one?.trips ? 'lost' : 'kept',
    frame: {
      name: !isOn
        ? 'No transaction'
        : SINGLE_WRITERS.includes(seen.params.family)
          ? 'Transaction added'
          : 'One transaction',
      isOn,
    },
    steps: ['take', 'give'].map((verb, step) => ({
      name: `${verb} ${AMOUNT}`,
      items: one ? itemsOf(seen, one, step) : [],
    })),
    verdict: one
      ? verdictOf(seen, one)
      : { words: [isIdle(seen) ? 'No transfer now' : 'No transfer yet'], stress: 'calm' },
    lost: lostOf(seen),
  };
}

export const detail = defineDetail<FrontState, Params>({
  kind: STORE_FRONT,
  head: (seen) => {
    const lost = lostOf(seen);
    return { setting: 'database', said: seen.shows.includes('layout') && lost.value > 0 ? lost : NO_NUMBER };
  },
  lasting: { transfer, layout },
  period: (seen) => {
    const one = followed(seen);
    return one && { fromUs: one.startedAtUs, untilUs: one.endedAtUs };
  },
  follows: (seen) => {
    const one = followed(seen);
    return one && `a transfer to ${shardsOf(seen, one)[1]?.id ?? 'a shard'}`;
  },
});
