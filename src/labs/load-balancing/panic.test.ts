/** Tests a balancer with so few healthy servers that it sends requests to all servers again. */
import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../kernel/world';
import { viewOfSummary } from '../../run/cards/summaries';
import type { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import { runFor } from '../testing/runs';
import { lab } from './lab';

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };
const servers = ['s1', 's2', 's3', 's4'];

function chipOf({ sim, playheadUs }: Session): string | undefined {
  const node = nodeOf(sim.world, 'lb');
  return node && viewOfSummary(sim, node, playheadUs).chip?.text;
}

describe('panic', BUSY, () => {
  const knobs = { 'lb.panicBelow': 0.6 };
  // The answers to the probes of two servers arrive too late. Both servers still answer requests.
  const inputs = ['5s..15s latency lb->s1 400ms', '5s..15s latency lb->s2 400ms'];

  it('is said on the card, and gives every server its share, while it lasts', () => {
    const session = runFor(lab, 14, { knobs, inputs });
    expect(chipOf(session)).toBe('panic: uses all servers');
    const run = runViewOf(session);
    const arrived = servers.map((id) => run.count(`${id}.requests.arrived`, 8, 14));
    for (const count of arrived) expect(count / run.count('lb.requests.arrived', 8, 14)).toBeCloseTo(0.25, 1);
    expect(run.count('lb.sentInPanic', 8, 14)).toBe(run.count('lb.requests.arrived', 8, 14));
    expect(run.mean('lb.healthyServers', 8, 14)).toBe(2);
    expect(run.held('no-request-to-removed')).toBe(true);
    const after = runFor(lab, 20, { knobs, inputs });
    expect(chipOf(after)).toBe('round robin');
    expect(runViewOf(after).count('lb.sentInPanic', 18, 20)).toBe(0);
  });

  it('does not come unless it is wanted: without it two servers get everything', () => {
    const session = runFor(lab, 14, { knobs: { ...knobs, 'lb.panicBelow': 0 }, inputs });
    expect(chipOf(session)).toBe('round robin');
    expect(runViewOf(session).count('s1.requests.arrived', 8, 14)).toBe(0);
  });

  it('spares who drains', () => {
    const session = runFor(lab, 14, { knobs, inputs: [...inputs, '4s do s4 drain'] });
    expect(chipOf(session)).toBe('panic: uses all servers');
    expect(runViewOf(session).count('s4.requests.arrived', 8, 14)).toBe(0);
    expect(runViewOf(session).count('s1.requests.arrived', 8, 14)).toBeGreaterThan(50);
  });

  it.each(['ipHash', 'consistentHashBounded'])('moves no client without need, under %s', (strategy) => {
    const run = runViewOf(runFor(lab, 24, { knobs: { ...knobs, 'lb.strategy': strategy }, inputs }));
    expect(run.held('sticky-clients')).toBe(true);
    if (strategy === 'ipHash') expect(run.count('lb.movedClients')).toBe(0);
  });
});
