/** Drawings that run without an error, and do not do what they seem to. */
import type { Scenario } from '../scenario/system/types';
import { counted } from '../scenario/text/wording';
import { cardOf, cardsOf, nodesCalled, type DrawnCard } from '../scenario/cards/cards';
import { disconnect } from './connect';
import { convert, setParam } from './edits';
import { forMe, type Finding } from './finding';
import { partitionsOf, topicsWithFewerPartitions } from './growth';
import { specOf, valuesOf, type Kinds } from './kinds';
import { callFacts, setCall } from './link-settings';
import { drawnLinks, isCall, reached } from './links';
import { setCount } from './members';
import { andThen } from './settle';

type Trap = (kinds: Kinds, scenario: Scenario, card: DrawnCard) => Omit<Finding, 'about'> | false;

const copiesOrShards = (kinds: Kinds, scenario: Scenario, name: string): Finding['fixes'] => [
  { title: 'Replicas', edit: convert(kinds, scenario, name, 'replica') },
  { title: 'Shards', edit: convert(kinds, scenario, name, 'shard') },
];

const separateStores: Trap = (kinds, scenario, { name, front, count }) =>
  front.kind === 'database' &&
  count > 1 && {
    says: `{${name}} is ${count} separate databases, so reads can be stale.`,
    hint: 'Replicas or shards? Replicas survive a crash. Shards take more writes.',
    fixes: copiesOrShards(kinds, scenario, name),
  };

const blindFallback: Trap = (kinds, scenario, { name, front }) => {
  const { fallback, optional } = valuesOf(kinds, front);
  if (front.kind !== 'service' || fallback !== true) return false;
  const calls = drawnLinks(kinds, scenario)
    .filter(({ from, to }) => from === name && (optional === '' || optional === to))
    .map((link) => ({ link, may: callFacts(kinds, scenario, link)?.optional }));
  const store = calls.find(({ may }) => may === 'reads' || may === 'never');
  if (!store) return false;
  const others = calls.filter(({ may }) => may === 'any');
  const spared = others.length > 0 ? others : calls.filter(({ may }) => may === 'reads');
  const off = setParam(kinds, scenario, name, 'fallback', false);
  return {
    says: `The fallback of {${name}} covers {${store.link.to}}: it would acknowledge writes that were never stored.`,
    hint: 'Switch it off, and choose “Optional” on single links.',
    fixes: forMe(
      spared.reduce(
        (edit, { link }) => andThen(edit, (one) => setCall(kinds, one, link, { optional: true })),
        off,
      ),
    ),
  };
};

const stubbornClients: Trap = (kinds, scenario, { name, front }) => {
  const { to, triesOthers } = valuesOf(kinds, front);
  return (
    triesOthers === false &&
    nodesCalled(scenario, String(to)).length > 1 && {
      says: `When a server of {${cardOf(scenario, String(to))?.name ?? ''}} dies, {${name}} would keep calling it.`,
      hint: `Switch on “${specOf(kinds, front).params.triesOthers.title}”, or put a load balancer between them.`,
      fixes: forMe(setParam(kinds, scenario, name, 'triesOthers', true)),
    }
  );
};

/** It cannot be drawn, but a file can have it. Operations may call back, since they can ask for something else. */
const circle: Trap = (kinds, scenario, { name }) => {
  const calls = drawnLinks(kinds, scenario).filter((link) => isCall(link) && link.params.length > 0);
  const behind = reached(calls, [name]);
  const back = calls.find(({ from, to }) => to === name && behind.has(from));
  return (
    back !== undefined && {
      says: `{${name}} and {${back.from}} wait for each other: a cycle of calls never completes.`,
      hint: `Remove the link from {${back.from}} to {${name}}.`,
      fixes: forMe(disconnect(kinds, scenario, back)),
    }
  );
};

