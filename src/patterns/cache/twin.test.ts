// @quick
/** Compares every eviction rule with a simple reference cache that sorts a plain list, over random operations. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { copyPlain, findNonPlainData } from '../../kernel/plain';
import {
  EVICTION_POLICIES,
  clear,
  createCache,
  entriesOf,
  fill,
  lease,
  lookup,
  peek,
  remove,
  resize,
  sizeOf,
  store,
  storeIfNewer,
  type CacheOptions,
  type CacheState,
  type EvictionPolicy,
} from '.';
import { changeCapacity, enter, knowNothing, leave, use, VICTIMS, type Known } from './testing/naive-rules';

type Options = Required<CacheOptions> & { policy: EvictionPolicy };

/** The twin cannot foretell the victims of these rules, and takes those of the cache. */
function isByChance(policy: EvictionPolicy): policy is 'random' | 'sampledLru' {
  return policy === 'random' || policy === 'sampledLru';
}

type TwinEntry = {
  key: number;
  value: number;
  version: number;
  expiresAtUs: number;
};

/** A simple cache: a list of entries, with all data that a simple rule may need. */
class Twin {
  entries: TwinEntry[] = [];
  leases = new Map<number, number>();
  options: Options;
  known: Known;

  constructor(options: Options) {
    this.options = { ...options };
    this.known = knowNothing(options.capacity);
  }

  find(key: number): TwinEntry | undefined {
    return this.entries.find((entry) => entry.key === key);
  }

  live(key: number, nowUs: number): TwinEntry | undefined {
    return this.entries.find((entry) => entry.key === key && nowUs < entry.expiresAtUs);
  }

  drop(key: number): void {
    if (this.find(key)) leave(this.known, key);
    this.entries = this.entries.filter((entry) => entry.key !== key);
  }

  lookup(key: number, nowUs: number): string {
    const entry = this.find(key);
    if (!entry) return 'miss';
    if (!this.live(key, nowUs)) {
      this.drop(key);
      return `expired ${entry.value}`;
    }
    const sliding = this.options.ttlMode === 'sliding';
    use(this.known, key, sliding);
    if (sliding) entry.expiresAtUs = nowUs + this.options.ttlUs;
    return `hit ${entry.value}`;
  }

  /** @param chosen the key that the tested cache evicted; the reference cache uses it only under `random` */
  store(key: number, value: number, version: number, nowUs: number, chosen: number | null): number | null {
    this.leases.delete(key);
    const expiresAtUs = nowUs + this.options.ttlUs;
    const present = this.live(key, nowUs);
    if (present) {
      Object.assign(present, { value, version, expiresAtUs });
      use(this.known, key, true);
      return null;
    }
    this.drop(key);
    const evicted = this.entries.length >= this.options.capacity ? this.evict(chosen, key) : null;
    this.entries.push({ key, value, version, expiresAtUs });
    enter(this.known, key);
    return evicted;
  }

  evict(chosen: number | null, comer: number | null): number | null {
    const { policy } = this.options;
    const victim = isByChance(policy) ? chosen : VICTIMS[policy](this.known, comer);
    const before = this.entries.length;
    if (victim !== null) this.drop(victim);
    return this.entries.length === before ? null : victim;
  }

  /** Keys in the order in which evictions would take them. */
  order(): number[] {
    const copy = new Twin(this.options);
    copy.entries = this.entries.slice();
    copy.known = copyPlain(this.known);
    const keys: number[] = [];
    while (copy.entries.length > 0) keys.push(copy.evict(copy.entries[0].key, null) ?? -1);
    return keys;
  }
}

const MAX_CAPACITY = 7;

type Op =
  | { do: 'lookup' | 'store' | 'ifNewer' | 'remove' | 'lease' | 'fill'; key: number; version: number }
  | { do: 'wait'; forUs: number }
  | { do: 'resize'; capacity: number }
  | { do: 'clear' };

const keyed = (names: readonly ('lookup' | 'store' | 'ifNewer' | 'remove' | 'lease' | 'fill')[]) =>
  fc.record({ do: fc.constantFrom(...names), key: fc.nat(9), version: fc.nat(3) });
const operation: fc.Arbitrary<Op> = fc.oneof(
  { weight: 20, arbitrary: keyed(['lookup', 'lookup', 'store']) },
  { weight: 4, arbitrary: keyed(['ifNewer', 'remove', 'lease', 'fill']) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('wait' as const), forUs: fc.nat(40) }) },
  {
    weight: 1,
    arbitrary: fc.record({
      do: fc.constant('resize' as const),
      capacity: fc.integer({ min: 1, max: MAX_CAPACITY }),
    }),
  },
  { weight: 1, arbitrary: fc.constant<Op>({ do: 'clear' }) },
);

/** Both caches, the clock and the random numbers of one run. */
class Pair {
  state: CacheState<number>;
  twin: Twin;
  nowUs = 0;
  stored = 0;
  draws = 0;

  constructor(options: Options) {
    this.state = createCache<number>(options);
    this.twin = new Twin(options);
  }

