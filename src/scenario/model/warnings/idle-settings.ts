/** Settings that do nothing because of a number, or of another part. A spec's `when` has the simpler cases. */
import type { Model, ModelNode } from '../../../kernel/model';
import { isRelevant, type ParamValue } from '../../../kernel/shared/params';
import { scalesByBacklog } from '../../../nodes/scaling/autoscaler/params';
import { calleesOf, callsOf, entryOf, type ServiceTables } from '../../../nodes/toolkit/shared/operations';
import { NEEDS } from './needs';
import { isCall, type Wire } from './wiring';

interface Around {
  node: ModelNode;
  model: Model;
  wires: readonly Wire[];
}

/** What follows *has no effect*; false when the setting has one. `{me}` stands for the node. */
type Why = (around: Around) => string | false;

const linkSettings = ({ callSettings = {} }: ServiceTables = {}) => Object.values(callSettings);

const whileIs =
  (param: string, ...values: ParamValue[]): Why =>
  ({ node: { params } }) =>
    values.includes(params[param]) && ` while {me}.${param} is ${String(params[param]) || 'empty'}`;

const all =
  (...whys: Why[]): Why =>
  (around) => {
    const reasons = whys.map((why) => why(around));
    return reasons.every(Boolean) && reasons.join('').replace(/(?<=\S) while/g, ' and');
  };

/** The kinds of the labs ask for things that the general ones do not, so beside them nothing is said. */
const amongGeneral =
  (why: (around: Around, clients: readonly ModelNode[]) => string | false): Why =>
  (around) => {
    const { nodes } = around.model;
    const clients = nodes.filter(({ kind }) => kind.isSource);
    return clients.length > 0 && nodes.every(({ kind }) => NEEDS[kind.kind]) && why(around, clients);
  };

/** @param never what the other end never does @param kind the kind that does it */
const otherEnd = (never: string, kind: string, ref?: string): Why =>
  amongGeneral(({ node, wires }) => {
    const other = wires.find((wire) => wire.to.includes(node) && (ref ? wire.param === ref : isCall(wire)));
    return (
      other !== undefined &&
      `: ${other.from.group} ${never}. Only the kind ${kind} ${ref ? 'can choose' : 'does'}`
    );
  });

const onePriority = amongGeneral(
  (_around, [first, ...rest]) =>
    rest.every(({ params }) => params.priority === first.params.priority) &&
    ` while all requests have one priority. Add clients with another one than ${first.group}.priority`,
);

const singleKeys = amongGeneral(
  (_around, clients) =>
    clients.every(({ params }) => params.keysAtOnce === 1) && ` while ${clients[0].group}.keysAtOnce is 1`,
);

const askedByKey = amongGeneral(({ node, wires }) => {
  const calls = wires.filter((wire) => isCall(wire) && wire.to.includes(node));
  return (
    calls.length > 0 &&
    calls.every(({ param }) => ['data', 'database', 'next'].includes(param)) &&
    `: ${calls[0].from.group} reads one key at a time`
  );
});

const noMissingKeys = amongGeneral(({ model: { nodes } }) => {
  const stores = nodes.filter(({ params }) => 'missingKeys' in params);
  return (
    stores.length > 0 &&
    stores.every(({ params }) => params.missingKeys === 0) &&
    ` while ${stores[0].group}.missingKeys is 0`
  );
});

const noBandwidth: Why = ({ model }) =>
  model.links.every(({ bytesPerSec }) => bytesPerSec === Infinity) && ' while no link has bytesPerSec';

const oneServer: Why = ({ node, wires }) => {
  const own = wires.filter((wire) => wire.from === node && isCall(wire));
  return (
    own.length === 1 &&
    own[0].to.length === 1 &&
    node.params.atOnce === 0 &&
    `: ${own[0].name} is only one server`
  );
};

const nothingShared: Why = ({ node, model, wires }) => {
  const feeds = wires.filter(({ from, param }) => from === node && param === 'takesFrom');
  if (feeds.length === 0) return false;
  if (feeds.every(({ to }) => to[0].kind.kind === 'queue'))
    return `: ${feeds[0].name} is a queue, whose workers always share its messages`;
  return (
    model.groups.get(node.group)?.length === 1 &&
    `: {me} is only one server, so it gets all messages of ${feeds[0].name}`
  );
};

const noConsumerGroup: Why = ({ node, wires }) => {
  const feeds = wires.filter(({ param, to }) => param === 'takesFrom' && to.includes(node));
  const isShared = feeds.some(({ from }) => from.params.sharesTopics === true);
  const several = feeds.find(({ from }) =>
    feeds.some((one) => one.from !== from && one.from.group === from.group),
  );
  return (
    !isShared &&
    several !== undefined &&
    ` while ${several.from.group}.sharesTopics is false: each of its instances reads all partitions`
  );
};

