/** Draws and removes links. */
import { ref, type RefSpec } from '../kernel/shared/params';
import type { LinkSettings } from '../nodes/toolkit/shared/operations';
import { NEEDS } from '../scenario/model/warnings/needs';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { cardOf, changed, namesOf, type DrawnCard } from '../scenario/cards/cards';
import { defined, namedIn, refsOf, specOf, withParams, type Kinds } from './kinds';
import { byFlow, flowing } from './lanes';
import { drawnLinks, isCall, portsOf, reached, ROUTE_PORT, type DrawnLink } from './links';
import { merge, setCount } from './members';
import { repointed } from './names';
import { withCalls } from './operations';
import { withNewRoute } from './routes';
import { missing, refused, saying, settle, andThen, type Edit } from './settle';

/** So many more members can a new autoscaler start. */
const SPARE = 4;

/** The reference that a link would fill: `owner.param` gets the name of `named`. */
interface Filling {
  owner: DrawnCard;
  named: DrawnCard;
  param: string;
  spec: RefSpec;
}

/** Routes are a table, and are linked like a list of names. */
const ROUTES = ref({ title: 'Routes', help: '', many: true, port: { type: 'requests' } });

function fillingOf(kinds: Kinds, from: DrawnCard, port: string, to: DrawnCard): Filling | null {
  if (port === ROUTE_PORT && specOf(kinds, from.front).hasRouting)
    return { owner: from, named: to, param: 'routing', spec: ROUTES };
  const reversed = port === 'events' && specOf(kinds, from.front).takes === 'events';
  const [owner, named] = reversed ? [to, from] : [from, to];
  const fitting = refsOf(kinds, owner.front).filter(([param, spec]) =>
    spec.port ? spec.port.type === port && (spec.port.reversed ?? false) === reversed : `.${param}` === port,
  );
  const found = fitting.find(([, { many }]) => many) ?? fitting.at(0);
  return found ? { owner, named, param: found[0], spec: found[1] } : null;
}

function typeProblem(kinds: Kinds, { owner, named, param, spec }: Filling): string | null {
  const { takes, isSource } = specOf(kinds, named.front);
  if (isSource) return `${named.name} only sends requests. Draw the link from ${named.name}.`;
  switch (spec.port?.type) {
    case 'requests':
      // The parts of a lab's protocol do not say what they take.
      return takes || !named.part ? null : `${named.name} accepts no requests. Choose a service or a store.`;
    case 'data':
      return takes === 'data' ? null : `${named.name} stores no data. Choose a database or a cache.`;
    case 'events':
      return takes === 'events' ? null : `${named.name} stores no events. Choose a queue or a topic.`;
    case 'members':
      return takes === 'requests'
        ? null
        : `${owner.name} cannot add servers to ${named.name}. Choose a service.`;
    case undefined: {
      const wanted = NEEDS[owner.front.kind]?.refs[param]?.kinds;
      if (typeof wanted !== 'object' || wanted.includes(named.front.kind)) return null;
      return `${named.name} does not fit here. This port is for: ${kinds.kind(wanted[0])?.title ?? wanted[0]}.`;
    }
  }
}

/** The port of `from` that fits `to` best. */
export function portFor(kinds: Kinds, scenario: Scenario, from: DrawnCard, to: DrawnCard): string {
  const ports = portsOf(kinds, scenario, from);
  return (ports.find(({ type }) => type === specOf(kinds, to.front).takes) ?? ports.at(0))?.id ?? 'requests';
}

/** Why a link cannot be drawn, or null. It is quick enough to be asked for every card. */
export function linkProblem(
  kinds: Kinds,
  scenario: Scenario,
  from: DrawnCard,
  port: string,
  to: DrawnCard,
  links = drawnLinks(kinds, scenario),
): string | null {
  if (from === to) return `${from.name} cannot be linked to itself. Choose another component.`;
  const filling = fillingOf(kinds, from, port, to);
  if (!filling) {
    if (specOf(kinds, from.front).takes === 'events')
      return `Only a worker or a service consumes messages from ${from.name}.`;
    return `${from.name} sends no ${port.replace('.', '')}. Draw the link from the caller.`;
  }
  const isSame = (link: DrawnLink): boolean =>
    link.port === port || (link.type !== 'own' && filling.spec.port !== undefined);
  if (links.some((link) => link.from === from.name && link.to === to.name && isSame(link)))
    return `${from.name} is already linked to ${to.name}.`;
  const isCircle =
    isCall(filling.spec.port ?? { type: 'own' }) && reached(links.filter(isCall), [to.name]).has(from.name);
  return (
    typeProblem(kinds, filling) ??
    (isCircle
      ? `${to.name} already waits for ${from.name}, and a cycle of calls never completes. Put a queue between them.`
      : null)
  );
}

