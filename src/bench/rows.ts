/** The rows of the benchmark's table: the measured number, its comparison, and the goal. */
import { labRows } from './lab-rows';
import { median } from './measure';
import { beliefMatrix, longTasks, manyParts, openedCards, smoothness, workWhilePaused } from './page-rows';
import type { Place, Stage } from './places';
import { inNode } from './places';
import type { PairRow, SingleRow } from './row';
import { sizes } from './sizes';

/** The longest allowed jump to any earlier moment, in milliseconds. */
const SEEK_MS = 50;
const SEEK_RUNS = 3;
/** Lookups on a hash ring, in millions per second. */
const LOOKUPS_M = 5;
/** A sweep of 20 points × 20 seeds of a minute. The goal is for two cores; one core takes twice as long. */
const SWEEP_CORES = 2;
const SWEEP_SEC = 60;
/** *Break it for me* on ten parts, with as many cores. */
const REPORT_SEC = 10;
/** Retry storms and shard splits run at least in real time. */
const REAL_PACE = 1;
/** The longest allowed check of a history with 1,000 operations, in milliseconds. */
const CHECK_MS = 300;
/** The longest allowed time for all evictions with a million reads each, on one core, in seconds. */
const RACE_SEC = 3;
/** The longest allowed rebuild of a projection with a million events, in seconds. */
const REBUILD_SEC = 2;
/** The lowest speed of a worker in Chromium, as a ratio to Node. */
const CHROMIUM_RATIO = 0.75;

/** Rows with comparisons to other libraries, then the same cases in both engines. */
export function pairRows(stage: Stage): PairRow[] {
  const node = inNode(stage.setting);
  const against = (name: string, ours: string, peer: string, atLeast: number): PairRow => ({
    name,
    ours: () => node(ours),
    peer: () => node(peer),
    atLeast,
    rounds: 5,
  });
  const inBoth = (name: string, one: string): PairRow => ({
    name: `Chromium worker ÷ Node: ${name}`,
    ours: () => stage.inChromium(one),
    peer: () => node(one),
    atLeast: CHROMIUM_RATIO,
    rounds: 3,
  });
  return [
    against('queue, 1,000 pending ÷ tinyqueue', 'hold-1000', 'hold-1000-tinyqueue', 2.3),
    against('queue, 100,000 pending ÷ tinyqueue', 'hold-100000', 'hold-100000-tinyqueue', 3.5),
    against('kernel, eight node kinds, 1,000 pending ÷ simjs', 'kinds-1000', 'kinds-1000-simjs', 3),
    against('M/M/1, bare kernel ÷ simjs', 'mm1-bare', 'mm1-simjs', 8),
    against('M/M/1, whole stack ÷ simjs', 'mm1-stack', 'mm1-simjs', 1),
    against('timer resets, 1,000 nodes ÷ object heap', 'resets', 'resets-heap', 3),
    against('LRU, 1,000,000 reads ÷ lru-cache', 'lru', 'lru-peer', 1),
    inBoth('queue, 1,000 pending', 'hold-1000'),
    inBoth('queue, 100,000 pending', 'hold-100000'),
    inBoth('kernel, eight node kinds', 'kinds-1000'),
    inBoth('M/M/1, bare kernel', 'mm1-bare'),
    inBoth('M/M/1, whole stack', 'mm1-stack'),
    inBoth('timer resets', 'resets'),
  ];
}

