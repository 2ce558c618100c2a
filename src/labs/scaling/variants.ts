import type { Opening } from '../../scenario/lab/types';
import type {
  KnobConditions,
  SettingDiagram,
  Variant,
  VariantFault,
  Variants,
} from '../../scenario/lab/variants';
import { AWS, AZURE, SESSIONS, situations, SPIKE } from './situations';

const ONLY_SMALL_SERVERS: KnobConditions = { 'clients.to': 'lb', 'clients.mirrors': false };

const tripleTraffic: VariantFault = { button: 'Triple the traffic', inputs: [SPIKE] };

/** A fault of any of the four small servers hits the big one, and a fault of the big one hits the first of them. */
function serverRoles(nodeOf: (number: number) => string): Variant['roles'] {
  return Object.fromEntries([1, 2, 3, 4].map((number) => [`server ${number}`, nodeOf(number)]));
}

const smallServers = serverRoles((number) => `s${number}`);
const fixedFleet: Pick<Variant, 'roles' | 'unused'> = {
  roles: smallServers,
  unused: { nodes: ['big', 'autoscaler'], views: [] },
};
const SMALL_FLEET = ['lb', 'autoscaler', ...Array.from({ length: 8 }, (_, i) => `s${i + 1}`)];

const oneMachine: Opening = {
  cards: ['clients', 'big'],
  columns: [1, 1],
  opened: [
    { id: 'clients', wide: 0.3, isSpare: true },
    { id: 'big', shows: ['seats', 'size'] },
  ],
};

const bothSystems: Opening = {
  cards: ['clients', 'lb', 'big', 'servers', 'sessions'],
  columns: [1, 1, 2, 1],
  opened: [
    { id: 'clients', wide: 0.72 },
    { id: 'big', shows: ['logins'], isSpare: true },
    { id: 'servers', shows: ['logins'], isSpare: true },
    { id: 'sessions', shows: ['logins'], isSpare: true },
  ],
};

/** Like the other horizontal variants it restarts, because moving the sessions of a running system logs everyone out. */
export const stateless: Variant = {
  id: 'horizontal-stateless',
  title: 'Horizontal, stateless',
  summary: 'Several servers read sessions from a shared store, so any of them can serve any user.',
  brief: 'A fleet with sessions in a store.',
  chooseWhen: { says: 'one machine is too small, or too risky', source: AZURE },
  usual: {
    title: 'Azure Well-Architected: Autoscale instances',
    url: 'https://github.com/MicrosoftDocs/architecture-center/blob/4843dae7a879b0acb24abb8ead02342d678f1dee/docs/framework/cost/optimize-autoscale.md',
  },
  keywords: ['horizontal scaling', 'scale out', 'stateless servers'],
  knobs: { 'servers.inMemory': false, 'big.inMemory': false },
  when: { ...ONLY_SMALL_SERVERS, 'servers.inMemory': false, 'autoscaler.on': false },
  restarts: true,
  ...fixedFleet,
  code: ['findSession'],
};

export const variants: Variants = {
  title: 'Scaling',
  question: 'Scale up, scale out, or autoscale?',
  situations,
  given: ['autoscaler.target'],
  list: [
    {
      id: 'horizontal-stateful',
      title: 'Horizontal, sticky sessions',
      summary:
        'Several servers share the traffic, and each keeps the sessions of its users in its own memory.',
      brief: 'A fleet with sticky sessions.',
      chooseWhen: { says: 'you accept uneven load to save a store', source: SESSIONS },
      keywords: ['stateful servers', 'sessions in memory'],
      knobs: {},
      keeps: ['lb.strategy'],
      when: { ...ONLY_SMALL_SERVERS, 'servers.inMemory': true, 'autoscaler.on': false },
      restarts: true,
      ...fixedFleet,
      waives: ['sessions-kept'],
      exception: { kind: 'unmeasured', says: 'Needs no session store to run and pay for.' },
      code: ['findSession'],
    },
    stateless,
    {
      id: 'vertical',
      title: 'Vertical',
      summary: 'One server takes all the traffic, and more capacity means a bigger machine.',
      brief: 'One big server.',
      chooseWhen: { says: 'one machine is enough, and may be down', source: AZURE },
      keywords: ['vertical scaling', 'scale up'],
      knobs: { 'clients.to': 'big' },
      when: { 'clients.to': 'big', 'clients.mirrors': false },
      diagram: oneMachine,
      roles: serverRoles(() => 'big'),
      unused: { nodes: [...SMALL_FLEET, 'sessions'], views: [] },
      fault: tripleTraffic,
      waives: ['sessions-kept'],
      code: ['serve', 'findSession'],
    },
    {
      id: 'autoscaling',
      title: 'Autoscaling',
      summary: 'An autoscaler adds and removes servers to keep their utilisation near a target.',
      brief: 'Runs {autoscaler.min} or more stateless servers.',
      chooseWhen: { says: 'load varies, and servers boot in time', source: AWS },
      keywords: ['target tracking', 'elastic scaling'],
      knobs: {
        ...stateless.knobs,
        // IP hash would overload single servers of a fleet that has just shrunk.
        'lb.strategy': 'leastConnections',
        'autoscaler.on': true,
        'autoscaler.min': 2,
        'autoscaler.extra': 6,
        'autoscaler.averageMs': 2000,
        'autoscaler.addWaitMs': 1000,
      },
      when: { ...ONLY_SMALL_SERVERS, 'autoscaler.on': true },
      restarts: true,
      diagram: {
        cards: ['clients', 'lb', 'autoscaler', 'servers', 'sessions'],
        columns: [1, 2, 1, 1],
        opened: [
          { id: 'autoscaler', wide: 0.75, apart: 80 },
          { id: 'servers', shows: ['autoscaler:fleet'], asOne: true },
        ],
      },
      roles: smallServers,
      unused: { nodes: ['big'], views: [] },
      fault: tripleTraffic,
      code: ['desiredReplicas', 'findSession'],
    },
  ],
  figure: {
    says: 'errors and logouts',
    metric: 'clients.{errors,sessionsLost,otherErrors,otherSessionsLost}',
    stat: 'count',
  },
  otherTitle: 'Mirrored traffic',
};

export const diagrams: SettingDiagram[] = [
  { when: { 'clients.to': 'lb', 'clients.mirrors': true }, diagram: bothSystems },
  {
    when: { 'clients.to': 'big', 'big.inMemory': false },
    diagram: { ...oneMachine, cards: ['clients', 'big', 'sessions'], columns: [1, 1, 1] },
    unused: { nodes: SMALL_FLEET, views: [] },
  },
  { when: { 'clients.to': 'big' }, diagram: oneMachine },
];