const unmeasured: Why = ({ node, model }) =>
  model.nodes.every(
    ({ params }) => !('rule' in params) || scalesByBacklog(params) || params.group !== node.group,
  ) && ': no autoscaler measures the utilisation of {me}';

const byBacklog: Why = ({ node }) => scalesByBacklog(node.params) && ' while {me}.queue names a queue';

const noCacheBeside: Why = ({ node, wires }) => {
  const data = wires.filter(({ from, param }) => from === node && param === 'data');
  const caches = data.filter(({ to }) => to[0].kind.kind === 'cache');
  return (
    (caches.length === 0 || caches.length === data.length) && ' while {me}.data has no cache beside a store'
  );
};

const noLevelBehind: Why = ({ node, model }) =>
  model.nodes.every(({ kind, group }) => kind !== node.kind || group === node.group) &&
  node.params.next !== '' &&
  `: the responses of ${String(node.params.next)} have no age`;

/** A call has one attempt, with a timeout, and waits for nothing else. */
const singleAttempts: Why = (around) => {
  const { params, tables = {} } = around.node;
  const isPlain =
    calleesOf(tables).length === 0 &&
    linkSettings(tables).every(
      ({ attempts = 1, timeoutMs = 1 }) =>
        attempts === 1 && timeoutMs > 0 && timeoutMs <= Number(params.deadlineAfterMs),
    );
  const waits = params.limiter || params.bulkhead || !params.downstreamTimeout || !params.downstreamTimeoutMs;
  return isPlain && !waits && whileIs('retry', false)(around);
};

/** Without a pool, the protocols differ only in the limit on streams. Each worker has one call open at a time. */
const spareStreams: Why = ({ node, wires }) => {
  const { params, tables = {} } = node;
  const isPlain = calleesOf(tables).length === 0 && !linkSettings(tables).some((one) => one.sideBySide);
  return (
    isPlain &&
    wires.some((wire) => wire.from === node && isCall(wire)) &&
    params.connections === 0 &&
    !params.connectionsLeak &&
    Number(params.workers) <= Number(params.maxStreams) &&
    ' while {me}.connections is 0 and {me}.workers is at most {me}.maxStreams: no call waits for a connection'
  );
};

const noLookups: Why = ({ node, model, wires }) => {
  const router = model.nodes.find(
    ({ kind, params }) => kind.kind === 'shard-router' && params.shards === node.params.shards,
  );
  return (
    router !== undefined &&
    !wires.some(({ param, to }) => param === 'directory' && to.includes(node)) &&
    ` while ${router.group}.directory does not name {me}`
  );
};

const otherScheme: Why = ({ node, wires }) => {
  const planner = wires.find(({ from, param }) => from === node && param === 'directory')?.to[0];
  return (
    planner?.kind.kind === 'shard-planner' &&
    planner.params.scheme !== 'directory' &&
    ` while ${planner.group}.scheme is ${String(planner.params.scheme)}`
  );
};

const earlierTimeout: Why = ({ node: { params } }) =>
  !params.retry &&
  !params.limiter &&
  params.timeoutMs !== 0 &&
  ' while {me}.retry is false: {me}.timeoutMs ends a request first';

