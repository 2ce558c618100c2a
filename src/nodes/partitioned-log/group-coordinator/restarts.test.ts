import { describe, expect, it } from 'vitest';
import { counted } from '../../../kernel/testing/conservation';
import { at, during } from '../../../kernel/testing/tiny';
import type { Input } from '../../../kernel/shared/input';
import type { ParamValue } from '../../../kernel/shared/params';
import { US_PER_S } from '../../../kernel/shared/time';
import { consumerIn, runCluster } from '../testing/log-cluster';

const RESTART = during(20_000, 22_000, 'kill', 'c1');

/** Three consumers with Kafka's defaults. `stallSec` is the time after second 20 in which a partition had no reader. */
function runGroup(group: Record<string, ParamValue>, inputs: Input[]) {
  const params = { group, 'log-producer': { ratePerSec: 1 } };
  const sim = runCluster({ consumers: 3, partitions: 3, params, inputs }, 20);
  const roundsBefore = counted(sim, 'group.rounds');
  let stallSec = 0;
  for (let sec = 20.25; sec < 90; sec += 0.5) {
    sim.advance(sec * US_PER_S);
    const running = sim.world.nodes.filter(({ id, up }) => up && /^c\d/.test(id));
    if (running.flatMap(({ id }) => consumerIn(sim, id).readings).length < 3) stallSec += 0.5;
  }
  const rounds = counted(sim, 'group.rounds') - roundsBefore;
  return { stallSec, rounds, sessionsEnded: counted(sim, 'group.sessionsEnded') };
}

describe('[PL33] a restarted consumer is a new member', () => {
  // The last heartbeat was at 18 s.
  it.each([
    [45_000, 43],
    [10_000, 8],
  ])('and with a session timeout of %d ms the group stalls for %d s', (sessionTimeoutMs, stallSec) => {
    expect(runGroup({ sessionTimeoutMs }, [RESTART])).toEqual({ stallSec, rounds: 1, sessionsEnded: 1 });
  });

  it('and the rebalance timeout ends the wait for the old one', () => {
    const { stallSec } = runGroup({ rebalanceTimeoutMs: 5000 }, [RESTART]);
    expect(stallSec).toBe(2 + 5);
  });

  it('at each restart, and the members that wait for the rebalance stay in the group', () => {
    const inputs = [RESTART, during(25_000, 26_000, 'kill', 'c1')];
    expect(runGroup({ sessionTimeoutMs: 10_000 }, inputs)).toEqual({
      stallSec: 12,
      rounds: 1,
      sessionsEnded: 2,
    });
  });

  it('also to a coordinator that restarts during the wait', () => {
    const inputs = [RESTART, during(25_000, 26_000, 'kill', 'group')];
    const { stallSec } = runGroup({}, inputs);
    expect(stallSec).toBe(6 + 45);
  });
});

describe('[PL34] a static member', () => {
  it('gets its partitions back at its restart, without a rebalance', () => {
    expect(runGroup({ staticMembership: true }, [RESTART])).toEqual({
      stallSec: 2,
      rounds: 0,
      sessionsEnded: 0,
    });
  });

  it('keeps its partitions until its session ends when it is removed', () => {
    const inputs = [at(20_000, 'leave', 'c1')];
    expect(runGroup({}, inputs).stallSec).toBeLessThanOrEqual(3);
    expect(runGroup({ staticMembership: true }, inputs).stallSec).toBeGreaterThanOrEqual(43);
  });
});
