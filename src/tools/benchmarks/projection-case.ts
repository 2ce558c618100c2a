/** A read model is rebuilt from 1,000,000 events, with charts, trace and checkpoints as in the playground. */
import { nodeOf } from '../../kernel/world';
import type { ReadModelState } from '../../nodes/events/read-model/state';
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { check } from './measure';

const STREAMS = 1_000;
const EVENTS = 1_000_000;
/** At this time the read model has all events for the first time. */
const REBUILD_US = 60_000_000;
/** A rebuild that has not ended by then has failed. */
const LATEST_US = 200_000_000;

const scenario: Scenario = {
  version: 2,
  title: 'A rebuild',
  seed: 7,
  pace: 1,
  nodes: [
    {
      id: 'store',
      kind: 'event-store',
      at: [0, 0],
      params: { pastStreams: STREAMS, pastEvents: EVENTS / STREAMS },
    },
    { id: 'bus', kind: 'event-bus', at: [0, 0], params: { store: 'store', batch: 10_000 } },
    { id: 'balances', kind: 'read-model', at: [0, 0], params: { bus: 'bus', applyTimeMs: 0.02 } },
  ],
  links: [
    { between: ['store', 'bus'], latencyMs: 5 },
    { between: ['bus', 'balances'], latencyMs: 5 },
  ],
};

/** Duration of the rebuild in seconds. */
export function rebuildSec(): number {
  const clip = { id: 'rebuild', atUs: REBUILD_US, untilUs: null, muted: false };
  const log = createLog([{ ...clip, action: 'do', target: 'balances', args: ['rebuild'] }]);
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants: [], log };
  const session = new Session(builtIn, spec, { clockMs: () => performance.now() });
  session.advance(REBUILD_US - 1);
  const disk = (): ReadModelState['durable'] =>
    (nodeOf(session.sim.world, 'balances')?.state as ReadModelState).durable;
  check(disk().model.received === EVENTS, 'The read model has not taken all events.');
  const started = performance.now();
  let untilUs = REBUILD_US;
  session.advance(untilUs);
  while (untilUs < LATEST_US && disk().rebuilding) {
    untilUs += 100_000;
    session.advance(untilUs);
  }
  const tookMs = performance.now() - started;
  const { model, round } = disk();
  check(round === 2 && model.received === EVENTS, 'The rebuild has not ended with all events.');
  return tookMs / 1000;
}
