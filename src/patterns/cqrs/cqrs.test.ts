// @quick
import { describe, expect, it } from 'vitest';
import { append, createEventStore, type DomainEvent, type StoredEvent } from '../event-sourcing/index';
import {
  acknowledge,
  BUGS_OF_POLICY,
  createReadModel,
  fold,
  giveUp,
  inFlight,
  next,
  initialValue,
  query,
  subscribe,
  project,
  waiting,
  type ApplyPolicy,
  type ReadModel,
  type ModelKind,
} from './index';

const SHOWS: readonly ModelKind[] = ['names', 'followers', 'balances'];

/** A small random generator, so that the cases are the same every time. */
function randomOf(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 8) / 2 ** 24;
  };
}

function event(type: string, data: DomainEvent['data'] = {}): DomainEvent {
  return { type, schema: 3, data };
}

/** Events of three accounts in the order of their store. */
function logOf(random: () => number, length = 40): readonly StoredEvent[] {
  const store = createEventStore();
  for (let i = 0; i < length; i++) {
    const kinds = [
      event('Renamed', { name: `name ${i}` }),
      event('Followed'),
      event('Deposited', { cents: 100 + i }),
      event('Withdrawn', { cents: 10 + i }),
    ];
    const stream = `account-${Math.floor(random() * 3)}`;
    const events = [kinds[Math.floor(random() * kinds.length)]];
    append(store, { stream, expected: -1, events, command: 0, basedOn: 0 }, i);
  }
  return store.all.items;
}

/** The result of the events of an account up to a version. */
function truth(log: readonly StoredEvent[], shows: ModelKind, stream: string, upTo = Infinity): unknown {
  return log
    .filter((one) => one.stream === stream && one.version <= upTo)
    .reduce((value, one) => fold(shows, value, one), initialValue(shows));
}

function entriesOf(model: ReadModel): unknown {
  return Object.fromEntries([...model.entries].map(([stream, { value }]) => [stream, value]));
}

/** All events in another order, some of them twice. */
function disordered(log: readonly StoredEvent[], random: () => number, twice: number): StoredEvent[] {
  const all = log.flatMap((one) => (random() < twice ? [one, one] : [one]));
  return all
    .map((one) => ({ one, at: random() }))
    .sort((a, b) => a.at - b.at)
    .map(({ one }) => one);
}

function built(events: readonly StoredEvent[], shows: ModelKind, intake: ApplyPolicy): ReadModel {
  const model = createReadModel();
  for (const one of events) project(model, shows, one, BUGS_OF_POLICY[intake]);
  return model;
}

