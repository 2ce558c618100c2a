/**
 * Results that this lab must show, with exact numbers. The tests of every lab come first.
 * Source of P-12: scenario published in M. Kleppmann, *How to do distributed locking*, 2016.
 */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/shared/time';
import { nodeOf } from '../../kernel/world';
import type { FencedStorageState } from '../../nodes/leases/fenced-storage/state';
import type { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import { buildModel, type KnobValues } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, inputsOf, problemsOf, runFor } from '../testing/runs';
import { lab } from './lab';
import story from './story.md?raw';

await testLab('distributed-lock');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 600_000 };

function brokenSec({ sim }: Pick<Session, 'sim'>, id: string): number {
  const { brokenAtUs } = invariantStatuses(sim)[lab.invariants.indexOf(id)];
  return brokenAtUs < 0 ? -1 : brokenAtUs / US_PER_S;
}

const counterOf = ({ sim }: Session) =>
  (nodeOf(sim.world, 'storage')?.state as FencedStorageState).durable.objects.get('counter');

describe('the lab at rest', BUSY, () => {
  it('can be watched: some ten requests a second at 1:1, and the lock goes round', () => {
    const run = runViewOf(runFor(lab, 30));
    const requests = run.rate('l1.requests.arrived', 5, 30) + run.rate('storage.requests.arrived', 5, 30);
    expect(lab.scenario.pace).toBe(1);
    expect(requests).toBeGreaterThan(10);
    expect(requests).toBeLessThan(60);
    for (const id of ['c1', 'c2', 'c3']) expect(run.count(`${id}.leasesGot`)).toBeGreaterThan(8);
  });
});

describe('GT P-12: c1 pauses for longer than its lock lasts, and c2 writes once meanwhile', BUSY, () => {
  const knobs = { 'c1.thinkMs': 0, 'c2.thinkMs': 4000 };
  const inputs = ['0s spike c3 0x 60s', '1ms spike c1 0x 60s', '1ms do c1 stall', '2s spike c2 0x 60s'];

  it.each([1, 2, 3])('the storage refuses the old token, and c1 does its update anew: seed %i', (seed) => {
    const session = runFor(lab, 8, { knobs, inputs, seed });
    expect(runViewOf(session).count('storage.fencedOff')).toBe(1);
    expect(counterOf(session)).toMatchObject({ value: 2, version: 2, highest: 3, lost: 0 });
    expect(problemsOf(session)).toEqual([]);
  });

  it.each([1, 2, 3])('without a fence exactly one update is lost: seed %i', (seed) => {
    const session = runFor(lab, 8, { knobs: { ...knobs, 'storage.ignoresTokens': true }, inputs, seed });
    expect(counterOf(session)).toMatchObject({ value: 1, version: 2, lost: 1 });
  });
});

const SEEDS = isLong ? 5_000 : 1_000;
const RUN_SEC = 4;

/**
 * Short runs with pauses and a changing fault, one for each seed. @returns the number of runs that broke each invariant
 */
function brokenIn(seeds: number, knobs: KnobValues): number[] {
  const pauses = { 'clients.stallRatio': 0.25, 'clients.stallMs': 700, 'clients.ttlMs': 600 };
  const quick = {
    'clients.trustMs': 500,
    'clients.renewMs': 200,
    'clients.thinkMs': 50,
    'clients.workMs': 20,
    'web.ratePerSec': 0,
  };
  const faults = [
    '1s..2s pause c1',
    '1s..3s latency c2->storage 700ms',
    '1s..2s crash l1',
    '1s..4s loss c3<->l1 50%',
    '1s..4s duplicate c1<->storage 50%',
    '1s..4s reorder c1<->storage 50%',
    '1s..2s crash c2',
  ];
  const broken = lab.invariants.map(() => 0);
  for (let seed = 1; seed <= seeds; seed++) {
    const model = buildModel(builtIn, lab.scenario, { ...pauses, ...quick, ...knobs }, seed, lab.invariants);
    const sim = new Simulation(model, { without: ['windows', 'hash'] });
    sim.setInputs(inputsOf([faults[seed % faults.length]]));
    sim.advance(RUN_SEC * US_PER_S);
    for (const [i, { brokenAtUs }] of invariantStatuses(sim).entries()) if (brokenAtUs >= 0) broken[i]++;
  }
  return broken;
}

describe('thousands of seeds, with pauses, crashes, and messages late, lost and twice', BUSY, () => {
  it('no update is lost, no two trust the lock at once, and no lock outlives its holder', () => {
    expect(brokenIn(SEEDS, {})).toEqual([0, 0, 0]);
  });

  it.each([
    ['storage.ignoresTokens', 0, 0.2],
    ['storage.readsDoNotCount', 0, 0.03],
    ['clients.freesBlindly', 1, 0.2],
  ])('with %s the invariant breaks in many of them', (knob, promise, share) => {
    expect(brokenIn(60, { [knob]: true })[promise]).toBeGreaterThan(60 * share);
  });
});

describe('figures of the story', BUSY, () => {
  it.each([
    ['pause', 'no-update-undone', true, '[*No update is lost*](#experiment:pause) is violated at'],
    ['reads', 'no-update-undone', false, '[by writes only](#experiment:reads): at'],
    ['blind', 'one-lease-holder', false, '*One holder at a time* is violated at'],
    ['forgets', 'one-lease-holder', false, '[without a disk](#experiment:forgets): at'],
    ['dies', 'locks-come-free', true, '*Locks are eventually freed* is violated at'],
  ])('%s breaks %s when it says, with the seed of the lab', (id, invariant, beside, words) => {
    expect(lab.scenario.seed).toBe(6);
    const atSec = brokenSec(sharedRun(lab, experimentOf(lab, id), beside), invariant);
    expect(atSec).toBeGreaterThan(0);
    expect(story).toContain(`${words} ${atSec.toFixed(1)} s`);
    expect(brokenSec(sharedRun(lab, experimentOf(lab, id), !beside), invariant)).toBe(-1);
  });
});