/** Changes the settings of the calls to one name. An undefined value removes its setting. */
export function withSettings(node: ScenarioNode, name: string, settings: LinkSettings): ScenarioNode {
  const all = Object.entries({
    ...node.callSettings,
    [name]: defined({ ...node.callSettings?.[name], ...settings }),
  });
  const left = all.filter(([, one]) => Object.keys(one).length > 0);
  return defined({ ...node, callSettings: left.length > 0 ? Object.fromEntries(left) : undefined });
}

function filled(kinds: Kinds, scenario: Scenario, { owner, named, param, spec }: Filling): Scenario {
  if (spec === ROUTES) return changed(scenario, owner.nodes, (node) => withNewRoute(node, named.name));
  return changed(
    scenario,
    owner.nodes.filter(({ kind }) => kind === owner.front.kind),
    (node) => {
      const linked = withParams(node, {
        [param]: [...(spec.many ? namedIn(kinds, node, param) : []), named.name].join(' '),
      });
      return node.kind === 'service' && spec.port && !spec.port.reversed
        ? withLastCall(linked, named.name, spec.port.type === 'events')
        : linked;
    },
  );
}

/** Operations do not follow the references, so each gets the new call as its last step. */
function withLastCall(node: ScenarioNode, to: string, isEvent: boolean): ScenarioNode {
  if (!node.operations) return node;
  const operations = Object.entries(node.operations).map(([name, ways]) => {
    const longer = ways.map((way) => ({ ...way, steps: [...way.steps, { calls: [{ to }] }] }));
    return [name, isEvent && name === 'read' ? ways : longer] as const;
  });
  return { ...node, operations: Object.fromEntries(operations) };
}

/** An autoscaler gets members that it can start, and asks the balancer in front of them. */
function scaled(kinds: Kinds, scenario: Scenario, { owner, named }: Filling): Edit {
  const balancer = scenario.nodes.find(
    ({ kind, params }) => kind === 'balancer' && params?.servers === named.name,
  );
  const extra = Math.min(
    100,
    named.members.length - named.count || Number(owner.front.params?.extra ?? SPARE),
  );
  const next = changed(scenario, owner.nodes, (node) =>
    withParams(node, { extra, balancer: balancer?.id ?? '' }),
  );
  return andThen(settle(kinds, scenario, next), (one) =>
    setCount(kinds, one, named.name, Math.max(1, named.count), extra),
  );
}

/**
 * The card that `to` would join, if it were linked. A balancer has one group. A second card of the same part joins it,
 * unless one of the two calls the other.
 */
export function hostFor(
  kinds: Kinds,
  scenario: Scenario,
  from: DrawnCard,
  to: DrawnCard,
): DrawnCard | undefined {
  const servers = from.front.kind === 'balancer' ? from.front.params?.servers : undefined;
  const old = cardOf(scenario, String(servers ?? ''));
  if (!old || old.name !== servers || old.part !== to.part || old.front.kind !== to.front.kind)
    return undefined;
  const calls = drawnLinks(kinds, scenario).filter(isCall);
  const isApart = !reached(calls, [old.name]).has(to.name) && !reached(calls, [to.name]).has(old.name);
  return isApart && specOf(kinds, old.front).takes === 'requests' ? old : undefined;
}

