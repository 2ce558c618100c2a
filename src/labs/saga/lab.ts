import type { Lab } from '../../scenario/lab/types';
import type { ScenarioLink, ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';

const places = { orders: 'orders', payments: 'payments', inventory: 'inventory', shipping: 'shipping' };

function participant(
  role: keyof typeof places,
  at: ScenarioNode['at'],
  params: ScenarioNode['params'] = {},
): ScenarioNode {
  return {
    id: role,
    kind: 'saga-participant',
    group: 'participants',
    at,
    params: { role, ...places, broker: 'broker', serviceTimeMs: 30, ...params },
  };
}

const REFUSALS = 'Rejects orders';
const UNDO = 'Compensation fails';

export const lab: Lab = {
  invitation: {
    is: 'Each row is an order: accepted at once, done in seven steps. Most requests from app are reads.',
    try: 'Crash the orchestrator and see which orders get stuck.',
  },
  firstBreak: 'crash orchestrator',
  firstBreakWhen: { gauge: 'orchestrator.underway', above: 2 },
  scenario: {
    version: 2,
    title: 'Saga',
    seed: 7,
    pace: 1,
    nodes: [
      {
        id: 'web',
        kind: 'traffic-source',
        at: [0, 300],
        params: {
          to: 'orchestrator',
          ratePerSec: 3,
          writeRatio: 1,
          clients: 20,
          keys: 10,
          keySkew: 0,
          timeoutMs: 2000,
        },
      },
      {
        id: 'app',
        kind: 'traffic-source',
        at: [0, 0],
        params: {
          to: 'orders',
          ratePerSec: 6,
          writeRatio: 0.3,
          clients: 20,
          keys: 10,
          keySkew: 0,
          timeoutMs: 2000,
        },
      },
      { id: 'orchestrator', kind: 'saga-orchestrator', at: [320, 300], params: places },
      participant('orders', [660, 0]),
      participant('payments', [660, 200], { accounts: 20, each: 10_000 }),
      participant('inventory', [660, 400], { accounts: 10, each: 1000 }),
      participant('shipping', [660, 600], { accounts: 1, each: 10_000 }),
      { id: 'broker', kind: 'saga-broker', at: [320, 600], params: places },
    ],
    links: [
      { between: ['web', 'orchestrator'], latencyMs: 60 },
      { between: ['app', 'orders'], latencyMs: 60 },
      { between: ['orchestrator', 'orders'], latencyMs: 60 },
      { between: ['orchestrator', 'payments'], latencyMs: 60 },
      { between: ['orchestrator', 'inventory'], latencyMs: 60 },
      { between: ['orchestrator', 'shipping'], latencyMs: 60 },
      // Only events without the broker take these three links.
      { between: ['orders', 'payments'], latencyMs: 60 },
      { between: ['payments', 'inventory'], latencyMs: 60 },
      { between: ['inventory', 'shipping'], latencyMs: 60 },
      ...Object.values(places).map((id): ScenarioLink => ({ between: ['broker', id], latencyMs: 60 })),
    ],
  },
  network: {
    spans: [
      ['web', 'orchestrator', 'user'],
      ['app', 'orders', 'user'],
      ['orchestrator', 'participants', 'zone'],
      ['broker', 'participants', 'zone'],
      ['participants', 'participants', 'zone'],
    ],
  },
  knobs: [
    { target: 'payments.refusalRatio', title: 'Payments rejection rate', section: REFUSALS },
    { target: 'inventory.refusalRatio', title: 'Inventory rejection rate', section: REFUSALS },
    { target: 'shipping.refusalRatio', title: 'Shipping rejection rate', section: REFUSALS },
    { target: 'inventory.each', title: 'Stock per item', range: [0, 10_000], section: REFUSALS },
    { target: 'payments.each', title: 'Balance per customer', range: [0, 100_000], section: REFUSALS },
    { target: 'payments.stuckRatio', title: 'Payments', section: UNDO },
    { target: 'inventory.stuckRatio', title: 'Inventory', section: UNDO },
    { target: 'orchestrator.stepTimeoutMs', range: [50, 10_000], section: 'Orchestrator' },
    { target: 'orchestrator.attempts', range: [1, 20], section: 'Orchestrator' },
    { target: 'orchestrator.patience', range: [1, 50], section: 'Orchestrator' },
    { target: 'orchestrator.retryMs', range: [10, 10_000], section: 'Orchestrator' },
    { target: 'orchestrator.retryCapMs', range: [10, 60_000], section: 'Orchestrator' },
    { target: 'orchestrator.logTimeMs', range: [0, 1000], section: 'Orchestrator' },
    { target: 'orchestrator.compensates', section: 'Orchestrator' },
    { target: 'orchestrator.undoOrder', section: 'Orchestrator' },
    { target: 'orchestrator.fireAndForget', section: 'Orchestrator' },
    { target: 'orchestrator.memoryOnly', section: 'Orchestrator' },
    { target: 'participants.failureRatio', section: 'Participants' },
    { target: 'participants.compensates', title: 'Compensation by events', section: 'Participants' },
    { target: 'participants.idempotent', section: 'Participants' },
    { target: 'participants.remembersUndo', section: 'Participants' },
    { target: 'orders.semanticLock', section: 'Participants' },
    { target: 'participants.serviceTimeMs', range: [0, 5000], section: 'Participants' },
    { target: 'participants.eventTimeoutMs', range: [50, 10_000], section: 'Participants' },
    {
      target: 'participants.patience',
      title: 'Event attempts without a broker',
      range: [1, 50],
      section: 'Participants',
    },
    { target: 'broker.attempts', range: [1, 50], section: 'Broker' },
    { target: 'broker.failureEvents', section: 'Broker' },
    { target: 'broker.patience', range: [1, 50], section: 'Broker' },
    { target: 'broker.logTimeMs', range: [0, 1000], section: 'Broker' },
    { target: 'web.ratePerSec', title: 'Traffic from web', range: [0, 50], section: 'Traffic' },
    { target: 'app.ratePerSec', title: 'Traffic from app', range: [0, 50], section: 'Traffic' },
    { target: 'app.writeRatio', title: 'Fraction that are orders', section: 'Traffic' },
  ],
  presets: [
    {
      id: 'bad-day',
      title: 'A bad day',
      help: 'Each service rejects a tenth of the orders, and one command in twenty fails.',
      knobs: {
        'payments.refusalRatio': 0.1,
        'inventory.refusalRatio': 0.1,
        'shipping.refusalRatio': 0.1,
        'participants.failureRatio': 0.05,
      },
    },
    {
      id: 'sold-out',
      title: 'Sold out',
      help: 'Three items of each kind in stock. Soon most orders are compensated, and money is held only for a moment.',
      knobs: { 'inventory.each': 3 },
    },
  ],
  successes: 'responses',
  charts: [
    {
      id: 'ends',
      title: 'Orchestrated sagas',
      unit: '/s',
      help: 'Sagas that end done or compensated, and sagas that need manual intervention.',
      series: [
        { label: 'done', metric: 'orchestrator.sagasDone', stat: 'rate', colour: 'good' },
        { label: 'compensated', metric: 'orchestrator.sagasCompensated', stat: 'rate', colour: 'warn' },
        { label: 'escalated', metric: 'orchestrator.sagasToPerson', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'choreographed-ends',
      title: 'Choreographed sagas',
      unit: '/s',
      help: 'Orders without an orchestrator that end confirmed or cancelled, and events that need manual intervention.',
      series: [
        { label: 'done', metric: 'orders.sagasDone', stat: 'rate', colour: 'good' },
        { label: 'compensated', metric: 'orders.sagasCompensated', stat: 'rate', colour: 'warn' },
        {
          label: 'escalated',
          metric: 'broker.parked',
          stat: 'rate',
          colour: 'bad',
        },
      ],
    },
    {
      id: 'open',
      title: 'In progress',
      unit: '',
      help: 'Orchestrated sagas that have not ended, events that are not acknowledged, and sagas and events that need manual intervention.',
      series: [
        { label: 'sagas', metric: 'orchestrator.underway', stat: 'mean', colour: 'calm' },
        {
          label: 'events',
          metric: [
            'orders.outbox',
            'payments.outbox',
            'inventory.outbox',
            'shipping.outbox',
            'broker.outbox',
          ],
          stat: 'mean',
          colour: 'muted',
        },
        { label: 'escalated', metric: 'orchestrator.needPerson', stat: 'last', colour: 'bad' },
      ],
    },
    {
      id: 'duration',
      title: 'End-to-end latency',
      unit: 'ms',
      help: 'From the start of a saga to its end, completed or compensated.',
      scale: 'log',
      series: [
        { label: 'orchestrated, p50', metric: 'orchestrator.sagaMs', stat: 'p50', colour: 'calm' },
        { label: 'choreographed, p50', metric: 'orders.sagaMs', stat: 'p50', colour: 'muted' },
        { label: 'orchestrated, p99', metric: 'orchestrator.sagaMs', stat: 'p99', colour: 'warn' },
      ],
    },
    {
      id: 'reads',
      title: 'Readers',
      unit: '/s',
      help: 'Readers that were shown an open order as pending, and orders shown as confirmed that were cancelled later.',
      series: [
        { label: 'shown pending', metric: 'orders.shownPending', stat: 'rate', colour: 'calm' },
        { label: 'dirty reads', metric: 'orders.dirtyReads', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  mainKnobs: [
    'shipping.refusalRatio',
    'orchestrator.memoryOnly',
    'participants.failureRatio',
    'web.ratePerSec',
  ],
  opening: { cards: ['web', 'orchestrator', 'app'], isColumn: true, view: { id: 'sagas', share: 0.775 } },
  stepping: { cards: ['orchestrator', 'participants'], view: { id: 'sagas', share: 0.56 } },
  stateMachine: {
    height: 190,
    off: {
      knob: 'orchestrator.compensates',
      status: 'Compensation is off',
      effect: 'Failed orders get stuck: no step is undone.',
    },
    hint: {
      state: 'compensated',
      text: 'To see a compensation, choose Reject orders in the menu of shipping.',
    },
  },
  views: ['sagas', 'statechart', 'space-time'],
  invariants: [
    'sagas-end-whole',
    'no-saga-forgotten',
    'undone-in-reverse',
    'money-and-stock',
    'no-dirty-read',
  ],
  outcomes: [
    {
      id: 'needs-a-person',
      title: 'A saga needs manual intervention',
      help: 'A step used up its attempts. The saga is escalated to an operator, with the steps that are left.',
      when: { metric: 'orchestrator.sagasToPerson', above: 0 },
    },
    {
      id: 'goes-back',
      title: 'A saga is compensated',
      help: 'A step was rejected or timed out, and the steps before it were compensated.',
      when: { metric: 'orchestrator.sagasCompensated', above: 0 },
      needs: { 'orchestrator.compensates': true },
    },
    {
      id: 'command-twice',
      title: 'A command arrives twice',
      help: 'A response was lost or late, so payments got a command again. The idempotency key deduplicated it.',
      when: { metric: 'payments.repeats', above: 0 },
    },
  ],
  experiments,
  code: [
    {
      title: 'A saga',
      file: 'patterns/saga/saga.ts',
      functions: ['nextCommands', 'onStepDone', 'onStepFailed', 'onCompensationResult'],
    },
    { title: 'State machine', file: 'patterns/saga/machine.ts' },
    { title: 'The plan', file: 'patterns/saga/plan.ts' },
    { title: 'A participant’s records', file: 'patterns/saga/participant.ts' },
    { title: 'Choreography', file: 'patterns/saga/choreography.ts', functions: ['nextEvent'] },
    { title: 'A participant’s state machine', file: 'patterns/saga/choreography-machine.ts' },
  ],
};
