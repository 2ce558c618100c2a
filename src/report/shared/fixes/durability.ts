/** The edits that keep acknowledged writes through a failure. */
import { convert } from '../../../builder/edits';
import { valuesOf } from '../../../builder/kinds';
import { drawnLinks } from '../../../builder/links';
import { setCount, setManaged } from '../../../builder/members';
import { andThen, type Edit } from '../../../builder/settle';
import type { ParamValues } from '../../../kernel/shared/params';
import { cardOf, type DrawnCard } from '../../../scenario/cards/cards';
import { linksInto, set, valuesAt, type Case, type Idea, type Step, type System } from './ideas';

/** How long the primary of a pair waits for its only replica before it goes on alone. */
const FALL_BACK_MS = 500;
const APPLY_UTILISATION = 0.4;

export const isObjectStore = ({ part }: DrawnCard): boolean => part?.id === 'object-store';

export const isDatabase = (card: DrawnCard): boolean =>
  (card.front.kind === 'database' && !isObjectStore(card)) || card.part?.id === 'replica';

/**
 * Whether each instance keeps the only copy of its data in memory: a queue without a disk, or a cache that is the only
 * store of a caller. More instances split that data, and a crash still deletes a share of it.
 */
export function holdsOnlyCopyInMemory(system: System, card: DrawnCard): boolean {
  const { standby, memoryOnly, database } = valuesAt(system, card.name);
  if (standby !== false) return false;
  if (card.front.kind !== 'cache') return memoryOnly === true;
  const links = drawnLinks(system.kinds, system.scenario);
  const isStore = ({ part }: Partial<DrawnCard> = {}): boolean =>
    part?.family === 'Data' && part.id !== 'cache';
  const hasOtherStore = (caller: string): boolean =>
    links.some(({ from, to }) => from === caller && isStore(cardOf(system.scenario, to)));
  return database === '' && linksInto({ ...system, card }).some(({ from }) => !hasOtherStore(from));
}

export const MANAGED_CATCH =
  'The report assumes that a managed service stays available, and does not break it.';

/** An object store has no primary to fail over from. Its redundancy is that of a provider. */
export function usingManagedStore({ kinds, card, needs, isRestricted = false }: Case): Idea[] {
  if (!isObjectStore(card) || needs !== null || isRestricted) return [];
  return [
    {
      says: `Use a managed object store for ${card.name}`,
      means: 'a managed service',
      why: 'The provider keeps each file on several machines.',
      catch: MANAGED_CATCH,
      steps: [(now) => setManaged(kinds, now, card.name, true)],
    },
  ];
}

/** The replication settings of a card, in a form that loses no write and waits for no dead replica. */
function safeSettings(values: Partial<ParamValues>, count: number, isRestricted: boolean): ParamValues {
  const isAsync = values.waitsFor === 'none';
  const acks = values.waitsFor === 'some' ? Number(values.waitsForCount) : 1;
  return {
    waitsFor: 'some',
    ...(values.waitsFor !== 'some' && values.waitsForCount !== 1 && { waitsForCount: 1 }),
    // Each write would wait for the next batch.
    ...(isAsync && !isRestricted && values.shipEveryMs !== 0 && { shipEveryMs: 0 }),
    ...(count - 2 < acks && values.fallsBackMs === 0 && { fallsBackMs: FALL_BACK_MS }),
  };
}

/** A replica applies one write after the other, so a new one must be fast enough for all that clients send. */
function keepingUp({ kinds, scenario }: System, values: Partial<ParamValues>): ParamValues {
  const writesPerSec = scenario.nodes
    .map((node): Partial<ParamValues> => valuesOf(kinds, node))
    .reduce((sum, { ratePerSec = 0, writeRatio = 0 }) => sum + Number(ratePerSec) * Number(writeRatio), 0);
  const affordableMs = (APPLY_UTILISATION * 1000) / writesPerSec;
  return affordableMs < Number(values.applyTimeMs)
    ? { applyTimeMs: Number(affordableMs.toPrecision(1)) }
    : {};
}