/** Fills the reference and adds the links, or refuses in one sentence. @param port null for the one that fits best */
export function connect(
  kinds: Kinds,
  scenario: Scenario,
  from: string,
  port: string | null,
  to: string,
): Edit {
  const [start, end] = [cardOf(scenario, from), cardOf(scenario, to)];
  if (!start || !end) return missing(start ? to : from);
  const chosen = port ?? portFor(kinds, scenario, start, end);
  const [problem, filling] = [
    linkProblem(kinds, scenario, start, chosen, end),
    fillingOf(kinds, start, chosen, end),
  ];
  if (problem !== null || !filling) return refused(problem ?? '');
  const old = filling.spec.many
    ? undefined
    : cardOf(scenario, namedIn(kinds, start.front, filling.param).join());
  if (old && old === hostFor(kinds, scenario, start, end)) {
    const says = `${to} has joined ${old.name}: ${from} spreads the requests over its ${old.count + end.count} servers.`;
    return saying(merge(kinds, scenario, old, end), says);
  }
  const next = filled(kinds, scenario, filling);
  const edit = settle(
    kinds,
    scenario,
    filling.spec.port ? flowing(next, drawnLinks(kinds, next), start.name, end.name) : next,
  );
  return saying(
    chosen === 'members' ? andThen(edit, (one) => scaled(kinds, one, filling)) : edit,
    chosen === ROUTE_PORT
      ? `Click the new link to choose which requests go to ${to}.`
      : old && `This port of ${from} has one link: it now goes to ${to}, and no longer to ${old.name}.`,
  );
}

/**
 * Draws many links, each at the port that fits best. The network is laid once for all ports that take several links.
 * @returns also the sentence about each link that was refused, or that has changed another one
 */
export function connectAll(
  kinds: Kinds,
  scenario: Scenario,
  pairs: readonly (readonly [from: string, to: string])[],
): { edit: Edit; notes: string[] } {
  const notes: string[] = [];
  const leaveOut = (from: string, to: string, why: string) =>
    notes.push(`The arrow from ${from} to ${to} was left out: ${why}`);
  const listed = (now: Scenario, from: string, to: string) => {
    const [start, end] = [cardOf(now, from), cardOf(now, to)];
    if (!start || !end) return null;
    const filling = fillingOf(kinds, start, portFor(kinds, now, start, end), end);
    return filling?.spec.many && filling.spec.port ? { start, end, filling, ...filling.spec.port } : null;
  };
  const before = pairs.reduce((now, [from, to]) => {
    if (listed(scenario, from, to)) return now;
    const edit = connect(kinds, now, from, null, to);
    if (!edit.ok) leaveOut(from, to, edit.problem);
    else if (edit.says) notes.push(edit.says);
    return edit.ok ? edit.value : now;
  }, scenario);
  const links = [...drawnLinks(kinds, before)];
  const after = pairs
    .flatMap(([from, to]) => listed(before, from, to) ?? [])
    .reduce((now, { start, end, filling, type, reversed = false }) => {
      const problem = linkProblem(kinds, before, start, type, end, links);
      if (problem === null)
        links.push({ from: start.name, to: end.name, port: type, type, params: [filling.param], reversed });
      else leaveOut(start.name, end.name, problem);
      return problem === null ? filled(kinds, now, filling) : now;
    }, before);
  return { edit: settle(kinds, before, byFlow(after, links)), notes };
}

export function disconnect(kinds: Kinds, scenario: Scenario, link: DrawnLink): Edit {
  const [owner, named] = (link.reversed ? [link.to, link.from] : [link.from, link.to]).map((name) =>
    cardOf(scenario, name),
  );
  if (!owner || !named) return missing(link.to);
  const gone = namesOf(named);
  const left = (name: string): string[] => (gone.includes(name) ? [] : [name]);
  const next = changed(scenario, owner.nodes, (node) => {
    const { params = {}, callSettings } = repointed(kinds, node, left);
    const endsCalls = !link.reversed && link.type !== 'own';
    const emptied = [...link.params, ...(endsCalls ? ['optional'] : [])].filter((param) => param in params);
    const unlinked = withParams(node, Object.fromEntries(emptied.map((param) => [param, params[param]])));
    return endsCalls
      ? defined({ ...withCalls(unlinked, (call) => left(call.to).map(() => call)), callSettings })
      : unlinked;
  });
  const edit = settle(kinds, scenario, next);
  return link.type === 'members'
    ? andThen(edit, (one) => setCount(kinds, one, named.name, Math.max(1, named.count), 0))
    : edit;
}