  random = (): number => (this.draws++ * 0.618) % 1;

  apply(op: Op): void {
    const { state, twin, nowUs, random } = this;
    if (op.do === 'wait') this.nowUs += op.forUs;
    else if (op.do === 'clear') {
      clear(state);
      for (const { key } of twin.entries) twin.drop(key);
      twin.leases.clear();
    } else if (op.do === 'resize') {
      const evicted = resize(state, op.capacity, random);
      twin.options.capacity = op.capacity;
      changeCapacity(twin.known, op.capacity);
      expect(evicted.map((key) => twin.evict(Number(key), null))).toEqual(evicted);
    } else if (op.do === 'lookup') {
      const found = lookup(state, op.key, nowUs);
      const says = found.outcome === 'miss' ? 'miss' : `${found.outcome} ${found.entry.value}`;
      expect(says).toBe(twin.lookup(op.key, nowUs));
    } else if (op.do === 'remove') {
      twin.leases.delete(op.key);
      expect(remove(state, op.key)).toBe(twin.find(op.key) !== undefined);
      twin.drop(op.key);
    } else if (op.do === 'lease') {
      const token = lease(state, op.key);
      expect(twin.leases.get(op.key) ?? token).toBe(token);
      twin.leases.set(op.key, token);
    } else this.applyStore(op.do, op.key, op.version);
  }

  applyStore(how: 'store' | 'ifNewer' | 'fill', key: number, version: number): void {
    const { state, twin, nowUs, random } = this;
    const value = this.stored++;
    const token = twin.leases.get(key);
    let allowed = true;
    let result: { stored: boolean; evicted: unknown };
    if (how === 'store') {
      result = { stored: true, evicted: store(state, key, value, nowUs, random, version) };
    } else if (how === 'ifNewer') {
      allowed = (twin.live(key, nowUs)?.version ?? -1) < version;
      result = storeIfNewer(state, key, value, nowUs, random, version);
    } else {
      allowed = token !== undefined;
      result = fill(state, key, value, token ?? state.lastToken, nowUs, random, version);
    }
    const chosen = result.evicted === null ? null : Number(result.evicted);
    const evicted = allowed ? twin.store(key, value, version, nowUs, chosen) : null;
    expect(result).toEqual({ stored: allowed, evicted });
  }

  compare(): void {
    const { state, twin } = this;
    expect(sizeOf(state)).toBeLessThanOrEqual(state.capacity);
    // Slots are reused: there are never more than the largest capacity, plus the unused place 0.
    expect(state.keys.length).toBeLessThanOrEqual(1 + MAX_CAPACITY);
    const listed = entriesOf(state).map((entry) => entry.key);
    if (isByChance(twin.options.policy)) expect(listed.toSorted()).toEqual(twin.order().toSorted());
    else expect(listed).toEqual(twin.order());
    const differing = twin.entries.filter((entry) =>
      (['key', 'value', 'version', 'expiresAtUs'] as const).some(
        (field) => peek(state, entry.key)?.[field] !== entry[field],
      ),
    );
    expect(differing).toEqual([]);
  }
}

// Without a size, fast-check draws histories of some ten operations, whatever the greatest length.
const history = fc.array(operation, { maxLength: 120, size: 'max' });
const capacity = fc.integer({ min: 1, max: MAX_CAPACITY });
const ttl = fc.constantFrom(
  { ttlUs: Infinity, ttlMode: 'absolute' as const },
  { ttlUs: 60, ttlMode: 'absolute' as const },
  { ttlUs: 60, ttlMode: 'sliding' as const },
);

describe.each(EVICTION_POLICIES)('%s and its naive twin', (policy) => {
  it('[CA1] [CA2] [CA3] [CA7] [CA10] [CA21] [CA22] [CA23] [CA24] [CA25] [CA26] agree after every operation, copies included', async () => {
    await fc.assert(
      fc.property(ttl, capacity, history, (life, size, ops) => {
        const pair = new Pair({ policy, capacity: size, ...life });
        for (const [index, op] of ops.entries()) {
          pair.apply(op);
          pair.compare();
          if (index % 13 === 0) {
            expect(findNonPlainData(pair.state)).toEqual([]);
            pair.state = copyPlain(pair.state);
          }
        }
      }),
      { numRuns: 20 },
    );
  });
});

describe.each(EVICTION_POLICIES.filter((policy) => !isByChance(policy)))('%s and its list', (policy) => {
  it('[CA10] [CA19] the list foretells the evictions', async () => {
    await fc.assert(
      fc.property(capacity, history, (size, ops) => {
        const pair = new Pair({ policy, capacity: size, ttlUs: Infinity, ttlMode: 'absolute' });
        for (const op of ops) pair.apply(op);
        const listed = entriesOf(pair.state).map((entry) => entry.key);
        const evicted = resize(pair.state, 1, pair.random);
        expect([...evicted, ...entriesOf(pair.state).map((entry) => entry.key)]).toEqual(listed);
        expect(pair.draws).toBe(0);
      }),
      { numRuns: 40 },
    );
  });
});
