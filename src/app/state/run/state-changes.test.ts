import { describe, expect, it } from 'vitest';
import { inputsOf, sessionOf } from '../../../labs/testing/runs';
import { randomTrial, variantRuns, type VariantRun } from '../../../labs/testing/variant-trials';
import { machinesOf } from '../../../run/cards/summaries';
import type { Session } from '../../../run/session';
import { createLog } from '../../../run/shared/log';
import { animate, installFakeBrowser, openPage } from './testing/page';

installFakeBrowser();

const variants = await variantRuns();

/** The lifecycle, term and machine states of all nodes, read from the simulation and not from its marks. */
function statesOf({ sim }: Session): Map<string, unknown> {
  const states = new Map<string, unknown>();
  for (const node of sim.world.nodes) {
    states.set(`${node.id} up`, node.up).set(`${node.id} term`, node.lastChange?.epoch);
    for (const { id, mode, operation, others } of machinesOf(sim, node))
      if (!operation && !others) states.set(`${node.id} ${id}`, mode);
  }
  return states;
}

interface Playback {
  inputs: string[];
  frameMs: number;
  seconds: number;
  speed?: number;
  fromUs?: number;
}

/** Plays a variant, and compares the states at the time of each drawn frame with those that cards and readers show. */
async function play({ lab, knobs }: VariantRun, { inputs, frameMs, seconds, speed, fromUs = 0 }: Playback) {
  const { controller, state, done } = await openPage();
  const { scenario, invariants } = lab;
  const spec = { scenario, invariants, knobs, seed: scenario.seed, log: createLog(inputsOf(inputs)) };
  await done(controller.open({ spec, at: { branch: 'b0', us: fromUs, events: Infinity } }));
  controller.setSpeed(speed ?? scenario.pace);
  const twin = sessionOf(lab, { inputs, knobs });
  twin.advance(fromUs);
  const statesAt = new Map([[fromUs, statesOf(twin)]]);
  const result = { stale: [] as string[], snapshots: 0, changes: 0, longestLagMs: 0 };
  let readerUs = fromUs;
  controller.snapshots.subscribe(async () => {
    const moment = await controller.tryRequest('moment', {});
    result.snapshots++;
    return () => (readerUs = moment?.position.us ?? NaN);
  });
  const drawn: { us: number; shownUs: number }[] = [];
  controller.frames.subscribe(({ position: { us }, hasStateChange, isSnapshot }) => {
    drawn.push({ us, shownUs: Math.min(readerUs, state().position.us) });
    if (hasStateChange && isSnapshot) result.changes++;
  });
  for (let ms = 0; ms < seconds * 1_000; ms += frameMs) {
    await animate(1, frameMs);
    const [latestUs, drawnUs] = [controller.frames.latest?.position.us ?? NaN, drawn.at(-1)?.us ?? NaN];
    twin.advance(latestUs);
    statesAt.set(latestUs, statesOf(twin));
    result.longestLagMs = Math.max(result.longestLagMs, (latestUs - drawnUs) / state().speed / 1_000);
  }
  for (const { us, shownUs } of drawn.filter((one) => one.us > one.shownUs)) {
    const shown = statesAt.get(shownUs);
    for (const [name, value] of statesAt.get(us) ?? [])
      if (!shown || (shown.has(name) && shown.get(name) !== value)) result.stale.push(`${name} at ${us} µs`);
  }
  return result;
}

const CASES = [
  { lab: 'raft', inputs: ['0.6s crash s1'], seconds: 5 },
  { lab: 'load-balancing', inputs: ['0.5s crash s2'], seconds: 5 },
  { lab: 'circuit-breaker', inputs: ['0.5s crash dependency'], seconds: 5 },
  { lab: 'distributed-lock', inputs: [], seconds: 5 },
].flatMap((one) => {
  const variant = variants.findLast(({ name }) => name.startsWith(`${one.lab}/`));
  return variant ? { ...one, variant } : [];
});

describe.each([16, 200])('with a frame every %i ms', (frameMs) => {
  it.each(CASES)('draws nothing ahead of a change of state in $lab', async ({ variant, ...playback }) => {
    const { stale, changes } = await play(variant, { ...playback, frameMs });
    expect(stale).toEqual([]);
    expect(changes).toBeGreaterThan(0);
  });

  it.each(variants)('draws nothing ahead of a random fault in $name @long', async (variant) => {
    const { inputs, knobs } = randomTrial(variant, 1);
    const { stale } = await play({ ...variant, knobs }, { inputs, frameMs, seconds: 6, fromUs: 9_900_000 });
    expect(stale).toEqual([]);
  });
});

describe.each(CASES.filter(({ lab }) => lab === 'raft'))('an election', ({ variant }) => {
  it('never stops the messages', async () => {
    const { longestLagMs, changes } = await play(variant, { inputs: [], frameMs: 16, seconds: 3 });
    expect(changes).toBeGreaterThan(2);
    expect(longestLagMs).toBe(0);
  });
});

describe.each(CASES.filter(({ lab }) => lab === 'distributed-lock'))('constant changes', ({ variant }) => {
  it.each([
    { frameMs: 16, intervalMs: 250 },
    { frameMs: 200, intervalMs: 800 },
  ])('take two snapshots in $intervalMs ms, after a first burst', async ({ frameMs, intervalMs }) => {
    const playback = { inputs: [], frameMs, speed: 4 };
    const first = await play(variant, { ...playback, seconds: 8 });
    const { stale, snapshots, longestLagMs } = await play(variant, { ...playback, seconds: 12 });
    expect(stale).toEqual([]);
    expect(Math.abs(snapshots - first.snapshots - (2 * 4_000) / intervalMs)).toBeLessThanOrEqual(1);
    expect(longestLagMs).toBeLessThanOrEqual(intervalMs);
  });
});
