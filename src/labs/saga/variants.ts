import type { Counted } from '../../scenario/lab/lesson';
import type { Opening } from '../../scenario/lab/types';
import type { KnobConditions, SettingDiagram, Variant, Variants } from '../../scenario/lab/variants';
import { AZURE_SAGA, situations } from './situations';

/** With the traffic at 0 both rates are 0, and only `app.writeRatio` tells the styles apart. */
const ONLY_ORCHESTRATED: KnobConditions = { 'app.ratePerSec': 0, 'app.writeRatio': 0.3 };

const DIRECT_LINKS: Opening['unused'] = [
  ['orders', 'payments'],
  ['payments', 'inventory'],
  ['inventory', 'shipping'],
];

export const orchestratedDiagram: Opening = {
  cards: ['web', 'orchestrator', 'orders', 'payments', 'inventory', 'shipping'],
  columns: [1, 1, 4],
  unused: DIRECT_LINKS,
  opened: [
    { id: 'web', shows: ['saga-orchestrator:buyer'], wide: 0.55 },
    { id: 'orchestrator', wide: 0.7, isSpare: true },
    { id: 'participants' },
  ],
};

/** An order starts at the left, and each of its events passes through the broker. */
const choreographedDiagram: Opening = {
  cards: ['app', 'orders', 'broker', 'payments', 'inventory', 'shipping'],
  columns: [2, 1, 3],
  unused: DIRECT_LINKS,
  opened: [
    { id: 'app', shows: ['saga-orchestrator:buyer'], high: 2.4 },
    { id: 'orders' },
    { id: 'broker', isSpare: true },
    { id: 'payments', high: 1.7 },
    { id: 'inventory', high: 1.7 },
    { id: 'shipping' },
  ],
};

/** What both orchestrated variants have. */
const orchestrated: Pick<Variant, 'roles' | 'keeps' | 'unused'> = {
  roles: { clients: 'web', coordinator: 'orchestrator' },
  keeps: ['broker.eventTimeoutMs'],
  unused: { nodes: ['app', 'broker'], views: [], machines: ['choreographed-order'] },
};

const compensatedOrders: Counted = {
  title: 'Compensations',
  says: 'orders compensated',
  metric: '*.sagasCompensated',
  isCost: true,
  stat: 'count',
};

export const orchestration: Variant = {
  id: 'orchestration',
  title: 'Orchestration',
  summary:
    'An orchestrator calls each service in turn, and compensates the earlier steps when one is rejected.',
  brief: 'One service directs every step.',
  chooseWhen: { says: 'the flow will grow, or must be tracked', source: AZURE_SAGA },
  ...orchestrated,
  keywords: ['orchestrated saga', 'orchestrator'],
  knobs: { 'orchestrator.compensates': true, 'participants.compensates': true },
  when: { ...ONLY_ORCHESTRATED, 'orchestrator.compensates': true },
  figure: compensatedOrders,
  code: ['nextCommands', 'onStepDone', 'onStepFailed', 'onCompensationResult'],
};

export const variants: Variants = {
  title: 'Style',
  question: 'Which way to coordinate an order copes best?',
  situations,
  list: [
    {
      id: 'no-compensation',
      title: 'No compensation',
      summary: 'Each service commits its step, and nothing undoes it when a later step fails.',
      brief: 'Orchestrated, but never undoes.',
      ...orchestrated,
      exception: { kind: 'baseline', says: 'Nothing undoes the steps of a failed order.' },
      knobs: {},
      when: { ...ONLY_ORCHESTRATED, 'orchestrator.compensates': false },
      code: ['nextCommands', 'onStepDone', 'onStepFailed'],
    },
    orchestration,
    {
      id: 'choreography',
      title: 'Choreography',
      summary:
        'Each service’s event goes through a broker and triggers the next step, or undoes the previous one.',
      brief: 'Outboxes hold events for a broker.',
      chooseWhen: { says: 'the flow is simple, with few services', source: AZURE_SAGA },
      roles: { clients: 'app', coordinator: 'broker' },
      keeps: ['orchestrator.stepTimeoutMs'],
      keywords: ['choreographed saga', 'event-driven saga'],
      // The same rate of orders and number of attempts as under orchestration.
      knobs: {
        ...orchestration.knobs,
        'broker.attempts': 4,
        'broker.patience': 3,
        'web.ratePerSec': 0,
        'app.writeRatio': 1,
        'app.ratePerSec': 3,
      },
      when: { 'web.ratePerSec': 0, 'participants.compensates': true },
      diagram: choreographedDiagram,
      stepping: {
        cards: ['participants', 'broker'],
        unused: DIRECT_LINKS,
        view: { id: 'sagas', share: 0.56 },
      },
      unused: { nodes: ['web', 'orchestrator'], views: [] },
      figure: { ...compensatedOrders, metric: '{orders,payments,inventory,shipping}.sagasCompensated' },
      code: ['nextEvent'],
    },
  ],
  figure: {
    title: 'Orders left incomplete',
    says: 'stuck orders',
    metric: 'orders.stuck',
    stat: 'last',
  },
};

export const diagrams: SettingDiagram[] = [
  { when: { 'web.ratePerSec': 0, 'app.ratePerSec': { above: 0 } }, diagram: choreographedDiagram },
];