describe('read model', () => {
  it('[CQ1] takes the next event in, and a known one changes nothing', () => {
    const log = logOf(randomOf(1));
    const model = createReadModel();
    expect(log.map((one) => project(model, 'balances', one))).toEqual(log.map(() => 'applied'));
    const before = entriesOf(model);
    expect(log.map((one) => project(model, 'balances', one))).toEqual(log.map(() => 'duplicate'));
    expect(entriesOf(model)).toEqual(before);
    expect(model.received).toBe(log.length);
  });

  it('[CQ2] keeps what comes too early aside, once, and takes it in when it is its turn', () => {
    const [first, second, third] = logOf(randomOf(2)).filter(({ stream }) => stream === 'account-0');
    const model = createReadModel();
    expect([third, second, third, first].map((one) => project(model, 'followers', one))).toEqual([
      'buffered',
      'buffered',
      'duplicate',
      'applied',
    ]);
    expect(model.entries.get('account-0')?.version).toBe(3);
    expect([model.buffered.size, model.received]).toEqual([0, 3]);
  });

  it.each(SHOWS)(
    '[CQ3] of %s is what the log comes to, in whatever order events come and how often',
    (shows) => {
      const wrong: unknown[] = [];
      for (let seed = 1; seed <= 100; seed++) {
        const random = randomOf(seed);
        const log = logOf(random);
        const model = createReadModel();
        for (const one of disordered(log, random, 0.3)) {
          project(model, shows, one);
          const { version = 0, value } = model.entries.get(one.stream) ?? {};
          if (value !== truth(log, shows, one.stream, version)) wrong.push({ seed, version, value });
        }
        if (!isRight(model, log, shows) || model.buffered.size > 0 || model.received !== log.length)
          wrong.push(seed);
      }
      expect(wrong).toEqual([]);
    },
  );

  /** Tells whether the read model equals the result of the log. */
  function isRight({ entries }: ReadModel, log: readonly StoredEvent[], shows: ModelKind): boolean {
    return [...entries].every(([stream, { value }]) => value === truth(log, shows, stream));
  }

  /** The number of cases out of 100 in which a read model ends with a wrong value. */
  function wrong(shows: ModelKind, intake: ApplyPolicy, faults: { order: boolean; twice: number }): number {
    return Array.from({ length: 100 }, (_, seed) => seed + 1).filter((seed) => {
      const random = randomOf(seed);
      const log = logOf(random);
      const repeated = log.flatMap((one) => (random() < faults.twice ? [one, one] : [one]));
      const events = faults.order ? disordered(log, random, faults.twice) : repeated;
      return !isRight(built(events, shows, intake), log, shows);
    }).length;
  }

  it('[CQ4] that takes in whatever is newer is right for names and wrong for sums', () => {
    const faults = { order: true, twice: 0.3 };
    expect(wrong('balances', 'newer', faults)).toBeGreaterThan(90);
    expect(wrong('followers', 'newer', faults)).toBeGreaterThan(90);
    expect(wrong('balances', 'newer', { order: false, twice: 0.3 })).toBe(0);
  });

  it('[CQ5] that takes in whatever comes: repeats harm a sum and no name, order harms a name and no sum', () => {
    const [twice, order] = [
      { order: false, twice: 0.3 },
      { order: true, twice: 0 },
    ];
    expect(wrong('balances', 'any', twice)).toBeGreaterThan(90);
    expect(wrong('followers', 'any', twice)).toBeGreaterThan(50);
    expect(wrong('names', 'any', twice)).toBe(0);
    expect(wrong('names', 'any', order)).toBeGreaterThan(50);
    expect(wrong('balances', 'any', order)).toBe(0);
    expect(wrong('followers', 'any', order)).toBe(0);
  });

  it('[CQ6] answers a question for a version once it has it', () => {
    const { entries } = built(logOf(randomOf(3), 10), 'balances', 'next');
    const { version = 0, value } = entries.get('account-1') ?? {};
    expect(query(entries, 'balances', 'account-1', version)).toEqual({ version, value });
    expect(query(entries, 'balances', 'account-1', version + 1)).toBeNull();
    expect(query(entries, 'balances', 'nobody')).toEqual({ version: 0, value: 0 });
  });
});

describe('subscription', () => {
  const limits = { batch: 3, window: 2 };

  it('[CQ8] hands out what is there without a gap, in so many deliveries', () => {
    const one = subscribe(4, 1);
    expect(next(one, 4, limits)).toBeNull();
    expect([next(one, 12, limits), next(one, 12, limits), next(one, 12, limits)]).toMatchObject([
      { first: 5, last: 7 },
      { first: 8, last: 10 },
      null,
    ]);
    expect([waiting(one, 12), inFlight(one)]).toEqual([2, 6]);
    acknowledge(one, 8);
    expect(next(one, 12, limits)).toMatchObject({ first: 11, last: 12 });
  });

  it('[CQ9] a delivery ends once', () => {
    const one = subscribe(0, 1);
    next(one, 3, limits);
    expect(acknowledge(one, 1)).toMatchObject({ last: 3 });
    expect(acknowledge(one, 1)).toBeNull();
    expect(giveUp(one, 1)).toBe(0);
    expect([one.delivered, one.lost]).toEqual([3, 0]);
  });

  it('[CQ7] published = delivered + waiting + in flight + lost, whatever happens', () => {
    let missing = 0;
    for (let seed = 1; seed <= 300; seed++) {
      const random = randomOf(seed);
      const one = subscribe(0, 1);
      let newest = 0;
      for (let i = 0; i < 60; i++) {
        const first = 1 + Math.floor(random() * newest);
        const what = Math.floor(random() * 4);
        if (what === 0) newest += Math.floor(random() * 5);
        else if (what === 1) next(one, newest, limits);
        else if (what === 2) acknowledge(one, first);
        else giveUp(one, first);
        const known = one.delivered + waiting(one, newest) + inFlight(one) + one.lost;
        missing += Math.abs(newest - known);
      }
    }
    expect(missing).toBe(0);
  });
});