/** Rows of the page, of jumps in time, and of the size of loaded files. */
export function singleRows(stage: Stage): SingleRow[] {
  const seek = (where: string, place: Place, run = '1,000,000 events', one = 'seek'): SingleRow => ({
    name: `seek in ${run}, slowest, ${where}`,
    goal: `< ${SEEK_MS} ms`,
    measure: async () => {
      const runs: number[] = [];
      while (runs.length < SEEK_RUNS) runs.push(await place(one));
      const ms = median(runs);
      return { says: `${ms.toFixed(1)} ms`, met: ms < SEEK_MS };
    },
  });
  const runs = (name: string, one: string, atLeast: number): SingleRow => ({
    name,
    goal: `≥ ${atLeast.toLocaleString('en')} runs/s`,
    measure: async () => {
      const rate = await inNode(stage.setting)(one);
      return { says: `${Math.round(rate).toLocaleString('en')} runs/s`, met: rate >= atLeast };
    },
  });
  const atPace = (name: string, one: string): SingleRow => ({
    name: `${name}, Node`,
    goal: `≥ ${REAL_PACE} × real time`,
    measure: async () => {
      const pace = await inNode(stage.setting)(one);
      return { says: `${pace.toFixed(2)} ×`, met: pace >= REAL_PACE };
    },
  });
  const check: SingleRow = {
    name: 'linearizability of 1,000 operations, 10 clients, 20 keys, Node',
    goal: `< ${CHECK_MS} ms`,
    measure: async () => {
      const ms = await inNode(stage.setting)('checker');
      return { says: `${ms.toFixed(1)} ms`, met: ms < CHECK_MS };
    },
  };
  return [
    check,
    evictions(stage),
    rebuild(stage),
    atPace('retry storm, 100,000 requests a second', 'retry-storm'),
    atPace('log of 12 partitions, 50,000 records a second', 'partitioned-log'),
    atPace('split of a shard, 100,000 rows under 10,000 writes a second', 'shard-split'),
    onCores(stage, 'sweep of 20 points × 20 seeds of 60 s', 'sweep', SWEEP_SEC),
    onCores(stage, 'report on ten parts', 'report', REPORT_SEC),
    verdict(stage, 'bad', 1),
    verdict(stage, 'good', 5),
    exercise(stage, 'tempting', 'slowest tempting solution is told, 1 core', 1, 3),
    exercise(stage, 'raft', '100 seeds of a right Raft, 2 cores', 2, 20),
    lookups(stage),
    runs('Raft from start to second leader, with hash and promises', 'raft-search', 5_000),
    runs('Raft from start to second leader, with windows and trace too', 'raft-whole', 4_000),
    runs('Paxos from start to a chosen value, with hash and promises', 'paxos-search', 5_000),
    runs('Zab from election to open leader, with hash and promises', 'zab-elections', 5_000),
    seek('Node', inNode(stage.setting)),
    seek('Chromium worker', stage.inChromium),
    seek('Node', inNode(stage.setting), 'exercises: Raft', 'seek-raft'),
    seek('Node', inNode(stage.setting), 'exercises: 25 nodes', 'seek-thrift'),
    smoothness(stage),
    manyParts(stage),
    beliefMatrix(stage),
    ...openedCards(stage),
    longTasks(stage),
    workWhilePaused(stage),
    ...sizes(stage),
    ...labRows(stage),
  ];
}

function onCores({ setting }: Stage, name: string, one: string, mostSec: number): SingleRow {
  return {
    name: `${name}, 2 cores, Node`,
    goal: `< ${mostSec} s`,
    measure: async () => {
      const seconds = (await inNode(setting)(one)) / SWEEP_CORES;
      return { says: `${seconds.toFixed(1)} s`, met: seconds < mostSec };
    },
  };
}

function lookups({ setting }: Stage): SingleRow {
  return {
    name: 'ring lookup, 10 nodes with 200 points each, Node',
    goal: `≥ ${LOOKUPS_M} M/s`,
    measure: async () => {
      const rate = await inNode(setting)('ring-lookup');
      return { says: `${rate.toFixed(1)} M/s`, met: rate >= LOOKUPS_M };
    },
  };
}

function evictions({ setting }: Stage): SingleRow {
  return {
    name: 'all evictions, 1,000,000 reads each, one core, Node',
    goal: `< ${RACE_SEC} s`,
    measure: async () => {
      const seconds = await inNode(setting)('evictions');
      return { says: `${seconds.toFixed(2)} s`, met: seconds < RACE_SEC };
    },
  };
}

function rebuild({ setting }: Stage): SingleRow {
  return {
    name: 'projection built again from 1,000,000 events, Node',
    goal: `< ${REBUILD_SEC} s`,
    measure: async () => {
      const seconds = await inNode(setting)('rebuild');
      return { says: `${seconds.toFixed(2)} s`, met: seconds < REBUILD_SEC };
    },
  };
}

function exercise(stage: Stage, id: string, what: string, cores: number, goalSec: number): SingleRow {
  return {
    name: `exercises: ${what}, Node`,
    goal: `< ${goalSec} s`,
    measure: async () => {
      const seconds = (await inNode(stage.setting)(`exercise-${id}`)) / cores;
      return { says: `${seconds.toFixed(1)} s`, met: seconds < goalSec };
    },
  };
}

function verdict(stage: Stage, design: 'bad' | 'good', goalSec: number): SingleRow {
  return {
    name: `slowest verdict of a challenge on a ${design} design, 2 cores, Node`,
    goal: `< ${goalSec} s`,
    measure: async () => {
      // The first two seeds run on one core, and a bad design has no more.
      const seconds = (await inNode(stage.setting)(`verdict-${design}`)) / (design === 'bad' ? 1 : 2);
      return { says: `${seconds.toFixed(1)} s`, met: seconds < goalSec };
    },
  };
}
