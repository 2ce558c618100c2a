/** The needs that concern three parts or a number, and so do not fit into the table of `needs.ts`. */
import type { ModelNode } from '../../../kernel/model';
import { isRelevant } from '../../../kernel/shared/params';
import { calleesOf } from '../../../nodes/toolkit/shared/operations';
import { ignoredCancellations } from './cancellations';
import { isCall, names, type Wire } from './wiring';

/** @param own the wires of the node @returns sentences in which `{me}` stands for the node */
type Rule = (node: ModelNode, own: readonly Wire[], wires: readonly Wire[]) => string[];

const wireOf = (own: readonly Wire[], ...params: string[]): Wire | undefined =>
  own.find(({ param }) => params.includes(param));

const listedMembers: Rule = (_node, own) => {
  const [registry, group] = [wireOf(own, 'looksUpAt'), wireOf(own, 'servers', 'downstream', 'targets')];
  if (registry?.to[0].kind.kind !== 'registry') return [];
  const unlisted = group?.to.find((member) => !names(member, 'registersAt', registry.to[0]));
  if (!unlisted) return [];
  return [
    `{me} cannot find ${unlisted.id} at ${registry.name}. It must be a service with registersAt ${registry.name}.`,
  ];
};

/** A sidecar shows its certificate only when it calls a group by the name that the control plane has for it. */
const certificates: Rule = (node, own, wires) =>
  own.filter(isCall).flatMap(({ name, to }) => {
    const mesh = wires.find(
      ({ from, param }) => param === 'controlPlane' && to.includes(from) && !from.params.isEdge,
    );
    if (!mesh || mesh.to[0].params.isPermissive === true) return [];
    const isRouted = wires.some(
      (wire) => wire.from === mesh.to[0] && wire.param === 'services' && wire.name === name,
    );
    if (isRouted && names(node, 'controlPlane', mesh.to[0])) return [];
    return [`${name} rejects the calls of {me}, which show no certificate. Set isEdge on ${name}.`];
  });

const OWN_POLICIES = [
  'retry',
  'breaker',
  'bulkhead',
  'deadline',
  'throttle',
  'limiter',
  'downstreamTimeoutMs',
];
const FOR_CALLS = [...OWN_POLICIES, 'fallback', 'protocol', 'connections'];

const policies: Rule = ({ kind, params }, own) => {
  if (kind.kind !== 'service') return [];
  const isSet = (name: string): boolean => params[name] !== kind.params[name].default;
  if (!own.some((wire) => isCall(wire) || wire.param === 'reportsTo'))
    return FOR_CALLS.filter(isSet).map(
      (name) => `{me}.${name} has no effect: {me} calls no other component.`,
    );
  return (params.controlPlane === '' ? [] : OWN_POLICIES.filter(isSet)).map(
    (name) => `{me}.${name} has no effect: its sidecar uses the policies of ${String(params.controlPlane)}.`,
  );
};

/** A worker has one call to a part open at a time, unless an operation says otherwise. */
const idleBulkhead: Rule = ({ kind, params, tables = {} }, own) => {
  const { bulkhead, bulkheadPermits, workers } = params;
  const isPlain = kind.kind === 'service' && calleesOf(tables).length === 0 && own.some(isCall);
  if (!isPlain || !bulkhead || Number(bulkheadPermits) < Number(workers)) return [];
  return [
    `The bulkhead of {me} can never reject a call: {me}.bulkheadPermits is ${String(bulkheadPermits)}, and {me}.workers only ${String(workers)}. Take fewer permits than workers.`,
  ];
};

/** A database learns of the deadline and the cancellation of a caller only through its router. */
const halfDropping: Rule = ({ kind, params }, own) => {
  const wire = kind.kind.endsWith('-router') ? wireOf(own, 'replicas', 'shards') : undefined;
  if (!wire) return [];
  return ['dropsLate', 'dropsCancelled']
    .filter((param) => params[param] !== wire.to[0].params[param] && param in wire.to[0].params)
    .map((param) => `{me}.${param} and ${wire.name}.${param} work only together. Set both.`);
};

const loneStandby: Rule = (_node, own) =>
  wireOf(own, 'copies')?.to.length === 1
    ? ['{me}.standby has no effect with one server. Give {me} a count of 2.']
    : [];

const sharedCounters: Rule = (node, _own, wires) => {
  const { kind, params, group } = node;
  if (kind.kind !== 'gateway' || !params.limiter || params.scope !== 'shared' || params.store !== '')
    return [];
  if (!wires.some(({ from }) => from !== node && from.group === group)) return [];
  return [
    'Each member of {me} counts alone, so the limit is multiplied. {me}.scope is shared, but nothing holds the counts. Name a counter-store in {me}.store.',
  ];
};

const news: Rule = (node, own, wires) => {
  if (node.kind.kind !== 'cache-level') return [];
  const { onNews, copiesToPeers } = node.params;
  const hasBroker = wireOf(own, 'tells')?.to[0].kind.kind === 'broker';
  const hears = hasBroker || wires.some(({ param, to }) => param === 'subscribers' && to.includes(node));
  if (onNews !== 'ignore' && !hears)
    return ['{me}.onNews has no effect: {me} hears of no writes. Name a broker in {me}.tells.'];
  if (onNews === 'update' && hasBroker)
    return [
      '{me} invalidates its entries and does not update them: a broker passes on only the key. Use the kind topic.',
    ];
  const isAlone = copiesToPeers === true && wireOf(own, 'peers')?.to.every((peer) => peer === node) === true;
  return isAlone ? ['{me}.copiesToPeers has no effect: {me}.peers has no other member.'] : [];
};

