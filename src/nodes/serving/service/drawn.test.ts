/** What drawn systems need: settings of calls, operations, cores, zones and sizes. Times are constant, so sums give the truth. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stateOf } from '../../../kernel/node/kinds';
import { US_PER_S } from '../../../kernel/shared/time';
import { inputsOf, problemsOf } from '../../../labs/testing/runs';
import { createLog } from '../../../run/shared/log';
import { runViewOf } from '../../../run/metrics/view';
import { Session } from '../../../run/session';
import { lacksOf } from '../../../scenario/model/warnings/lacks';
import { builtIn } from '../../../scenario/model/parts';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import type { Scenario, ScenarioNode } from '../../../scenario/system/types';
import { buildModel } from '../../../scenario/model/build';
import { onNodes } from '../../../scenario/model/targets';
import { SERVICE } from '../../toolkit/kinds';
import type { OperationStep } from '../../toolkit/shared/operations';

type Params = ScenarioNode['params'];

const node = (
  id: string,
  kind: string,
  params: Params = {},
  more: Partial<ScenarioNode> = {},
): ScenarioNode => ({ id, kind, at: [0, 0], params, ...more });
const clients = (params: Params = {}, id = 'clients') =>
  node(id, 'traffic-source', { to: 'api', ratePerSec: 50, timeoutMs: 5000, ...params });
const service = (id: string, serviceTimeMs: number, params: Params = {}, more?: Partial<ScenarioNode>) =>
  node(id, 'service', { workers: 200, serviceShape: 'constant', serviceTimeMs, ...params }, more);
const database = (params: Params = {}) =>
  node('db', 'database', {
    workers: 50,
    serviceTimeMs: 10,
    writeTimeMs: 10,
    serviceShape: 'constant',
    ...params,
  });
const three = ['a', 'b', 'c'].map((id) => service(id, 100));
const calls = three.map(({ id }) => ({ to: id }));

function run(nodes: readonly ScenarioNode[], inputs: readonly string[] = [], more: Partial<Scenario> = {}) {
  const checked = checkScenario({ version: 1, title: 'Drawn', seed: 1, pace: 1, nodes, links: [], ...more });
  if (!checked.ok) throw new Error(checked.problem);
  const log = createLog(onNodes(buildModel(builtIn, checked.value), inputsOf(inputs)));
  let nowMs = 0;
  const session = new Session(
    builtIn,
    { scenario: checked.value, knobs: {}, seed: 1, invariants: ['pools-conserved'], log },
    { clockMs: () => (nowMs += 5) },
  );
  session.advance(10 * US_PER_S);
  const view = runViewOf(session);
  expect(problemsOf(session)).toEqual([]);
  expect(view.held('pools-conserved')).toBe(true);
  return { ...view, session, ms: view.mean('responseTimeMs'), errors: view.count('errorsPerSec') };
}

describe('settings of calls', () => {
  it('a short timeout for the cache keeps its death from failing requests', () => {
    const shop = (more = {}) =>
      run(
        [
          clients(),
          service('api', 5, { workers: 8, data: 'cache db' }, more),
          node('cache', 'cache'),
          database(),
        ],
        ['2s crash cache'],
      );
    expect(shop().errors).toBe(0);
    expect(shop({ callSettings: { cache: { timeoutMs: 1000 } } }).errors).toBeGreaterThan(200);
  });

  it('own connections keep a bank that hangs from failing reads', () => {
    const refused = (more = {}) =>
      run(
        [
          clients(),
          clients({ writeRatio: 1 }, 'buyers'),
          service('api', 5, { workers: 8, callsOnWrite: 'bank' }, more),
          service('bank', 20),
        ],
        ['2s pause bank'],
      ).count('clients.requests.rejected');
    expect(refused()).toBeGreaterThan(200);
    expect(refused({ callSettings: { bank: { connections: 4 } } })).toBe(0);
  });

  it('share, attempts and optional hold for their own link alone', () => {
    const callSettings = { a: { share: 0.3 }, b: { attempts: 3, optional: true }, c: { optional: true } };
    const broken = ['b', 'c'].map((id) => service(id, 1, { failureRatio: 1 }));
    const { count } = run(
      [clients(), service('api', 1, { calls: 'a b c' }, { callSettings }), three[0], ...broken],
      ['6s spike clients 0x 10s'],
    );
    const asked = count('requests.arrived');
    expect(count('a.requests.arrived') / asked).toBeCloseTo(0.3, 1);
    expect(
      ['b.requests.arrived', 'c.requests.arrived', 'requests.degraded'].map((name) => count(name)),
    ).toEqual([3 * asked, asked, asked]);
  });

  it('a write to a store is not optional', () => {
    const api = service('api', 1, { data: 'db' }, { callSettings: { db: { optional: true } } });
    const { count } = run([clients({ writeRatio: 0.5 }), api, database()], ['0s kill db']);
    expect(count('writesAcknowledged')).toBe(0);
    expect(count('requests.degraded')).toBeGreaterThan(200);
  });

  it.each([
    ['', 320],
    ['ac', 220],
    ['abc', 120],
  ])('with "%s" side by side a request takes %i ms', (names, ms) => {
    const callSettings = Object.fromEntries(three.map(({ id }) => [id, { sideBySide: names.includes(id) }]));
    expect(
      run([clients(), service('api', 20, { calls: 'a b c' }, { callSettings }), ...three]).ms,
    ).toBeCloseTo(ms, 0);
  });
});

describe('operations', () => {
  const withSteps = (steps: OperationStep[], inputs: string[] = []) =>
    run(
      [
        clients({ operation: 'item' }),
        service('api', 999, {}, { operations: { item: [{ steps }] } }),
        ...three,
      ],
      inputs,
    );

  it.each<[number, OperationStep[]]>([
    [133, [{ workMs: 19, calls }, { workMs: 14 }]],
    [200, [{ calls, atOnce: 2 }]],
    [130, [{ calls: [{ to: 'a', travelMs: 30 }] }]],
    [5, [{ workMs: 5, calls: [{ to: 'a', waits: false }] }]],
    [40, [{ calls: [{ to: 'a', timeoutMs: 40, optional: true }] }]],
  ])('take the sum of their steps: %i ms', (ms, steps) => {
    expect(withSteps(steps).ms).toBeCloseTo(ms, 0);
  });

  it('a table gives its percentiles', () => {
    const { quantile } = withSteps([
      {
        workMs: [
          [0, 100],
          [0.8, 108],
          [0.81, 500],
          [1, 500],
        ],
      },
    ]);
    expect(quantile('responseTimeMs', 0.5) / 105).toBeCloseTo(1, 1);
    expect(quantile('responseTimeMs', 0.95) / 500).toBeCloseTo(1, 1);
  });

  it('a failed call ends the request without waiting for the others', () => {
    expect(withSteps([{ workMs: 10, calls }], ['0s kill b']).mean('answerTimeMs')).toBeLessThan(12);
  });

  it('ways have their shares, and calls name operations', () => {
    const read = [
      { share: 3, steps: [{ calls: [{ to: 'a', operation: 'save' }] }] },
      { fails: true, steps: [{}] },
    ];
    const save = [{ steps: [{ calls: [{ to: 'db', operation: 'write' }] }] }];
    const { count, errors, session } = run([
      clients(),
      service('api', 1, {}, { operations: { read } }),
      service('a', 1, {}, { operations: { save } }),
      database(),
    ]);
    expect(errors / count('requests.arrived')).toBeCloseTo(0.25, 1);
    expect(count('db.writes')).toBe(count('requests.completed'));
    expect(lacksOf(session.model)).toEqual([]);
  });

  it('the example of the manual takes what the manual says', () => {
    const [, json = ''] =
      /## Operations[^]*?```json\n([^`]+)```/.exec(readFileSync('docs/reference/service-calls.md', 'utf8')) ??
      [];
    const api = service('api', 0, {}, JSON.parse(json) as ScenarioNode);
    const { quantile } = run([
      clients({ operation: 'item' }),
      api,
      service('catalog', 30),
      service('stock', 50),
    ]);
    expect(quantile('responseTimeMs', 0.9) / 83).toBeCloseTo(1, 1);
  });

  it('wrong names are told', () => {
    expect(() => withSteps([{ calls: [{ to: 'd' }] }])).toThrow(
      'api.operations names d, which is no node or group',
    );
    expect(() => withSteps([{ workMs: [[0.5, 1]] }])).toThrow('[[0, 5], [0.9, 20], [1, 80]]');
    expect(() => run([node('db', 'database', {}, { callSettings: {} })])).toThrow(
      'only a service has callSettings',
    );
    expect(lacksOf(withSteps([{ calls: [{ to: 'a', operation: 'iten' }] }]).session.model).join()).toContain(
      'api requests the operation iten, which no service has.',
    );
  });

  it('under any steps, limits and faults all that was taken is returned, and a rewind gives the same run', async () => {
    const [small, ms] = [fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 150 })];
    const call = fc.record(
      {
        to: fc.constantFrom('a', 'b', 'c'),
        waits: fc.boolean(),
        optional: fc.boolean(),
        travelMs: ms,
        timeoutMs: ms,
        attempts: small,
        connections: small,
      },
      { requiredKeys: ['to'] },
    );
    const step = fc.record(
      { workMs: ms, calls: fc.array(call, { maxLength: 4 }), atOnce: small },
      { requiredKeys: ['calls'] },
    );
    const limits = fc.record({
      cores: fc.nat(2),
      connections: fc.nat(4),
      connectionWaitMs: ms,
      downstreamCancels: fc.boolean(),
    });
    const law = fc.property(fc.array(step, { minLength: 1, maxLength: 3 }), limits, (steps, params) => {
      const api = service('api', 1, { ...params, workers: 6 }, { operations: { read: [{ steps }] } });
      const faults = [
        '1s..2s kill a',
        '2s..3s pause b',
        '1s..2s set api.cores 1',
        '2s..3s set api.workers 2',
        '4s spike clients 0x 9s',
      ];
      const { session } = run([clients({ timeoutMs: 300, timeoutCancels: true }), api, ...three], faults);
      const state = stateOf(session.sim.world.nodes[1], SERVICE);
      expect(state).toMatchObject({
        station: { busy: 0 },
        cores: { pool: { taken: 0, line: [] } },
        connections: { taken: 0, line: [] },
      });
      expect(state?.freeTickets.length).toBe(state?.calls.length);
      const hash = session.sim.hashHex();
      session.seek(2.5 * US_PER_S);
      session.advance(10 * US_PER_S);
      expect(session.sim.hashHex()).toBe(hash);
    });
    await fc.assert(law, { seed: 1, numRuns: 60 });
  });
});

describe('cores', () => {
  it('limit own work, and no waiting', () => {
    const rate = (api: ScenarioNode) =>
      run([clients({ ratePerSec: 200, timeoutMs: 0 }), api, three[0]]).rate('throughputPerSec', 2, 10);
    expect(rate(service('api', 50, { cores: 2 }))).toBeCloseTo(40, 0);
    expect(rate(service('api', 2, { cores: 1, calls: 'a' }))).toBeGreaterThan(190);
  });

  it('are what an autoscaler sees, when they are busier than the workers', () => {
    const scaler = node('scaler', 'autoscaler', { group: 'api', rule: 'utilisation' });
    const { mean } = run([clients({ arrivals: 'even' }), service('api', 20, { cores: 2 }), scaler]);
    expect(mean('scaler.utilisation', 5, 10)).toBeCloseTo(0.5, 2);
  });
});

describe('zones', () => {
  const nodes = [
    clients(),
    service('api', 20, { calls: 'a b' }, { zone: 'west' }),
    ...three.map((one) => ({ ...one, zone: 'east' })),
  ];

  it('add their delay to each way between them', () => {
    expect(run(nodes, [], { zoneLatencyMs: 30 }).ms).toBeCloseTo(20 + 2 * (100 + 60), 0);
  });

  it.each(['crash east', 'partition west | east'])('are targets: %s', (fault) => {
    const { count } = run(nodes, [`2s..5s ${fault}`]);
    expect([count('throughputPerSec', 3, 5), count('errorsPerSec', 7, 10)]).toEqual([0, 0]);
  });

  it('an act on a zone is one on each of its nodes, in one branch', () => {
    const { session } = run(nodes);
    session.seek(US_PER_S);
    session.act({ action: 'crash', target: 'east', args: [] });
    expect(session.log.branches.map(({ inputs }) => inputs.map(({ target }) => target))).toEqual([
      [],
      ['a', 'b', 'c'],
    ]);
  });
});

describe('[K-N12] sizes', () => {
  const links = [
    { between: ['clients', 'cdn'], bytesPerSec: 1e6 },
    { between: ['cdn', 'db'], bytesPerSec: 1e6 },
  ] as const;
  const through = (params: Params, ofStore: Params = {}) =>
    run(
      [
        clients({ to: 'cdn', mode: 'closed', users: 1, keys: 1, thinkTimeMs: 100, ...params }),
        node('cdn', 'cache-level', { next: 'db', lookupTimeMs: 0, ttlMs: 60_000 }),
        database(ofStore),
      ],
      [],
      { links },
    ).mean('clients.responseTimeMs', 3, 10);

  it('a write has its size on each link', () => {
    expect(through({ writeRatio: 1, requestKb: 100 })).toBeCloseTo(210.4, 0);
  });

  it('a copy has the size of its original, and crosses only the near link', () => {
    expect(through({}, { answerKb: 100 })).toBeCloseTo(100.2, 0);
    expect(through({ answerKb: 50 })).toBeCloseTo(50.2, 0);
  });
});

it('each source has its own response time', () => {
  const { mean } = run([clients(), clients({ to: 'a' }, 'buyers'), service('api', 20), three[0]]);
  expect([mean('clients.responseTimeMs'), mean('buyers.responseTimeMs')].map(Math.round)).toEqual([20, 100]);
});
