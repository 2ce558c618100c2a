/**
 * Hours of simulated time in the host of the page's worker, with all data for going back: checkpoints, windows, the
 * trace.
 */
import { expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { loadLab } from '../labs/index';
import type { ResponseOf, FromWorker, RequestType, Requests } from '../protocol/messages';
import { createLog } from '../run/shared/log';
import { liveHeapBytes } from '../run/testing/memory';
import { Host } from './host';
import './testing/parts';

const HOUR_US = 3_600 * US_PER_S;
const MB = 1_000_000;
/** A browser's worker with all code loaded takes less: see `e2e/lecture.spec.ts`. This process also holds Vitest. */
const CODE_BYTES = 50 * MB;
/** The clock is this much faster. As on a slow machine, the memory for checkpoints is full within the second hour. */
const CLOCK_RATE = 4;

/** A host that runs as in the page, in real time. It continues itself after the waiting messages have been read. */
function openHost() {
  let answered: (answer: FromWorker & { type: 'answer' }) => void = () => undefined;
  const host = new Host({
    post: (message) => {
      if (message.type === 'answer') answered(message);
    },
    clockMs: () => performance.now() * CLOCK_RATE,
    later: setImmediate,
    loadClaims: () => Promise.resolve({}),
  });
  return <T extends RequestType>(type: T, ask: Requests[T]['ask']): Promise<ResponseOf<T>> =>
    new Promise((resolve, reject) => {
      answered = (answer) => {
        if (answer.ok) resolve(answer.value as ResponseOf<T>);
        else reject(new Error(answer.problem));
      };
      host.receive({ type, ...ask, run: 1, request: 1 } as unknown as Parameters<Host['receive']>[0]);
    });
}

it(
  'from the second to the eighth hour of load balancing memory grows by less than 10 %, and stays below 300 MB @long',
  { timeout: 1_800_000 },
  async () => {
    const lab = await loadLab('load-balancing');
    if (!lab) throw new Error('The load-balancing lab is missing.');
    const { scenario, invariants } = lab;
    const before = liveHeapBytes();
    const ask = openHost();
    const spec = { scenario, knobs: {}, seed: scenario.seed, invariants, log: createLog() };
    await ask('open', { lab: 'load-balancing', spec, at: null });
    const heldAfter = async (hours: number): Promise<number> => {
      const { position } = await ask('runUntil', { us: hours * HOUR_US });
      expect(position.us).toBe(hours * HOUR_US);
      return liveHeapBytes() - before;
    };
    const early = await heldAfter(2);
    const late = await heldAfter(8);
    console.log(
      `The run holds ${(early / MB).toFixed(0)} MB after two hours, ${(late / MB).toFixed(0)} after eight.`,
    );
    expect(late / early).toBeLessThan(1.1);
    expect(CODE_BYTES + late).toBeLessThan(300 * MB);
    // An early moment can still be reached.
    expect((await ask('seek', { us: HOUR_US })).position.us).toBe(HOUR_US);
  },
);