const IDLE: Readonly<Partial<Record<string, readonly (readonly [params: string, why: Why])[]>>> = {
  'traffic-source': [
    ['requestKb answerKb', noBandwidth],
    ['deadline', earlierTimeout],
    ['deadlineInherits', () => ': requests begin at {me}, so only {me}.deadlineAfterMs counts'],
    ['deadlineRestarts', whileIs('retry', false)],
  ],
  balancer: [
    ['strategy redispatch', oneServer],
    ['queueCapacity', whileIs('atOnce', 0)],
    [
      'loadSource',
      all(
        whileIs(
          'strategy',
          'roundRobin',
          'weightedInterleaved',
          'weightedSmooth',
          'random',
          'consistentHash',
        ),
        whileIs('atOnce', 0),
      ),
    ],
  ],
  'cache-level': [
    [
      'peers',
      (around) => around.node.params.peers !== around.node.group && whileIs('copiesToPeers', false)(around),
    ],
    ['forgetsNews', whileIs('onNews', 'ignore')],
    ['agesAnew', noLevelBehind],
  ],
  gateway: [['readsThenWrites storeTimeoutMs storeDown', whileIs('store', '')]],
  'api-gateway': [
    ['burst limitFields', all(whileIs('addressLimit', false), whileIs('userLimit', false))],
    ['order', whileIs('tokens', 'none')],
    ['largestBody', otherEnd('sends no HTTP bodies', 'token-client')],
    ['keysByUser', otherEnd('sends no tokens', 'token-client')],
  ],
  service: [
    ['failsFast', whileIs('failureRatio', 0)],
    ['hangMs', whileIs('hangRatio', 0)],
    ['memoryMb', whileIs('requestMb', 0)],
    ['dropsContext', whileIs('exportsTo', '')],
    [
      'connectionWaitMs connectionsLeak',
      (around) =>
        around.node.params.protocol === 'rest' &&
        !linkSettings(around.node.tables).some((one) => one.connections) &&
        whileIs('connections', 0)(around),
    ],
    ['protocol', spareStreams],
    ['deadlineAfterMs', singleAttempts],
    ['sharesTopics', nothingShared],
    ['cacheTimeoutMs', noCacheBeside],
    ['poisonDoes', whileIs('takesFrom', '')],
    ['workersCountFrom', unmeasured],
    ['workersCountFrom', whileIs('cores', 0)],
    ['optional', all(whileIs('fallback', false), whileIs('feature', true), whileIs('breaker', false))],
    ['sheds shedsBlindly', onePriority],
  ],
  autoscaler: [
    ['balancer target averageMs', byBacklog],
    ['retireTimeoutMs', (around) => !scalesByBacklog(around.node.params) && whileIs('balancer', '')(around)],
  ],
  database: [
    ['answerKb', noBandwidth],
    ['rowTimeMs', askedByKey],
    ['rowTimeMs', singleKeys],
    ['ignoresVersions', otherEnd('sends no versions with its writes', 'updaters')],
  ],
  cache: [
    ['queueCapacity', whileIs('workers', 0)],
    ['flushIntervalMs flushBatch coalesce', otherEnd('does not write behind', 'application')],
    ['refreshAtRatio', otherEnd('does not refresh ahead', 'application')],
    ['singleFlight earlyRefresh missingTtlMs forgetsMissing', amongGeneral(whileIs('database', ''))],
    ['missingTtlMs forgetsMissing', noMissingKeys],
  ],
  'shard-router': [['directory', otherScheme]],
  'shard-planner': [['lookupTimeMs', noLookups]],
  broker: [
    ['partitions', noConsumerGroup],
    [
      'buffer overflow history filtersHere',
      otherEnd('always has a durable subscription to all messages', 'subscriber', 'takesFrom'),
    ],
  ],
};

/** @param turned parameters that an input sets later: nothing is said where one of them is the reason */
export function idleSettings(around: Around, turned: readonly string[]): string[] {
  const { kind, params } = around.node;
  const found = new Map<string, string>();
  for (const [names, why] of IDLE[kind.kind] ?? [])
    for (const name of names.split(' ')) {
      const spec = kind.params[name];
      const reason =
        !found.has(name) && params[name] !== spec.default && isRelevant(spec, params) && why(around);
      if (reason && !turned.some((param) => reason.includes(`.${param}`))) found.set(name, reason);
    }
  return [...found].map(([name, reason]) => `{me}.${name} has no effect${reason}.`);
}

/** A server only announces that it drains. Callers that do not ask go on sending. */
export function idleDrain({ node, wires }: Around): string[] {
  const { takesFrom, registersAt, controlPlane } = node.params;
  const naming = wires.filter(({ to }) => to.includes(node));
  const isHeard =
    takesFrom || registersAt || controlPlane || naming.some(({ from, need }) => !need || from.params.probes);
  const caller = naming.find(isCall)?.from.group;
  return isHeard || !caller || node.kind.kind !== 'service'
    ? []
    : [`Draining {me} has no effect on ${caller}. It needs a balancer with health checks.`];
}

/** Settings and operations that are valid and have no effect. `{me}` stands for the node. */
export function idleTables(
  node: ModelNode,
  called: readonly string[],
  nodes: readonly ModelNode[],
): string[] {
  const tablesOf = (one: ModelNode): ServiceTables => one.tables ?? {};
  const askedBy = (one: ModelNode) => [
    one.params.operation,
    ...callsOf(tablesOf(one)).map(({ call }) => call.operation),
  ];
  const routedBy = (one: ModelNode) =>
    Object.values(tablesOf(one).routing ?? {}).flatMap(({ only = [] }) => only);
  const isOwnName = (name: unknown): name is string =>
    typeof name === 'string' && !['', 'read', 'write'].includes(name);
  const { callSettings = {}, operations = {} } = tablesOf(node);
  return [
    ...Object.keys(callSettings)
      .filter((to) => !called.includes(to))
      .map(
        (to) =>
          `{me}.callSettings names ${to}, which {me} does not call by this name. Name it in a reference too.`,
      ),
    ...askedBy(node)
      .filter(isOwnName)
      .filter(
        (name) =>
          !nodes.some((one) => entryOf(tablesOf(one).operations, name) ?? routedBy(one).includes(name)),
      )
      .map(
        (name) =>
          `{me} requests the operation ${name}, which no service has. Add it to the operations of one.`,
      ),
    ...[...Object.keys(operations), ...new Set(routedBy(node))]
      .filter((name) => isOwnName(name) && !nodes.some((one) => askedBy(one).includes(name)))
      .map(
        (name) =>
          `Nothing calls the operation ${name} of {me}. Name it in operation of clients or of a call.`,
      ),
  ];
}