/** Gives a database so many replicas, the primary included. They are semi-synchronous, or a failover would lose writes. */
export function replicationSteps(system: System, { name, front }: DrawnCard, count: number): Step[] {
  const { kinds, isRestricted = false } = system;
  const synchronize: Step = (scenario) => {
    const members = cardOf(scenario, name)?.members ?? [];
    const values = valuesOf(kinds, members[0]);
    const isNew = front.kind === 'database' && !isRestricted;
    const settings = {
      ...safeSettings(values, count, isRestricted),
      ...(isNew && keepingUp(system, values)),
    };
    return Object.entries(settings)
      .map(([param, value]) => set(kinds, members[0].group ?? members[0].id, param, value))
      .reduce<Edit>(andThen, { ok: true, value: scenario });
  };
  return [
    ...(front.kind === 'database' ? ([(now) => convert(kinds, now, name, 'replica')] satisfies Step[]) : []),
    (now) => setCount(kinds, now, name, count),
    synchronize,
  ];
}

export const replicationCatch = (count: number): string =>
  count > 2
    ? 'Each write waits for one replica.'
    : `Each write waits for the replica. After ${FALL_BACK_MS} ms without it, the primary goes on with a single copy.`;

function replicating(one: Case): Idea[] {
  const { name, count, members } = one.card;
  const { waitsFor } = valuesOf(one.kinds, members[0]);
  const idea = { catch: replicationCatch(count), steps: replicationSteps(one, one.card, count) };
  if (waitsFor === 'none') {
    const why = 'A write is acknowledged only when a replica has it, so a failover loses none.';
    const says = `Make the replication of ${name} semi-synchronous`;
    return one.losesWrites
      ? [{ ...idea, says, why, isDurable: true, means: 'semi-synchronous replication' }]
      : [];
  }
  const says =
    waitsFor === 'all' && count > 2
      ? `Let ${name} wait for one replica, not for all`
      : `Let the primary of ${name} go on alone when no replica responds`;
  return [
    {
      ...idea,
      says,
      why: 'Writes no longer wait for a dead replica.',
      means: 'not waiting for a dead replica',
    },
  ];
}

/** A replica that has fallen behind must catch up before it can take over. */
function applyingFaster(one: Case): Idea[] {
  const { name, members } = one.card;
  const values = valuesOf(one.kinds, members[0]);
  return Object.entries(keepingUp(one, values)).map(([param, ms]) => ({
    says: `Let the replicas of ${name} apply a write in ${String(ms)} ms, not ${String(values.applyTimeMs)}`,
    means: 'faster replicas',
    why: 'They keep up with the primary, so one of them can take over at once.',
    catch: 'That takes faster disks or parallel apply, whose price is not counted.',
    isUnpriced: true,
    steps: [set(one.kinds, members[0].group ?? members[0].id, param, ms)],
  }));
}

export function keepingWrites(one: Case): Idea[] {
  const { kinds, card, needs, losesWrites = false } = one;
  if (needs !== null) return [];
  if (card.part?.id === 'replica') return card.count > 1 ? [...applyingFaster(one), ...replicating(one)] : [];
  if (!losesWrites || valuesAt(one, card.name).memoryOnly !== true) return [];
  const [says, why] = [`Let ${card.name} store its messages on disk`, 'They wait there until it is back.'];
  return [
    {
      says,
      why,
      means: 'storing on disk',
      isDurable: true,
      steps: [set(kinds, card.name, 'memoryOnly', false)],
    },
  ];
}

/** A consumer that dies loses the messages that were delivered to it at most once. */
export function redelivering(one: Case, queues: readonly string[]): Idea[] {
  return queues
    .filter((name) => valuesAt(one, name).delivery === 'atMostOnce')
    .map((name) => ({
      says: `Let ${name} deliver each message at least once`,
      means: 'at-least-once delivery',
      isDurable: true,
      why: 'A message that its consumer did not finish is delivered again.',
      catch: 'A message can be processed twice.',
      steps: [set(one.kinds, name, 'delivery', 'atLeastOnce')],
    }));
}