/** A worker handles a message like a write. A circle ends only where a link leaves out some or all writes. */
const endlessMessages: Trap = (kinds, scenario, { name, front }) => {
  if (specOf(kinds, front).takes !== 'events') return false;
  const writes = drawnLinks(kinds, scenario).filter((link) => {
    const { carries = 'all', settings = {} } = callFacts(kinds, scenario, link) ?? {};
    const isUsed = (isCall(link) || link.type === 'events') && link.params.length > 0;
    return isUsed && carries !== 'reads' && (settings.share ?? 1) === 1;
  });
  const taken = writes.find(({ from, to }) => from === name && reached(writes, [to]).has(name));
  if (!taken) return false;
  // A worker that keeps its queue still has work.
  const onward = writes.find(({ from, to }) => from === taken.to && reached(writes, [to]).has(name));
  const link = cardOf(scenario, taken.to)?.part?.isFed && onward ? onward : taken;
  return {
    says: `Each message that {${taken.to}} consumes from {${name}} leads to a new one there, so the work never ends.`,
    hint: `Remove the link from {${link.from}} to {${link.to}}.`,
    fixes: forMe(disconnect(kinds, scenario, link)),
  };
};

/** The fix for a cycle removes a link, so no other fix may draw one that closes a cycle. */
export function cardsInCycles(kinds: Kinds, scenario: Scenario): number {
  return cardsOf(scenario).filter((card) =>
    [circle, endlessMessages].some((trap) => trap(kinds, scenario, card)),
  ).length;
}

const tooFewCopies: Trap = (kinds, scenario, { name, front, count }) => {
  const { replicas, group } = valuesOf(kinds, front);
  return (
    front.kind === 'quorum-node' &&
    group === name &&
    count < Number(replicas) && {
      says: `{${name}} should keep each key on ${Number(replicas)} servers, and has only ${count}.`,
      hint: 'Raise its count, or lower the replication factor.',
      fixes: forMe(setCount(kinds, scenario, name, Number(replicas))),
    }
  );
};

const idleBulkhead: Trap = (kinds, scenario, { name, front }) => {
  const { bulkhead, bulkheadPermits, workers } = valuesOf(kinds, front);
  const [permits, most] = [Number(bulkheadPermits), Number(workers) - 1];
  if (front.kind !== 'service' || front.operations || bulkhead !== true || permits <= most) return false;
  return {
    says: `The bulkhead of {${name}} can never reject a call: it has ${counted(permits, 'permit')}, and a server only ${counted(most + 1, 'worker')}.`,
    hint:
      most > 0
        ? `With ${counted(most, 'permit')}, one worker stays free for other work.`
        : 'Switch it off, or add workers.',
    fixes: forMe(
      most > 0
        ? setParam(kinds, scenario, name, 'bulkheadPermits', most)
        : setParam(kinds, scenario, name, 'bulkhead', false),
    ),
  };
};

const idleConsumers: Trap = (kinds, scenario, card) => {
  const { name, count } = card;
  const topic = topicsWithFewerPartitions(kinds, scenario, card, count).at(0);
  if (topic === undefined) return false;
  const partitions = partitionsOf(scenario, topic);
  return {
    says: `{${topic}} has ${counted(partitions, 'partition')}, so ${count - partitions} of the ${count} instances of {${name}} would get none of its messages.`,
    hint: 'Each partition is read by one instance of a consumer group. Add partitions, or lower the count.',
    fixes: forMe(setParam(kinds, scenario, topic, 'partitions', count)),
  };
};

const TRAPS: readonly Trap[] = [
  separateStores,
  blindFallback,
  stubbornClients,
  circle,
  endlessMessages,
  tooFewCopies,
  idleBulkhead,
  idleConsumers,
];

export function trapOf(kinds: Kinds, scenario: Scenario, name: string): Finding | undefined {
  const card = cardOf(scenario, name);
  for (const trap of TRAPS) {
    const found = card && trap(kinds, scenario, card);
    if (found) return { about: 'trap', ...found };
  }
  return undefined;
}

/** Every trap of every card. */
export function trapsOf(kinds: Kinds, scenario: Scenario): Finding[] {
  return cardsOf(scenario).flatMap((card) =>
    TRAPS.flatMap((trap): Finding[] => {
      const found = trap(kinds, scenario, card);
      return found ? [{ about: 'trap', ...found }] : [];
    }),
  );
}

export const firstTrap = (kinds: Kinds, scenario: Scenario): Finding | undefined =>
  cardsOf(scenario).reduce<Finding | undefined>(
    (found, card) => found ?? trapOf(kinds, scenario, card.name),
    undefined,
  );
