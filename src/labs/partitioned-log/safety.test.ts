/**
 * Random faults: no invariant breaks. After the faults all copies are complete and equal, and consumers have read them
 * to the end.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import type { Input } from '../../kernel/shared/input';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { at } from '../../kernel/testing/tiny';
import { US_PER_S } from '../../kernel/shared/time';
import { nodeOf } from '../../kernel/world';
import type { CoordinatorState } from '../../nodes/partitioned-log/group-coordinator/index';
import type { BrokerState } from '../../nodes/partitioned-log/log-broker/index';
import type { ControllerState } from '../../nodes/partitioned-log/log-controller/state';
import type { ProducerState } from '../../nodes/partitioned-log/log-producer/index';
import { readLog } from '../../patterns/partitioned-log/index';
import { drawSchedule, faultMenu, type FaultMenu } from '../../run/search/schedule';
import { buildModel, type KnobValues } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import { inputsOf } from '../testing/runs';
import { lab } from './lab';

const BROKERS = ['b1', 'b2', 'b3'];

/** Fast consumers, which keep up while they also read old records. */
const QUICK: KnobValues = { 'consumers.serviceTimeMs': 5 };

/**
 * Faults begin and end in the first seconds. Then writes continue for a while. After that there is time to finish all
 * work.
 */
const FAULTS_SEC = 6;
const WRITES_SEC = 9;
const END_SEC = 18;

function modelWith(knobs: KnobValues): Model {
  return buildModel(builtIn, lab.scenario, knobs, lab.scenario.seed, lab.invariants);
}

function runOf(model: Model, seed: number, inputs: readonly Input[], untilSec: number): Simulation {
  const sim = new Simulation(model, { seed, without: ['windows', 'hash'] });
  sim.setInputs(inputs);
  sim.advance(untilSec * US_PER_S);
  return sim;
}

function stateIn(sim: Simulation, id: string): unknown {
  return nodeOf(sim.world, id)?.state;
}

/** The broken invariants, in words. */
function brokenIn(sim: Simulation): string[] {
  return invariantStatuses(sim)
    .filter(({ brokenAtUs }) => brokenAtUs >= 0)
    .map(({ says }) => says);
}

/** Problems that remain after a quiet period. */
function restlessIn(sim: Simulation): string[] {
  const { map } = (stateIn(sim, 'controller') as ControllerState).durable;
  const { group } = (stateIn(sim, 'group') as CoordinatorState).durable;
  const { open } = (stateIn(sim, 'producers') as ProducerState).durable;
  const found = open.size > 0 ? [`${open.size} records have no end`] : [];
  for (const [place, { leader, replicas, inSync }] of map.partitions.entries()) {
    const say = (what: string): number => found.push(`p${place} ${what}`);
    if (leader === '') say('has no leader');
    if (inSync.length < replicas.length) say(`has only ${inSync.join(' and ')} in sync`);
    const disks = BROKERS.map((id) => (stateIn(sim, id) as BrokerState).durable);
    const ends = disks.map(({ logs }) => logs[place].end);
    const marks = disks.map((disk) => disk.marks[place]);
    if (new Set([...ends, ...marks]).size > 1) say(`ends at ${ends.join()} with marks at ${marks.join()}`);
    if (Math.max(0, group?.committed[place] ?? 0) !== ends[0]) say('is not read to its end');
    const from = Math.max(...disks.map(({ logs }) => logs[place].start));
    const copies = disks.map(({ logs }) =>
      readLog(logs[place], from, Infinity, Infinity).flatMap(({ records }) => records.numbers),
    );
    if (new Set(copies.map((numbers) => numbers.join())).size > 1) say('has copies that differ');
    // Producers number their records in the order of creation.
    if (copies[0].some((number, i) => i > 0 && number <= copies[0][i - 1]))
      say('has a record twice, or out of its place');
  }
  return found;
}

interface Case {
  title: string;
  inputs: readonly string[];
  knobs?: KnobValues;
  seed?: number;
  /** Long enough to finish all work. */
  untilSec?: number;
}