const scaledGroup: Rule = ({ kind, params }, own, wires) => {
  const [group, asked] = [wireOf(own, 'group'), wireOf(own, 'queue', 'balancer')];
  if (kind.kind !== 'autoscaler' || !group) return [];
  if (group.to.length <= Number(params.min))
    return [
      `{me} cannot scale: ${group.name} has no more nodes than {me}.min. Add members with "present": false.`,
    ];
  if (!asked) return [];
  const [[meter], [member]] = [asked.to, group.to];
  const joins = ({ from, to }: Wire): boolean =>
    (from === meter && to.includes(member)) || (from === member && to.includes(meter));
  return wires.some(joins) ? [] : [`{me} measures ${asked.name}, but ${group.name} gets no work from there.`];
};

/** Numbers of members that the named group must have. */
const COUNTS: Readonly<Partial<Record<string, readonly [count: string, group: string]>>> = {
  'quorum-node': ['replicas', 'group'],
  'failover-witness': ['answers', 'replicas'],
};

const enoughMembers: Rule = ({ kind, params }, own) => {
  const [count = '', ref = ''] = COUNTS[kind.kind] ?? [];
  const group = wireOf(own, ref);
  if (!group || group.to.length >= Number(params[count])) return [];
  return [
    `{me}.${count} is ${String(params[count])}, but ${group.name} has only ${group.to.length}. Add members, or lower it.`,
  ];
};

/** Numbers that count only up to another one of the same node. */
const CAPPED: Readonly<Partial<Record<string, readonly [value: string, most: string]>>> = {
  'post-store': ['hotFollows', 'users'],
  'fan-out': ['enough', 'parts'],
};

const capped: Rule = ({ kind, params }) => {
  const [value = '', most = ''] = CAPPED[kind.kind] ?? [];
  if (!(params[value] > params[most]) || !isRelevant(kind.params[value], params)) return [];
  return [
    `{me}.${value} is ${String(params[value])}, but it counts only up to {me}.${most}, which is ${String(params[most])}.`,
  ];
};

const routes: Rule = (_node, own, wires) => {
  const route = wireOf(own, 'route');
  if (!route) return [];
  const chooses = ({ param, name, to }: Wire): boolean =>
    param === 'routes'
      ? name === route.name
      : param === 'downstream' && to.some(({ id }) => id === route.name);
  if (wires.some(chooses)) return [];
  return [
    `{me}.route has no effect: ${route.name} is neither a route of a gateway nor a node in a downstream.`,
  ];
};

/** The sources of traffic, when all of them are of the general kind; otherwise none. */
function plainSources(wires: readonly Wire[]): ModelNode[] {
  const sources = wires.map(({ from }) => from).filter(({ kind }) => kind.isSource);
  return sources.every(({ kind }) => kind.kind === 'traffic-source') ? sources : [];
}

/** A request without a route takes the first one. */
const laterRoutes: Rule = (_node, own, wires) => {
  const sources = plainSources(wires);
  const later = sources.length === 0 ? [] : own.filter(({ param }) => param === 'routes').slice(1);
  return later
    .filter(({ name }) => sources.every(({ params }) => params.route !== name))
    .map(
      ({ name }) => `{me} sends nothing to ${name}: no client requests it. Name it in the route of a client.`,
    );
};

const FOR_WRITES = ['events', 'callsOnWrite'];

const writes: Rule = (_node, own, wires) => {
  const [wire, sources] = [wireOf(own, ...FOR_WRITES), plainSources(wires)];
  if (!wire || sources.length === 0 || sources.some(({ params }) => params.writeRatio !== 0)) return [];
  // A queue makes a write of every request.
  const fills = (one: Wire): boolean =>
    isCall(one) && !FOR_WRITES.includes(one.param) && ['queue', 'broker'].includes(one.to[0].kind.kind);
  return wires.some(fills)
    ? []
    : [`{me}.${wire.param} has no effect: no client writes. Set ${sources[0].id}.writeRatio.`];
};

/** What a service tells only those who ask for it. */
const unheard: Rule = (node, _own, wires) => {
  const { kind, params } = node;
  if (kind.kind !== 'service') return [];
  const askers = (param: string): ModelNode[] =>
    wires.filter((wire) => wire.param === param && wire.to.includes(node)).map(({ from }) => from);
  const weighs = ({ params: { strategy, probes } }: ModelNode): boolean =>
    probes === true && String(strategy).startsWith('weighted');
  const isWeighed = params.weight === kind.params.weight.default || askers('servers').some(weighs);
  const isRead = !params.measures || askers('targets').length > 0;
  return [
    ...(isWeighed
      ? []
      : ['{me}.weight has no effect: it needs a balancer with health checks and a weighted strategy.']),
    ...(isRead ? [] : ['{me}.measures has no effect: no metrics-store names {me} in targets.']),
  ];
};

const probedLoad: Rule = ({ kind, params }) =>
  kind.kind === 'balancer' && params.loadSource === 'probes' && !params.probes
    ? ['{me} knows no load: {me}.loadSource is probes, but {me}.probes is false.']
    : [];

const RULES = [
  listedMembers,
  certificates,
  policies,
  idleBulkhead,
  ignoredCancellations,
  halfDropping,
  loneStandby,
  sharedCounters,
  news,
  scaledGroup,
  enoughMembers,
  capped,
  routes,
  laterRoutes,
  writes,
  unheard,
  probedLoad,
];

export const companionLacks: Rule = (node, own, wires) => RULES.flatMap((rule) => rule(node, own, wires));
