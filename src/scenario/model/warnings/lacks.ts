/** Finds the parts of a scenario that are valid but cannot work, and says what each lacks. */
import { parseParamTarget, type Input } from '../../../kernel/shared/input';
import type { Model, ModelNode } from '../../../kernel/model';
import { isRelevant, namesIn } from '../../../kernel/shared/params';
import { entryOf, type ServiceTables } from '../../../nodes/toolkit/shared/operations';
import { roundTripMs } from '../cache-timeouts';
import { CAPS, describeZoneBlindness } from './caps';
import { companionLacks } from './companions';
import { idleDrain, idleSettings, idleTables } from './idle-settings';
import { findDisablingParam, NEEDS, ROUTERS, TAKE_NO_REQUESTS } from './needs';
import { isCall, names, wiresOf, type Wire } from './wiring';

/**
 * One sentence for each lack. Members of a group that all have it get one sentence together.
 * @param inputs what they set may fix a lack, so nothing is said about those parameters and nodes
 */
export function lacksOf(
  model: Model,
  inputs: readonly Pick<Input, 'action' | 'target' | 'args'>[] = [],
): string[] {
  const wires = wiresOf(model);
  const sets = inputs.filter(({ action }) => action === 'set');
  const turned = sets.map(({ target }) => parseParamTarget(target)?.param ?? '');
  const later = sets.flatMap(({ args }) => namesIn({ many: true }, args[0]));
  const drained = inputs
    .filter(({ action, args }) => action === 'do' && args[0] === 'drain')
    .map(({ target }) => target);
  const found = new Map(
    model.nodes.map((node): [ModelNode, string[]] => {
      const own = wires.filter(({ from }) => from === node);
      const isNamedLater = later.includes(node.id) || later.includes(node.group);
      const all = [
        ...emptyRefs(node, turned),
        ...own.flatMap((wire) => wrongWire(wire, own) ?? []),
        ...companionLacks(node, own, wires),
        ...reachedCaps(node, model, turned),
        ...(turned.includes('cacheTimeoutMs') ? [] : distantCaches(node, own, model)),
        ...idleParams(node, turned),
        ...idleSettings({ node, model, wires }, turned),
        ...(drained.includes(node.id) ? idleDrain({ node, model, wires }) : []),
        ...idleTables(node, [...own.map(({ name }) => name), ...later], model.nodes),
        ...(isNamedLater ? [] : unused(node, own, wires)),
      ];
      return [node, all];
    }),
  );
  const sentences = [...found].flatMap(([node, lacks]) => {
    const mates = model.nodes.filter(({ group }) => group === node.group);
    const isOfAll = (lack: string): boolean => mates.every((mate) => found.get(mate)?.includes(lack));
    return lacks.map((lack) => lack.replaceAll('{me}', isOfAll(lack) ? node.group : node.id));
  });
  return [...new Set(sentences)];
}

/** The settings that hold a system back, for its report: one warning for each group and setting. */
export function listCapWarnings(model: Model): string[] {
  const warnings = model.nodes.flatMap((node) => {
    const members = model.nodes.filter(({ group }) => group === node.group);
    const blindness = describeZoneBlindness(node.params, members);
    return [
      ...reachedCaps(node, model, []),
      ...(blindness ? [`{me} ${blindness}. Set {me}.zoneAware to true.`] : []),
    ].map((says) => says.replaceAll('{me}', node.group));
  });
  return [...new Set(warnings)];
}

function reachedCaps({ params }: ModelNode, { nodes }: Model, turned: readonly string[]): string[] {
  const sources = nodes.filter(({ kind }) => kind.isSource).map((source) => source.params);
  return (Object.keys(CAPS) as (keyof typeof CAPS)[]).flatMap((param) => {
    const says = param in params && !turned.includes(param) && CAPS[param](params, sources);
    const verb = param.endsWith('TimeMs') ? 'Lower' : 'Raise';
    return says ? `{me} ${says}. ${verb} {me}.${param}.` : [];
  });
}

function distantCaches({ id, params, tables }: ModelNode, own: readonly Wire[], { links }: Model): string[] {
  const data = own.filter(({ param }) => param === 'data');
  const caches = data.filter(({ to }) => to[0].kind.kind === 'cache');
  const { callSettings }: ServiceTables = tables ?? {};
  if (caches.length === data.length || !params.cacheTimeoutMs) return [];
  return caches.flatMap(({ name, to: [cache] }) => {
    const tripMs = roundTripMs(links, id, cache.id);
    const hasOwn = entryOf(callSettings, name)?.timeoutMs !== undefined;
    return !hasOwn && tripMs >= Number(params.cacheTimeoutMs)
      ? `A round trip to ${name} takes ${tripMs} ms, so the calls of {me} time out. Raise {me}.cacheTimeoutMs.`
      : [];
  });
}

