/** Tests how overload at the last stage reaches the clients. */
import { describe, expect, it } from 'vitest';
import type { Input } from '../../../kernel/shared/input';
import type { ParamValue } from '../../../kernel/shared/params';
import { Simulation } from '../../../kernel/simulation';
import { conservationProblems, counted } from '../../../kernel/testing/conservation';
import { at, during, SEC } from '../../../kernel/testing/tiny';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';

type Values = Readonly<Record<string, ParamValue>>;

/** Ten items arrive at 0.1 s, 0.2 s, … 1 s. The sink needs 10 s for each, and has room for three. */
function tenItems(source: Values, stages: Values, inputs: readonly Input[] = []): Simulation {
  const stage = (id: string, params: Values) => ({
    ...{ id, kind: 'stage', at: [0, 0] as const },
    params: { workers: 1, bound: 2, serviceTimeMs: 1, serviceShape: 'constant', ...stages, ...params },
  });
  const traffic = { to: 's1', ratePerSec: 10, arrivals: 'even', timeoutMs: 0, ...source };
  const sim = new Simulation(
    buildModel(builtIn, {
      ...{ version: 2, title: '', seed: 7, pace: 1 },
      nodes: [
        { id: 'source', kind: 'traffic-source', at: [0, 0], params: traffic },
        stage('s1', { downstream: 's2' }),
        stage('s2', { downstream: 's3' }),
        stage('s3', { serviceTimeMs: 10_000 }),
      ],
      links: [{ between: ['source', 's1'] }, { between: ['s1', 's2'] }, { between: ['s2', 's3'] }],
    }),
  );
  sim.setInputs([at(1050, 'set', 'source.ratePerSec', 0), ...inputs]);
  sim.advance(9 * SEC);
  expect(conservationProblems(sim)).toEqual([]);
  return sim;
}

const countsOf = (sim: Simulation, ...metrics: string[]): number[] => metrics.map((one) => counted(sim, one));
const RESULTS = ['source.requests.completed', 'source.requests.rejected', 's2.refusedDownstream'];
const RELAYING = { policy: 'shed' };

describe('[BK6] the seven items that the sink rejects', () => {
  it('are acknowledged and then discarded by stages that do not relay', () => {
    expect(countsOf(tenItems({}, { policy: 'shed', relaysRejections: false }), ...RESULTS)).toEqual([
      10, 0, 7,
    ]);
  });

  it('fail for the client when the stages relay rejections', () => {
    expect(countsOf(tenItems({}, RELAYING), ...RESULTS, 's1.rejectionsRelayed')).toEqual([3, 7, 0, 7]);
  });
});

describe('a relaying stage before a paused sink', () => {
  const pause = during(50, 20_000, 'pause', 's3');

  it('acknowledges no item that is sent again, and holds a bounded number', () => {
    const sim = tenItems({}, RELAYING, [pause]);
    expect(counted(sim, 's1.sentAgain')).toBeGreaterThan(0);
    // Two items wait without a worker, one with it, and two in the buffer.
    expect(countsOf(sim, 's1.taken', ...RESULTS)).toEqual([5, 0, 5, 0]);
  });

  it('loses no accepted item in a crash', () => {
    const sim = tenItems({}, RELAYING, [pause, at(2000, 'crash', 's1')]);
    expect(countsOf(sim, 's1.taken', 's1.itemsLost')).toEqual([5, 0]);
  });
});

it('[BK3] blocked clients stop sending', () => {
  // Each stage holds one item, and the only sender waits with the fourth.
  const sim = tenItems({ maxInFlight: 1 }, { policy: 'block', bound: 0 });
  expect(countsOf(sim, 'source.requests.arrived', 'source.notSent')).toEqual([4, 6]);
});

describe('clients that take credits', () => {
  const [SOURCE, STAGES] = [{ takesCredits: true }, { policy: 'credits', bound: 1 }];
  const SENT = ['source.requests.completed', 'source.requests.rejected', 'source.notSent'];

  it('send only what fits, and are neither rejected nor blocked', () => {
    // Each stage holds one item in its worker and one in its buffer.
    expect(countsOf(tenItems(SOURCE, STAGES), ...SENT)).toEqual([6, 0, 4]);
  });

  it('free their reserved slot when they stop taking credits', () => {
    const sim = tenItems(SOURCE, STAGES, [at(50, 'set', 'source.takesCredits', false)]);
    expect(countsOf(sim, ...SENT)).toEqual([6, 4, 0]);
  });

  it('get the credit of a lost item back', () => {
    const sim = tenItems({ ...SOURCE, timeoutMs: 50 }, STAGES, [during(90, 110, 'cut', 'source<->s1')]);
    expect(countsOf(sim, ...SENT, 'source.requests.timedOut')).toEqual([6, 0, 3, 1]);
  });
});
