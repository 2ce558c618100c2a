import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { percent } from '../claim-words';
import { retries, retryBudget } from './variants';

export const LIMITS = { rollbackSec: 9, canaryErrorShare: 0.02, retriedCalls: 27, budgetedCalls: 1.73 };

/** The instances of one service, as a column. */
function service(group: string, ids: readonly string[], x: number, downstream: string): ScenarioNode[] {
  const params = { workers: 200, queueCapacity: 0, serviceTimeMs: 4, downstream, controlPlane: 'control' };
  return ids.map((id, i) => ({ id, kind: 'service', group, at: [x, i * 160], params }));
}

const [front] = service('web', ['web'], 300, 'orders');
const web: ScenarioNode = { ...front, at: [300, 80], params: { ...front.params, isEdge: true } };
const orders = service('orders', ['orders1', 'orders2', 'canary', 'orders3'], 600, 'pay').map((node) => ({
  ...node,
  present: node.id !== 'orders3',
}));
const pay = service('pay', ['pay1', 'pay2', 'pay3'], 900, 'bank');
const bank = service('bank', ['bank1', 'bank2', 'bank3'], 1200, '');
const instances = [web, ...orders, ...pay, ...bank];

function links(
  from: readonly { id: string }[],
  to: readonly { id: string }[],
  latencyMs: number,
): ScenarioLink[] {
  return from.flatMap((a) => to.map((b) => ({ between: [a.id, b.id] as const, latencyMs })));
}

