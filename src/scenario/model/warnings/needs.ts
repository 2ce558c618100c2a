/** What the general node kinds need from each other. `lacks.ts` holds a scenario against this table. */
import {
  conditionsOf,
  isRelevant,
  type Condition,
  type ParamSpec,
  type ParamValues,
} from '../../../kernel/shared/params';

/** What a reference needs in order to work. */
export interface Need {
  /** The kinds that it may name. Without this list, it is called, and may name every kind that takes requests. */
  kinds?: readonly string[] | 'any';
  /** It only picks from what other references of the node name: those in this list. */
  among?: readonly string[];
  /** It must not be empty: always, or when one of these conditions holds. */
  always?: true | readonly Condition[];
  /** It must be one node, since the members of a group would not share what they know. */
  one?: true;
  /** The named nodes must name this node, or its group, in this parameter. */
  back?: string;
  /** The named nodes must have one of these values. */
  theirs?: Condition;
  /** The parameters of the node that have an effect only with this reference. */
  tunes?: readonly string[];
}

export interface Needs {
  refs: Readonly<Record<string, Need>>;
  /** A node of this kind is useless unless another one names it in one of these references; `call` is any call. */
  namedIn?: readonly string[];
  /** For a parameter, the number that must be above 0 for it to have an effect. */
  aboveZero?: Readonly<Partial<Record<string, string>>>;
}

const CALLED = ['call'];
const NEXT: Need = { always: true };
const LOOKS_UP: Need = { kinds: ['registry'], one: true, tunes: ['fetchMs', 'keepsLastList'] };
const ownGroup = (kind: string): Need => ({ kinds: [kind], always: true, back: 'group' });
const when = (param: string, ...is: Condition['is']): Condition => ({ param, is });