/** Cases that random searches have found, each with the rule that was broken. */
const FOUND: readonly Case[] = [
  {
    title: '[PL16] a leader counts whom it has asked to let in',
    inputs: ['10200ms..14100ms isolate b1', '10s..16s latency b1<->b2 100ms'],
    seed: 3,
  },
  {
    title: '[PL16] and so it does when only one broker was away for a while',
    inputs: ['11.7s..14.55s isolate b1'],
    seed: 294,
  },
  {
    title: '[PL7] a broker comes back after its records are gone everywhere',
    inputs: ['5s..40s crash b3'],
    knobs: { 'brokers.retentionSec': 5 },
    untilSec: 60,
  },
  {
    title: '[PL8] a batch behind one that was given up is written once',
    inputs: ['10s..30200ms cut b1->producers'],
    seed: 1,
    untilSec: 60,
  },
  {
    title: '[PL18] who leads no more sends no consumer back',
    inputs: ['400ms..3.5s isolate b3', '1s..4.5s isolate c3', '3.5s..9s cut controller->b3'],
  },
  {
    title: '[PL11] the last in-sync replica leads again, though the controller was down when it came back',
    inputs: [
      '2s..8s crash b1',
      '2s..8s crash b2',
      '4s..9s cut b3->controller',
      '6s..9500ms crash controller',
    ],
  },
  {
    title: '[PL27] a commit that was overtaken stays void after a crash of the coordinator',
    inputs: [
      '240ms..1280ms latency c3->group +1s',
      '1200ms..2600ms reorder c3->group 50%',
      '1560ms..1840ms crash group',
    ],
    knobs: { ...QUICK, 'consumers.commitEveryMs': 0, 'producers.ratePerSec': 40 },
  },
  {
    title: '[PL29] who comes back with an empty disk does not lead, though the controller did not see it go',
    inputs: ['10s..14s crash controller', '12s leave b1', '13s join b1'],
  },
  {
    title: 'to read again what was lost once is not out of order',
    inputs: ['5s spike producers 5x 2s', '7200ms crash c1', '14s do group replay'],
    knobs: { 'consumers.commits': 'before' },
    untilSec: 60,
  },
];

describe('what was found once', { timeout: 60_000 }, () => {
  it.each(FOUND)('$title', ({ inputs, knobs = {}, seed = lab.scenario.seed, untilSec = 40 }) => {
    const stop = `${untilSec - 15}s spike producers 0x 60s`;
    const sim = runOf(modelWith(knobs), seed, inputsOf([...inputs, stop]), untilSec);
    expect([...brokenIn(sim), ...restlessIn(sim)]).toEqual([]);
  });
});

it('says that records are lost when the last in-sync replica comes back with an empty disk', () => {
  const away = ['b2', 'b3', 'c1', 'c2', 'c3'].map((id) => `5s..25s crash ${id}`);
  const sim = runOf(modelWith({}), 7, inputsOf([...away, '12s leave b1', '14s join b1']), 40);
  expect(brokenIn(sim)).toEqual([
    expect.stringMatching(/^\d+ records acknowledged, and then lost\.$/),
    expect.stringMatching(/^p0 was readable up to offset \d+; the log of its leader is empty\.$/),
    expect.stringMatching(/^p0 went back from offset \d+ to \d+\.$/),
  ]);
});

interface Field {
  title: string;
  /** A pattern for faults: an action and its target. */
  faults: RegExp;
  knobs: KnobValues;
}

const FIELDS: readonly Field[] = [
  { title: 'anywhere', faults: /./, knobs: {} },
  {
    title: 'between brokers and their controller, which hands leadership back all the time',
    faults: /^(crash|pause|isolate|latency|cut|reorder) \S*(b\d|controller)(?!\S*(c\d|group|producers))/,
    knobs: { 'controller.preferMs': 1000 },
  },
  {
    title: 'between producers and brokers, with batches that are given up',
    faults: /producers/,
    knobs: { 'producers.deliveryTimeoutMs': 1500 },
  },
  {
    title: 'anywhere, with records that are gone after a second',
    faults: /./,
    knobs: { 'brokers.retentionSec': 1, 'brokers.segmentRecords': 3 },
  },
];

/** The faults that match a pattern. Spikes are left out, because they only make queues longer. */
function menuFor(model: Model, faults: RegExp): FaultMenu {
  return faultMenu(model, true)
    .map((family) =>
      family.filter(({ action, target }) => action !== 'spike' && faults.test(`${action} ${target}`)),
    )
    .filter((family) => family.length > 0);
}

const SEEDS = isLong ? 1_000 : 20;

describe('random faults', { timeout: 1_200_000 }, () => {
  it.each(FIELDS)(`${SEEDS} seeds: $title`, ({ faults, knobs }) => {
    const model = modelWith({ ...QUICK, ...knobs });
    const menu = menuFor(model, faults);
    const rules = { untilUs: FAULTS_SEC * US_PER_S, maxFaults: 8, healed: true };
    const stop = at(WRITES_SEC * 1000, 'spike', 'producers', 0);
    const found: string[] = [];
    for (let seed = 1; seed <= SEEDS && found.length < 5; seed++) {
      const sim = runOf(model, seed, [...drawSchedule(menu, rules, seed), stop], END_SEC);
      const wrong = [...brokenIn(sim), ...restlessIn(sim)];
      if (wrong.length > 0) found.push(`seed ${seed}: ${wrong.join('; ')}`);
    }
    expect(found).toEqual([]);
  });
});