export const lab: Lab = {
  invitation: {
    is: 'A sidecar proxy makes each call. It gets its routes and its certificate from control.',
    try: 'Crash control and see how long calls go on.',
  },
  firstBreak: 'crash control',
  opening: {
    cards: ['users', 'legacy', 'web', 'orders', 'pay', 'bank'],
    columns: [2, 4],
    opened: [
      { id: 'web', shows: ['hops'], high: 1.25 },
      { id: 'orders', shows: ['hops'], asOne: true },
      { id: 'pay', shows: ['hops'], asOne: true },
      { id: 'bank', shows: ['hops'], asOne: true },
    ],
  },
  scenario: {
    version: 2,
    title: 'Service mesh',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'traffic-source',
        at: [0, 80],
        params: { to: 'web', ratePerSec: 60, timeoutMs: 3000 },
      },
      {
        id: 'control',
        kind: 'control-plane',
        at: [300, 320],
        params: {
          services: 'web orders pay bank',
          canary: 'canary',
          canaryRatio: 0.1,
          retryAttempts: 3,
          retryBaseMs: 20,
          retryBudgetRatio: 0.2,
          retryBudgetTokens: 1,
        },
      },
      ...instances,
      {
        id: 'legacy',
        kind: 'traffic-source',
        present: false,
        at: [300, -80],
        params: { to: 'orders', ratePerSec: 5 },
      },
    ],
    links: [
      { between: ['users', 'web'], latencyMs: 60 },
      ...links([web], orders, 60),
      ...links(orders, pay, 10),
      ...links(pay, bank, 10),
      ...links([{ id: 'control' }], instances, 60),
      ...links([{ id: 'legacy' }], orders, 60),
    ],
  },
  network: {
    spans: [
      ['users', 'web', 'user'],
      ['web', 'orders', 'zones'],
      ['legacy', 'orders', 'zones'],
      ['orders', 'pay', 'zones'],
      ['pay', 'bank', 'zones'],
      ...['web', 'orders', 'pay', 'bank'].map((group) => ['control', group, 'zones'] as const),
    ],
  },
  knobs: [
    { target: 'canary.failureRatio', title: 'Canary error rate', section: 'Canary' },
    { target: 'control.canaryRatio', section: 'Canary' },
    { target: 'control.judges', section: 'Canary' },
    { target: 'control.errorLimitRatio', section: 'Canary' },
    { target: 'control.checkMs', range: [500, 60_000], section: 'Canary' },
    { target: 'control.badChecks', range: [1, 10], section: 'Canary' },
    { target: 'control.leastRequests', range: [0, 100], section: 'Canary' },
    { target: 'control.certificateMs', range: [2000, 120_000], section: 'Certificates' },
    { target: 'control.isPermissive', section: 'Certificates' },
    { target: 'control.staged', section: 'Proxy config' },
    { target: 'control.loadsUnchecked', section: 'Proxy config' },
    { target: 'control.forgetsFile', section: 'Proxy config' },
    { target: 'control.retry', section: 'Calls' },
    { target: 'control.retryAttempts', range: [1, 5], section: 'Calls' },
    { target: 'control.retryBudget', section: 'Calls' },
    { target: 'control.retryBudgetRatio', range: [0, 1], section: 'Calls' },
    { target: 'control.breaker', section: 'Calls' },
    { target: 'control.timeoutMs', range: [100, 30_000], section: 'Calls' },
    { target: 'control.leaseMs', range: [600, 30_000], section: 'Calls' },
    { target: 'bank1.failureRatio', title: 'bank1 error rate', section: 'Traffic' },
    { target: 'bank.failureRatio', title: 'bank error rate', section: 'Traffic' },
    { target: 'users.ratePerSec', range: [1, 400], section: 'Traffic' },
  ],
  mainKnobs: [
    'canary.failureRatio',
    'control.judges',
    'control.certificateMs',
    'control.breaker',
    'control.staged',
  ],
  victims: ['users'],
  charts: [
    {
      id: 'canary',
      title: 'Canary weight',
      unit: '%',
      help: 'The fraction of the requests to orders that the routes give to the canary.',
      series: [{ label: 'canary', metric: 'control.canaryPercent', stat: 'last' }],
    },
    {
      id: 'certificates',
      title: 'Certificates',
      unit: 's',
      help: 'The time until the certificate of a sidecar expires.',
      series: ['web', 'orders1', 'orders2', 'canary'].map((id) => ({
        label: id,
        metric: `${id}.certificateLeftSec`,
        stat: 'last',
      })),
    },
    {
      id: 'calls',
      title: 'Calls per service',
      unit: '/s',
      help: 'Requests that reach each service per second, including retries.',
      scale: 'log',
      series: Object.entries({ web: [web], orders, pay, bank }).map(([label, nodes]) => ({
        label,
        metric: nodes.map(({ id }) => `${id}.requests.arrived`),
        stat: 'rate',
      })),
    },
  ],
  views: ['beliefs', 'statechart', 'space-time'],
  invariants: ['last-good-kept', 'only-known-peers'],
  experiments: [
    {
      id: 'control-down',
      title: 'The control plane is down',
      expect:
        'Calls go on, but the new instance orders3 gets no traffic. Between 10 and 20 s after the crash the certificates expire, and then every request fails.',
      inputs: ['5s crash control', '7s join orders3'],
      untilSec: 28,
      pace: 2,
      nodes: ['control'],
    },
    {
      id: 'canary',
      title: 'A bad canary',
      expect: `The canary gets 10 % of 200 req/s and fails every fifth: ${percent(LIMITS.canaryErrorShare)} of all. Judged by its own errors, it is rolled back after three checks, in ${LIMITS.rollbackSec} s. Judged by the overall error rate with a threshold of 5 %, it stays.`,
      knobs: { 'users.ratePerSec': 200 },
      inputs: ['6s set canary.failureRatio 0.2'],
      beside: { title: 'judged by overall errors', knobs: { 'control.judges': 'total' } },
      untilSec: 25,
      pace: 2,
      nodes: ['canary', 'control'],
    },
    {
      id: 'too-few',
      title: 'Too few requests to judge',
      expect:
        'At 5 req/s a check sees one or two at the bad canary. Its result is always “inconclusive”. Without a minimum number of requests, most checks pass the canary.',
      knobs: { 'users.ratePerSec': 5, 'canary.failureRatio': 0.2 },
      beside: { title: 'no minimum', knobs: { 'control.leastRequests': 0 } },
      untilSec: 31,
      pace: 3,
      nodes: ['canary', 'control'],
    },
    {
      id: 'retries',
      title: 'Retries multiply',
      expect: `A request goes from web to orders, to pay and to bank, with three attempts at each hop. The failing bank gets ${LIMITS.retriedCalls} calls for one request. With a retry budget of 20 % it gets at most ${LIMITS.budgetedCalls}.`,
      knobs: { ...retries.knobs, 'users.ratePerSec': 10, 'users.arrivals': 'even' },
      inputs: ['3s set bank.failureRatio 1'],
      beside: { title: 'with a budget', knobs: retryBudget.knobs },
      untilSec: 25,
      pace: 2,
      nodes: ['control'],
    },
    {
      id: 'poison',
      title: 'An oversized file (Cloudflare, 2025)',
      expect:
        'Sidecars load a proxy config that is too large for them. Pushed to all at once, it fails every request. Pushed to the canary first, it is rolled back at the next check, and only the canary’s 10 % fail until then.',
      knobs: { 'control.loadsUnchecked': true, 'users.ratePerSec': 200 },
      inputs: ['6s do control pushDoubled'],
      beside: { title: 'canary first', knobs: { 'control.staged': true } },
      untilSec: 14,
      nodes: ['control'],
    },
    {
      id: 'last-good-file',
      title: 'Keep the last known good file',
      expect:
        'Sidecars reject the oversized file and keep the last known good one. After a restart orders1 reads that from its disk. With the file in memory only, it has none and fails every request.',
      inputs: ['5s do control pushDoubled', '8s..8.2s crash orders1'],
      beside: { title: 'in memory only', knobs: { 'control.forgetsFile': true } },
      untilSec: 16,
      nodes: ['orders1', 'control'],
    },
    {
      id: 'no-sidecar',
      title: 'A caller without a sidecar',
      expect:
        'The caller legacy has no certificate, so all its calls fail. When sidecars accept plaintext, legacy is served, and so is any unauthenticated caller.',
      inputs: ['5s join legacy'],
      beside: { title: 'plaintext accepted', knobs: { 'control.isPermissive': true } },
      untilSec: 14,
      nodes: ['orders1'],
    },
  ],
  code: [
    {
      title: 'Requests in a sidecar',
      file: 'nodes/serving/service/sidecar-calls.ts',
      functions: ['pickInstances'],
    },
    { title: 'Whether to retry', file: 'patterns/retrying/retry.ts', functions: ['judgeRetry'] },
    { title: 'Retry budget', file: 'patterns/retrying/budget.ts', functions: ['spend'] },
    {
      title: 'Circuit breaker',
      file: 'patterns/circuit-breaker/breaker.ts',
      functions: ['onResult', 'tryAcquirePermission'],
    },
    { title: 'A sidecar applies its configuration', file: 'nodes/serving/service/sidecar.ts' },
    { title: 'Routes', file: 'nodes/mesh/control-plane/config.ts' },
    { title: 'Canary analysis', file: 'patterns/rollout/rollout.ts' },
    { title: 'Certificates', file: 'patterns/certificates/index.ts' },
  ],
};
