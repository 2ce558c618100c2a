/** A retry storm: a server gets 100,000 requests per second, because each of 50,000 requests is sent twice. */
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { check, sized } from './measure';

const ASKED_PER_SEC = 50_000;
/** More than the clients need, but less than they send after a stall. So the server never recovers. */
const SERVED_PER_SEC = 55_000;
const STALL = { fromUs: 200_000, untilUs: 700_000 };
/** From this time on, every request is sent twice. */
const FROM_US = 1_000_000;
const UNTIL_US = 3_000_000;

const storm: Scenario = {
  version: 2,
  title: 'A retry storm',
  seed: 7,
  pace: 1,
  nodes: [
    {
      id: 'clients',
      kind: 'traffic-source',
      at: [0, 0],
      params: {
        to: 'server',
        ratePerSec: ASKED_PER_SEC,
        clients: 1,
        timeoutMs: 200,
        retry: true,
        retryAttempts: 2,
        retryBackoff: 'fullJitter',
        retryBaseMs: 20,
      },
    },
    {
      id: 'server',
      kind: 'service',
      at: [0, 0],
      params: {
        workers: 100,
        serviceTimeMs: 100_000 / SERVED_PER_SEC,
        serviceShape: 'constant',
        queueCapacity: 25_000,
      },
    },
  ],
  links: [{ between: ['clients', 'server'], latencyMs: 5 }],
};

/** Simulated seconds per real second, with charts, trace and checkpoints as in the playground. */
export function retryStorm(): number {
  const input = { id: 'stall', action: 'slow' as const, target: 'server', args: [1000], muted: false };
  const log = createLog([{ ...input, atUs: STALL.fromUs, untilUs: STALL.untilUs }]);
  const spec = { scenario: storm, knobs: {}, seed: 7, invariants: [], log };
  const session = new Session(builtIn, spec, { clockMs: () => performance.now() });
  session.advance(FROM_US);
  const started = performance.now();
  const forUs = sized(UNTIL_US - FROM_US);
  session.advance(FROM_US + forUs);
  const tookMs = performance.now() - started;
  const answered = runViewOf(session).count('requests.completed', FROM_US / 1e6);
  check(answered < 0.01 * ASKED_PER_SEC * (forUs / 1e6), 'The server has recovered: there is no storm.');
  return forUs / 1000 / tookMs;
}