/** The references of a node that are empty, although it cannot work without them. */
export function neededRefs({ kind, params }: ModelNode): string[] {
  return Object.entries(NEEDS[kind.kind]?.refs ?? {}).flatMap(([param, { always = [] }]) => {
    const isNeeded = always === true || always.some((when) => isRelevant({ when }, params));
    return isNeeded && params[param] === '' && isRelevant(kind.params[param], params) ? param : [];
  });
}

function emptyRefs(node: ModelNode, turned: readonly string[]): string[] {
  return neededRefs(node)
    .filter((param) => !turned.includes(param))
    .map((param) => {
      const kinds = NEEDS[node.kind.kind]?.refs[param].kinds;
      const wanted = typeof kinds === 'object' ? `a ${kinds[0]}` : 'a node or group';
      return `{me} cannot work while {me}.${param} is empty. Name ${wanted} there.`;
    });
}

/** The first thing that is wrong with the nodes that a reference names. */
function wrongWire(wire: Wire, own: readonly Wire[]): string | null {
  const { from, param, name, to, need } = wire;
  if (need === undefined) return null;
  const { kinds, among, one, back, theirs } = need;
  const begins = `{me}.${param} names ${name}`;
  const alien = to.find(({ kind }) => typeof kinds === 'object' && !kinds.includes(kind.kind));
  if (alien && typeof kinds === 'object')
    return `${begins}, of kind ${alien.kind.kind}. It works only with the kind ${kinds.join(' or ')}.`;
  const deaf = to.find(({ kind }) => isCall(wire) && TAKE_NO_REQUESTS.includes(kind.kind));
  if (deaf) {
    const instead = deaf.kind.kind === 'topic' ? 'Use the kind broker' : 'Name another component';
    return `${begins}, but the kind ${deaf.kind.kind} serves no requests. ${instead}.`;
  }
  const router = ROUTERS[to[0].kind.kind];
  if (isCall(wire) && to.length > 1 && router !== undefined)
    return `${begins}, whose members each reject some requests. Put a ${router} in front of them.`;
  if (one && to.length > 1 && to[0].params.standby !== true)
    return `${begins}, a group. It works only with one node: name one member.`;
  const offered = own.filter((other) => among?.includes(other.param)).flatMap((other) => other.to);
  if (among && !to.every((node) => offered.includes(node)))
    return `${begins}, which has no effect unless it is also in {me}.${among.join(' or ')}.`;
  const stranger = to.find((node) => back !== undefined && back in node.params && !names(node, back, from));
  if (stranger) return `${begins}, but ${stranger.id}.${back ?? ''} does not name {me}. Name it there too.`;
  const unfit = to.find(
    ({ params }) => theirs && theirs.param in params && !isRelevant({ when: theirs }, params),
  );
  return unfit && theirs
    ? `${begins}, which works only when ${unfit.id}.${theirs.param} is ${theirs.is.join(' or ')}.`
    : null;
}

/** Parameters that a user has set, while another parameter switches them off. */
function idleParams({ kind, params }: ModelNode, turned: readonly string[]): string[] {
  return Object.entries(kind.params).flatMap(([name, spec]) => {
    const cause =
      params[name] === spec.default ? undefined : findDisablingParam(kind.kind, params, name, spec);
    if (cause === undefined || turned.includes(cause)) return [];
    return [`{me}.${name} has no effect while {me}.${cause} is ${String(params[cause]) || 'empty'}.`];
  });
}

/** A node that waits for others, and that none of them names. */
function unused(node: ModelNode, own: readonly Wire[], wires: readonly Wire[]): string[] {
  // A worker fetches its messages.
  if (own.some(({ param }) => param === 'takesFrom')) return [];
  // A member of a store passes requests on to the others.
  const mates = own.filter(({ param }) => param === 'group').flatMap(({ to }) => to);
  const naming = wires.filter(
    ({ from, to }) => from !== node && [node, ...mates].some((one) => to.includes(one)),
  );
  // Other kinds have references of their own.
  if (naming.some(({ need }) => need === undefined)) return [];
  // A cache level both publishes to a broker and takes from it.
  const ways = naming.flatMap((wire) => {
    if (wire.param === 'tells') return ['tells', 'call', 'takesFrom'];
    return isCall(wire) ? 'call' : wire.param;
  });
  const missing = NEEDS[node.kind.kind]?.namedIn?.find((way) => !ways.includes(way));
  if (missing === undefined) return [];
  if (missing === 'call')
    return ['{me} gets no requests: no component calls it. Name it in a reference of its caller.'];
  if (missing === 'takesFrom')
    return ['Nothing consumes the messages of {me}. Name it in takesFrom of a service.'];
  return [`{me} is not used: no component names it in ${missing}.`];
}
