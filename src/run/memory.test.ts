// @slow
/** The memory of a run does not grow with its length, except for records that the simulated system has to keep. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { US_PER_S } from '../kernel/shared/time';
import type { World } from '../kernel/world';
import { loadLab } from '../labs/index';
import { bytesOf } from './history/checkpoints';
import type { Session } from './session';
import { liveHeapBytes } from './testing/memory';
import { openSession } from './testing/sessions';

const MINUTE_US = 60 * US_PER_S;
const MB = 1_000_000;
/** A small budget, so that it is full after some minutes. */
const BUDGET = 4 * MB;
/** An object kept for each request of 20 minutes would need more than this. */
const LEEWAY = MB;

interface LongRun {
  session: Session | null;
  /** Memory and disks of the nodes, and the memos of the invariants. */
  records: Pick<World, 'nodes' | 'invariants'> | null;
  /** The number of windows after each minute. */
  windows: number[];
  checkpoints: number[];
  /** Memory that the checkpoints take of their budget: it goes up and down by whole checkpoints. */
  budgeted: number;
}

async function runFor(id: string, minutes: number): Promise<LongRun> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  const { scenario, invariants } = lab;
  const session = openSession(scenario, { invariants, budgetBytes: () => BUDGET, recorded: false });
  const windows: number[] = [];
  const checkpoints: number[] = [];
  for (let minute = 1; minute <= minutes; minute++) {
    session.advance(minute * MINUTE_US);
    const { fast, slow } = session.sim.world.metrics;
    windows.push(fast.length + slow.length);
    checkpoints.push(session.kept.length);
  }
  const { nodes, invariants: allInvariants } = session.sim.world;
  const budgeted = bytesOf(session.kept);
  return { session, records: { nodes, invariants: allInvariants }, windows, checkpoints, budgeted };
}

/** The memory of a run in bytes, and separately that of its records. */
async function heldAfter(id: string, minutes: number) {
  const run = await runFor(id, minutes);
  const all = liveHeapBytes();
  run.session = null;
  const withRecords = liveHeapBytes();
  run.records = null;
  const without = liveHeapBytes();
  return { ...run, bytes: all - withRecords, recordBytes: withRecords - without };
}

describe('after 40 simulated minutes a run holds no more than after 20', () => {
  const labs = [
    { id: 'load-balancing', keepsRecords: false },
    { id: 'event-sourcing', keepsRecords: true },
    { id: 'leader-lease', keepsRecords: false },
    { id: 'pub-sub', keepsRecords: false },
    { id: 'work-queue', keepsRecords: true },
  ];
  it.each(isLong ? labs : labs.slice(0, 2))('$id', async ({ id, keepsRecords }) => {
    const early = await heldAfter(id, 20);
    const late = await heldAfter(id, 40);
    expect(early.bytes).toBeGreaterThan(BUDGET / 2);
    expect(late.budgeted).toBeLessThanOrEqual(BUDGET);
    expect(late.bytes - late.budgeted - (early.bytes - early.budgeted)).toBeLessThan(LEEWAY);
    expect(late.recordBytes - early.recordBytes > LEEWAY).toBe(keepsRecords);
    for (const counts of [late.windows, late.checkpoints]) {
      expect(Math.max(...counts.slice(20))).toBeLessThanOrEqual(Math.max(...counts.slice(0, 20)));
    }
  });
});
