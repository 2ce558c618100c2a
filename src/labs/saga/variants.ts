import type { Counted } from '../../scenario/lab/lesson';
import type { Opening } from '../../scenario/lab/types';
import type { KnobConditions, SettingDiagram, Variant, Variants } from '../../scenario/lab/variants';

/** With the traffic at 0 both rates are 0, and only `app.writeRatio` tells the styles apart. */
const ONLY_ORCHESTRATED: KnobConditions = { 'app.ratePerSec': 0, 'app.writeRatio': 0.3 };

export const orchestratedDiagram: Opening = {
  cards: ['web', 'orchestrator', 'orders', 'payments', 'inventory', 'shipping'],
  columns: [1, 1, 4],
  unused: [
    ['orders', 'payments'],
    ['payments', 'inventory'],
    ['inventory', 'shipping'],
  ],
  opened: [
    { id: 'web', shows: ['saga-orchestrator:buyer'], wide: 0.55 },
    { id: 'orchestrator', wide: 0.7, isSpare: true },
    { id: 'participants' },
  ],
};

/** The chain of services runs clockwise, so that each is next to the receivers of its events. */
const choreographedDiagram: Opening = {
  cards: ['app', 'orders', 'shipping', 'payments', 'inventory'],
  columns: [1, 2, 2],
  opened: [
    { id: 'app', shows: ['saga-orchestrator:buyer'], wide: 0.7, apart: 70 },
    { id: 'orders', apart: 180, below: 70 },
    { id: 'shipping', apart: 180 },
    { id: 'payments', below: 70 },
    { id: 'inventory' },
  ],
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
  summary: 'An orchestrator calls each service in turn, and compensates the earlier steps when one fails.',
  keywords: ['orchestrated saga', 'orchestrator'],
  knobs: { 'orchestrator.compensates': true, 'participants.compensates': true },
  when: { ...ONLY_ORCHESTRATED, 'orchestrator.compensates': true },
  figure: compensatedOrders,
  code: ['nextCommands', 'onStepDone', 'onStepFailed', 'onCompensationResult'],
};

export const variants: Variants = {
  title: 'Style',
  list: [
    {
      id: 'no-compensation',
      title: 'No compensation',
      summary: 'Each service commits its step, and nothing undoes it when a later step fails.',
      knobs: {},
      when: { ...ONLY_ORCHESTRATED, 'orchestrator.compensates': false },
      code: ['nextCommands', 'onStepDone', 'onStepFailed'],
    },
    orchestration,
    {
      id: 'choreography',
      title: 'Choreography',
      summary:
        'Each service’s event triggers the next step, and after a rejection events go back and undo each step.',
      keywords: ['choreographed saga', 'event-driven saga'],
      // The same rate of orders and number of attempts as under orchestration.
      knobs: {
        ...orchestration.knobs,
        'participants.patience': 3,
        'web.ratePerSec': 0,
        'app.writeRatio': 1,
        'app.ratePerSec': 3,
      },
      when: { 'web.ratePerSec': 0, 'participants.compensates': true },
      diagram: choreographedDiagram,
      stepping: { cards: ['app', 'participants'], view: { id: 'sagas', share: 0.56 } },
      unused: { nodes: ['web', 'orchestrator'], views: ['statechart'] },
      figure: { ...compensatedOrders, metric: '{orders,payments,inventory,shipping}.sagasCompensated' },
      code: ['nextEvent'],
    },
  ],
  figure: {
    title: 'Orders left incomplete',
    says: 'stuck orders',
    metric: '*.{abandoned,sagasToPerson,parked}',
    stat: 'count',
  },
};

export const diagrams: SettingDiagram[] = [
  { when: { 'web.ratePerSec': 0, 'app.ratePerSec': { above: 0 } }, diagram: choreographedDiagram },
];