export const NEEDS: Readonly<Partial<Record<string, Needs>>> = {
  'traffic-source': { refs: { to: NEXT, route: { kinds: 'any' } } },
  balancer: {
    refs: { servers: NEXT, canary: { tunes: ['canaryRatio'] }, looksUpAt: LOOKS_UP },
    namedIn: CALLED,
  },
  gateway: { refs: { to: NEXT, store: { kinds: ['counter-store'], one: true } }, namedIn: CALLED },
  'counter-store': { refs: {}, namedIn: ['store'] },
  'api-gateway': {
    refs: {
      routes: {},
      to: { always: [when('routes', '')] },
      readOnly: { among: ['routes', 'to'] },
      personal: { among: ['routes', 'to'] },
      auth: { kinds: ['auth-service'], always: [when('tokens', 'asks', 'verifies')] },
      policy: { kinds: ['policy-engine'], tunes: ['policyTimeoutMs', 'decisionMs', 'failsOpen'] },
      audit: { kinds: ['audit-log'], tunes: ['auditsRefusals', 'recordsKept'] },
    },
    namedIn: CALLED,
  },
  'cache-level': {
    refs: {
      next: { always: [when('isOrigin', false)] },
      around: {},
      peers: { kinds: ['cache-level'], always: [when('copiesToPeers', true)] },
      tells: { kinds: ['topic', 'broker'], one: true },
    },
    namedIn: CALLED,
  },
  service: {
    refs: {
      downstream: { tunes: ['downstreamRatio', 'looksUpAt'] },
      calls: {},
      callsOnRead: {},
      callsOnWrite: {},
      data: {},
      events: {},
      takesFrom: { kinds: ['queue', 'broker'], tunes: ['sharesTopics'] },
      optional: { among: ['downstream', 'calls', 'callsOnRead', 'callsOnWrite', 'data', 'events'] },
      reportsTo: { kinds: ['order-desk'] },
      exportsTo: { kinds: ['collector'], one: true, tunes: ['sampleRatio'] },
      looksUpAt: LOOKS_UP,
      loadsFrom: {
        tunes: [
          'loadTimeoutMs',
          'loadBacksOff',
          'loadsPerSec',
          'loadsPaused',
          'reloadMs',
          'keepsLastLoad',
          'crashesOnLoad',
        ],
      },
      registersAt: { kinds: ['registry'], one: true, tunes: ['heartbeatMs'] },
      controlPlane: { kinds: ['control-plane'], one: true, back: 'services', tunes: ['isEdge'] },
    },
    aboveZero: { keepsLastLoad: 'reloadMs' },
    namedIn: CALLED,
  },
  cache: {
    refs: {
      database: { tunes: ['databaseTimeoutMs'] },
      shadows: { kinds: ['shadow-caches'], one: true },
      copies: { kinds: ['cache'] },
    },
    namedIn: CALLED,
  },
  database: { refs: {}, namedIn: CALLED },
  'quorum-node': { refs: { group: ownGroup('quorum-node') }, namedIn: CALLED },
  'replica-router': { refs: { replicas: { kinds: ['replica'], always: true } }, namedIn: CALLED },
  replica: {
    refs: {
      group: ownGroup('replica'),
      witness: { kinds: ['failover-witness'], one: true, back: 'replicas', tunes: ['renewEveryMs'] },
    },
  },
  'failover-witness': { refs: { replicas: { kinds: ['replica', 'region'], always: true, back: 'witness' } } },
  'shard-router': {
    refs: { shards: { kinds: ['shard'], always: true }, directory: { kinds: ['shard-planner'], one: true } },
    namedIn: CALLED,
  },
  shard: { refs: { planner: { kinds: ['shard-planner'], one: true, back: 'shards' } }, namedIn: ['shards'] },
  'shard-planner': { refs: { shards: { kinds: ['shard'], always: true } } },
  queue: {
    refs: {
      consumers: { kinds: 'any', always: [when('everyoneGets', true)], back: 'takesFrom' },
      copies: { kinds: ['queue'] },
    },
    namedIn: ['call', 'takesFrom'],
  },
  broker: { refs: { copies: { kinds: ['broker'] } }, namedIn: ['call', 'takesFrom'] },
  topic: {
    refs: {
      subscribers: { kinds: 'any', always: true, theirs: when('onNews', 'invalidate', 'update', 'tag') },
    },
    namedIn: ['tells'],
  },
  registry: { refs: { knows: { kinds: ['service'], back: 'registersAt' } }, namedIn: ['looksUpAt'] },
  'control-plane': {
    refs: {
      services: { kinds: ['service'], always: true, back: 'controlPlane' },
      canary: { among: ['services'], one: true, tunes: ['canaryRatio'] },
    },
  },
  autoscaler: {
    refs: {
      queue: { kinds: ['queue'], one: true, always: [when('rule', 'backlog')], tunes: ['backlogEach'] },
      balancer: { kinds: ['balancer'], one: true },
      group: { kinds: 'any', always: true },
      provisioner: { kinds: ['service'] },
    },
  },
  collector: { refs: {}, namedIn: ['exportsTo'] },
  'metrics-store': {
    refs: {
      targets: { kinds: ['service'], always: true, theirs: when('measures', true) },
      looksUpAt: { ...LOOKS_UP, tunes: ['fetchMs', 'keepsLastList', 'forgetsTargets'] },
      sloOf: { among: ['targets'], tunes: ['allowedRatio', 'burnLimit', 'windowSec'] },
    },
  },
};

/** The kinds that answer no request of a client. */
export const TAKE_NO_REQUESTS: readonly string[] = [
  'traffic-source',
  'counter-store',
  'failover-witness',
  'shard-planner',
  'topic',
  'registry',
  'control-plane',
  'autoscaler',
  'collector',
  'metrics-store',
];

/** The kinds whose groups work only behind a router of this kind. */
export const ROUTERS: Readonly<Partial<Record<string, string>>> = {
  replica: 'replica-router',
  shard: 'shard-router',
};

/** The parameter whose value switches off the one with this name and spec, if there is one. */
export function findDisablingParam(
  kind: string,
  params: ParamValues,
  name: string,
  spec: ParamSpec,
): string | undefined {
  const refs = Object.entries(NEEDS[kind]?.refs ?? {});
  const off = conditionsOf(spec).find((when) => !isRelevant({ when }, params))?.param;
  const empty = refs.find(([ref, { tunes }]) => params[ref] === '' && tunes?.includes(name))?.[0];
  const number = NEEDS[kind]?.aboveZero?.[name];
  return off ?? empty ?? (number !== undefined && params[number] === 0 ? number : undefined);
}
