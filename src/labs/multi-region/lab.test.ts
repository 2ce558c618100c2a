/**
 * Results that this lab must show in addition to its experiments.
 * Source of MR-1, MR-2: computed.
 */
import { describe, expect, it } from 'vitest';
import { diskOf } from '../../kernel/node/kinds';
import type { Message } from '../../kernel/network/message';
import { US_PER_S } from '../../kernel/shared/time';
import { REGION } from '../../nodes/replication/kinds';
import type { ReplicaAnswer } from '../../nodes/replication/messages';
import { usersAt } from '../../nodes/replication/region-users/addresses';
import type { RegionState } from '../../nodes/replication/region/state';
import type { Recovery, RegionLoss, WriteOrder } from '../../nodes/replication/view';
import { liveRows } from '../../patterns/regions/index';
import { termAt } from '../../patterns/replication/index';
import type { Session } from '../../run/session';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { runViewOf } from '../../run/metrics/view';
import { testLab } from '../testing/every-lab';
import { runFor } from '../testing/runs';
import { entriesOf, traced } from '../testing/traces';
import { lab } from './lab';

await testLab('multi-region', { west: { 'dns.canaryTraffic': true } });

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };

function diskIn({ world }: Session['sim'], id: string): RegionState['durable'] {
  const [disk] = world.nodes.filter((node) => node.id === id).flatMap((node) => diskOf(node, REGION) ?? []);
  return disk;
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function shown(session: Session): RegionLoss | null {
  return runViewOf(session).picture<Recovery>('recovery').loss;
}

describe('recovery time', BUSY, () => {
  const [INTERVAL, TIMEOUT, TTL, STEP] = [3, 0.4, 6, 0.02];

  /** Watches a run in steps of 20 ms. All times are seconds. */
  function recoveryAfter(crashSec: number) {
    const session = runFor(lab, crashSec, {
      inputs: [`${crashSec * 1000}ms crash east`],
      knobs: { 'regions.readiness': 'pilotLight', 'users.ratePerSec': 1 },
    });
    const moves: number[] = [];
    for (let sec = crashSec; sec < crashSec + 24; sec += STEP) {
      session.advance(Math.round(sec * US_PER_S));
      while (moves.length < usersAt(session.sim.world.nodes, 'west')) moves.push(sec - crashSec);
    }
    const [detection, promotion, names, capacity] = shown(session)?.stepsSec ?? [];
    return { moves, detection, promotion, names, capacity, loss: shown(session) };
  }

  // The crashes are spread evenly over a check interval.
  const runs = [3.25, 3.75, 4.25, 4.75, 5.25, 5.75].map(recoveryAfter);

  it('of the last user is at most three intervals, the timeout, the promotion and the TTL', () => {
    for (const { moves, promotion } of [...runs, recoveryAfter(3.05)]) {
      expect(moves).toHaveLength(40);
      expect(moves[39]).toBeLessThanOrEqual(3 * INTERVAL + TIMEOUT + promotion + TTL);
    }
  });

  it('has 2.5 intervals and half the TTL in its mean', () => {
    expect(Math.abs(meanOf(runs.map(({ detection }) => detection)) - 2.5 * INTERVAL - TIMEOUT)).toBeLessThan(
      0.01,
    );
    const names = runs.map(({ moves, detection, promotion }) => meanOf(moves) - detection - promotion);
    expect(Math.abs(meanOf(names) - TTL / 2)).toBeLessThan(0.15);
  });

  it('is shown as steps that end when the last user has moved and the servers run', () => {
    for (const { moves, detection, promotion, names, capacity, loss } of runs) {
      expect(Math.abs(detection + promotion + names - moves[39])).toBeLessThan(2 * STEP);
      expect(loss).toMatchObject({ region: 'east', isOver: true, isBack: false });
      expect(capacity).toBeGreaterThan(0);
    }
  });

  it('has no end for users who ignore the TTL', () => {
    const { sim } = runFor(lab, 60, { inputs: ['5s crash east'], knobs: { 'users.ignoreTtl': 3 } });
    expect(usersAt(sim.world.nodes, 'east')).toBe(6);
  });
});

it.each([
  [false, 0],
  [true, 10],
])('[RG2] with canary traffic %s, a warm standby has %i of 40 users', (isCanary, users) => {
  const { sim } = runFor(lab, 8, { knobs: { 'dns.canaryTraffic': isCanary } });
  expect(usersAt(sim.world.nodes, 'west')).toBe(users);
});

describe('recovery point', BUSY, () => {
  it.each(['none', 'all'])(
    'is what was acknowledged and not copied, when a write waits for %s',
    (waitsFor) => {
      const [knobs, inputs] = [{ 'regions.waitsFor': waitsFor }, ['10.9s crash east', '35s restart east']];
      const sim = traced(lab, 25, knobs, inputs);
      const acknowledged = entriesOf(sim, 'send')
        .map(({ subject }) => subject as Message<string, ReplicaAnswer>)
        .filter(({ from, type, status }) => from === 'east' && type === 'write' && status === 'completed');
      const lost = acknowledged.filter(
        ({ body }) => termAt(diskIn(sim, 'west').store, body.index) !== body.term,
      );
      expect(acknowledged.length).toBeGreaterThan(100);
      expect(lost.length > 0).toBe(waitsFor === 'none');
      const session = runFor(lab, 40, { knobs, inputs });
      const view = runViewOf(session);
      expect([view.count('lostWrites'), shown(session)?.lostWrites]).toEqual([lost.length, lost.length]);
      // The round trip, and the flush at the standby.
      expect(view.mean('east.waitsForReplicasMs', 0, 10)).toBeCloseTo(waitsFor === 'all' ? 80 + 1 : 0, 0);
      expect(shown(session)?.isBack).toBe(true);
      expect(view.count('writesAcknowledged', 33, 35)).toBeGreaterThan(10);
    },
  );
});

it('GT MR-1: of two regions at 60 %, the one that is left gets 120 %', BUSY, () => {
  const knobs = { 'regions.readiness': 'activeActive', 'regions.servers': 5 };
  const view = runViewOf(runFor(lab, 40, { knobs, inputs: ['11s crash east'] }));
  for (const id of ['east', 'west']) expect(view.mean(`${id}.busyServers`, 1, 11) / 5).toBeCloseTo(0.6, 2);
  expect(view.rate('west.load', 30)).toBeCloseTo(120, 0);
  expect(view.mean('west.busyServers', 30)).toBeCloseTo(5, 2);
});

it(
  'a deletion reaches the copy within the lag, and a restore brings back the backup and nothing newer',
  BUSY,
  () => {
    const inputs = [
      '10s..30s spike east-users 0x',
      '14s..30s spike west-users 0x',
      '15.01s do east deleteAll',
      '22s do east restore',
    ];
    const session = runFor(lab, 10, { inputs });
    const rowsAt = (sec: number, id: string): Map<number, number> => {
      session.advance(sec * US_PER_S);
      return new Map(liveRows(diskIn(session.sim, id).store).map(({ key, value }) => [key, value]));
    };
    const backedUp = rowsAt(10, 'east');
    const newest = rowsAt(15, 'east');
    expect(newest.size).toBeGreaterThan(backedUp.size);
    expect(rowsAt(15.9, 'west')).toEqual(newest);
    // The next shipment leaves at 16 s, takes 40 ms, and each row a millisecond.
    expect(rowsAt(16.2, 'west').size).toBe(0);
    expect([rowsAt(24, 'east'), rowsAt(24, 'west')]).toEqual([backedUp, backedUp]);
    const changed = [...newest].filter(([key, value]) => backedUp.get(key) !== value);
    expect(runViewOf(session).count('east.rowsNotInBackup')).toBe(changed.length);
  },
);

it('a failback that waits for the copy loses no more writes, and users return', BUSY, () => {
  const session = runFor(lab, 60, { inputs: ['5s..22s crash east', '35s do witness failOver'] });
  const view = runViewOf(session);
  expect(view.count('dns.switches')).toBe(2);
  expect(view.count('lostWrites', 30)).toBe(0);
  expect(view.count('errorsPerSec', 55)).toBe(0);
  expect(usersAt(session.sim.world.nodes, 'east')).toBe(40);
});

describe('writes in both regions', BUSY, () => {
  const valuesIn = ({ sim }: Session, id: string): Map<number, number> =>
    new Map(liveRows(diskIn(sim, id).store).map(({ key, value }) => [key, value]));

  it.each(['nearest', 'home'])('during a cut end in the same rows, with writes at %s', (writesAt) => {
    const inputs = ['0s..15s cut east<->west', '14s spike east-users 0x', '14s spike west-users 0x'];
    const session = runFor(lab, 14.9, { knobs: { 'regions.writesAt': writesAt }, inputs });
    const [east, west] = [valuesIn(session, 'east'), valuesIn(session, 'west')];
    const inBoth = [...east.keys()].filter((key) => west.has(key)).length;
    session.advance(18 * US_PER_S);
    expect(valuesIn(session, 'east')).toEqual(valuesIn(session, 'west'));
    expect(valuesIn(session, 'east').size).toBe(east.size + west.size - inBoth);
    expect(inBoth > 0).toBe(writesAt === 'nearest');
    expect(runViewOf(session).picture<Recovery>('recovery').droppedWrites).toBe(inBoth);
  });

  it('go on without a promotion when a region is lost, and its last writes arrive when it is back', () => {
    const inputs = ['5.9s..28s crash east', '27s spike east-users 0x', '27s spike west-users 0x'];
    const session = runFor(lab, 27, { knobs: { 'regions.writesAt': 'nearest' }, inputs });
    expect(shown(session)?.stepsSec[1]).toBeCloseTo(0.06, 3);
    expect(shown(session)?.lostWrites).toBeGreaterThan(0);
    expect(runViewOf(session).count('errorsPerSec', 24)).toBe(0);
    session.advance(32 * US_PER_S);
    expect(valuesIn(session, 'east')).toEqual(valuesIn(session, 'west'));
  });
});

describe('GT MR-2: with clocks that are off by ε', BUSY, () => {
  /** Between the regions and back; and from a region to its users and back. */
  const [COPY_MS, USER_MS] = [80, 40];

  function withClocks(errorMs: number, waits: boolean) {
    const knobs = {
      'regions.writesAt': 'nearest',
      'regions.waitsFor': 'all',
      'regions.clockErrorMs': waits ? errorMs : 0,
      'regions.requestMs': 0,
      'users.writeRatio': 1,
      'east-users.ratePerSec': 7,
    };
    const inputs = [`1s skew east +${errorMs}ms`, `1s skew west -${errorMs}ms`];
    const view = runViewOf(runFor(lab, 10, { knobs, inputs }));
    return { ...view.picture<WriteOrder>('write-order'), waitMs: view.mean('west.waitsForReplicasMs', 3) };
  }

  it('a write gets the earlier timestamp only within 2ε less the copy after an acknowledgement', () => {
    const { inversions, longestGapMs } = withClocks(200, false);
    expect(inversions).toBeGreaterThan(0);
    // Users see a shorter gap than regions do, by the way to them and back.
    expect(longestGapMs + USER_MS).toBeLessThan(400 - COPY_MS);
    expect(withClocks(30, false).inversions).toBe(0);
  });

  it.each([30, 100, 200])(
    'a commit wait for %i ms leaves no inversion, and adds max(0, 2ε − copy)',
    (errorMs) => {
      const { writes, inversions, waitMs } = withClocks(errorMs, true);
      expect([writes > 200, inversions]).toEqual([true, 0]);
      expect(waitMs - COPY_MS).toBeCloseTo(Math.max(0, 2 * errorMs - COPY_MS), 1);
    },
  );
});

it('the line keeps its count of failed requests when old measurements are merged', () => {
  const [before, after] = [92, 105].map((sec) => {
    const line = textOf(narrate(runFor(lab, sec, { inputs: ['40.45s crash east'] }))?.parts ?? []);
    return Number(/(\d+) requests (?:failed|timed out)/.exec(line)?.[1]);
  });
  expect(before).toBeGreaterThan(400);
  expect(after).toBe(before);
});
