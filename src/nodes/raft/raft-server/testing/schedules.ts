/** Random faults for a cluster, from a seed: crashes, pauses, bad links, partitions, and jumping clocks. */
import type { ActionName, Input } from '../../../../kernel/shared/input';
import { at, during } from '../../../../kernel/testing/tiny';
import { serverIds, type ClusterParts } from './cluster';

/** A small random generator for tests: numbers on [0, 1). */
export function randomOf(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
  };
}

export type Schedule = {
  parts: ClusterParts;
  inputs: Input[];
};

type Fault = (
  random: () => number,
  servers: readonly string[],
) => [action: ActionName, target: string, arg?: number];

function one<T>(random: () => number, from: readonly T[]): T {
  return from[Math.floor(random() * from.length)];
}

function linkOf(random: () => number, servers: readonly string[]): string {
  const from = one(random, servers);
  const to = one(
    random,
    servers.filter((id) => id !== from),
  );
  return `${from}${random() < 0.5 ? '->' : '<->'}${to}`;
}

const FAULTS: Readonly<Record<string, Fault>> = {
  crash: (random, servers) => ['crash', one(random, servers)],
  pause: (random, servers) => ['pause', one(random, servers)],
  loss: (random, servers) => ['loss', linkOf(random, servers), 0.1 + 0.6 * random()],
  duplicate: (random, servers) => ['duplicate', linkOf(random, servers), 0.5],
  reorder: (random, servers) => ['reorder', linkOf(random, servers), 0.5],
  cut: (random, servers) => ['cut', linkOf(random, servers)],
  isolate: (random, servers) => ['isolate', one(random, servers)],
  skew: (random, servers) => ['skew', one(random, servers), Math.round((random() - 0.5) * 800_000)],
  partition: (random, servers) => {
    const side = servers.filter(() => random() < 0.5);
    const others = servers.filter((id) => !side.includes(id));
    return side.length > 0 && others.length > 0
      ? ['partition', `${side.join(',')} | ${others.join(',')}`]
      : ['isolate', servers[0]];
  },
};

/** A cluster and its faults up to a time. Every seed leaves out some kinds of faults. */
export function scheduleOf(seed: number, untilMs: number): Schedule {
  const random = randomOf(seed);
  const servers = serverIds(random() < 0.5 ? 3 : 5);
  const kinds = Object.values(FAULTS).filter(() => random() < 0.6);
  const inputs: Input[] = [];
  for (let count = 3 + Math.floor(random() * 9); count > 0 && kinds.length > 0; count--) {
    const [action, target, ...args] = one(random, kinds)(random, servers);
    const fromMs = Math.floor(random() * untilMs);
    const toMs = Math.min(untilMs, fromMs + 50 + Math.floor(random() * 900));
    const values = args.filter((arg) => arg !== undefined);
    inputs.push({ ...during(fromMs, toMs, action, target, ...values), id: `f${count}` });
  }
  const reads = one(random, ['log', 'readIndex']);
  return {
    parts: {
      seed,
      servers: servers.length,
      clients: 2,
      server: {
        reads,
        preVote: random() < 0.5,
        checkQuorum: random() < 0.5,
        conflictHints: random() < 0.5,
        snapshotEntries: one(random, [0, 0, 5, 20]),
        diskMs: one(random, [0, 0, 3]),
      },
      client: { thinkTimeMs: 40, attemptTimeoutMs: 200, giveUpAfterMs: 1500, keys: 2 },
      link: { latencyMs: 5, ordered: random() < 0.5 },
    },
    inputs,
  };
}

/**
 * Figure 8 of the paper with real servers: in term 3 an entry of term 1 is on a majority, and there is another entry
 * of term 2 at the same index.
 */
export const FIGURE_8: Schedule = {
  parts: {
    clients: 2,
    server: { noOp: false, electionTimeoutMinMs: 10_000, electionTimeoutMaxMs: 20_000 },
    client: { sessions: 0, attemptTimeoutMs: 60_000 },
  },
  inputs: [
    at(100, 'do', 's1', 'forceTimeout'),
    at(200, 'do', 'c1', 'write'),
    // Only s1 and s2 have index 2.
    during(300, 450, 'partition', 's1,s2 | s3,s4,s5'),
    at(310, 'do', 'c1', 'write'),
    during(400, 650, 'crash', 's1'),
    // s5 is elected without this entry, and creates its own one at index 2.
    at(500, 'do', 's5', 'forceTimeout'),
    during(517, 1000, 'partition', 's5 | s1,s2,s3,s4'),
    at(530, 'do', 'c2', 'write'),
    during(600, 850, 'crash', 's5'),
    // s1 returns, leads term 3, and copies its entry at index 2 to the others.
    at(700, 'do', 's1', 'forceTimeout'),
    at(750, 'do', 's1', 'forceTimeout'),
    during(840, 2000, 'crash', 's1'),
    // s5 leads term 4, because its last entry has a later term than those of the others.
    at(1100, 'do', 's5', 'forceTimeout'),
    at(1150, 'do', 's5', 'forceTimeout'),
  ],
};

/**
 * Leaders that change as fast as in figure 8: each is elected by force, and soon crashes or is isolated with a few
 * others.
 */
export function upheavalOf(seed: number): Schedule {
  const random = randomOf(seed);
  const servers = serverIds(5);
  const inputs: Input[] = [];
  for (let ms = 100; ms < 2_000; ms += 60) {
    const leader = one(random, servers);
    inputs.push(at(ms, 'do', leader, 'forceTimeout'), at(ms + 15, 'do', leader, 'forceTimeout'));
    const side = servers.filter((id) => id === leader || random() < 0.3);
    const others = servers.filter((id) => !side.includes(id));
    const cutMs = ms + 11 + Math.floor(random() * 25);
    if (others.length > 0)
      inputs.push(during(cutMs, ms + 58, 'partition', `${side.join(',')} | ${others.join(',')}`));
    if (random() < 0.7) inputs.push(during(ms + 45, ms + 60 + Math.floor(random() * 100), 'crash', leader));
  }
  return {
    parts: {
      seed,
      clients: 2,
      server: {
        noOp: false,
        electionTimeoutMinMs: 10_000,
        electionTimeoutMaxMs: 20_000,
        heartbeatIntervalMs: 20,
      },
      client: { sessions: 1, thinkTimeMs: 60, writeRatio: 1, attemptTimeoutMs: 40, retryAfterMs: 10 },
      link: { latencyMs: 3 },
    },
    inputs,
  };
}
