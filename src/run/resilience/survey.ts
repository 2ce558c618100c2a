/** Profiles a system in one run without faults: its components, which requests reach them, and the cost of a run. */
import { cardOf, hasStandby, hasHelpers } from '../../builder/cards';
import { growthWords } from '../../builder/growth';
import { drawnLinks, isCall, reached } from '../../builder/links';
import { unaffectedBy } from '../../kernel/contract';
import type { Message } from '../../kernel/message';
import type { ModelNode } from '../../kernel/model';
import type { ParamSpec } from '../../kernel/params';
import { US_PER_S } from '../../kernel/time';
import { ENTRY } from '../../kernel/trace';
import type { Ground } from './ground';
import type { JobOf, Part, Sliced, Survey } from './jobs';
import { Ledger, type Request } from './ledger';
import { scalingUs } from './scaling';

const MOST_EVENTS = 250_000;
const FILLING = { sec: 90, events: 60_000 };
/** A class with fewer requests is too small to show that it never reaches a component. */
const LEAST_OF_SORT = 20;

/** The traffic that has reached one node. `sorts` holds the classes of the requests. */
interface Visits {
  sorts: Set<string>;
  messages: number;
  depth: number;
  /** Its responses, and those of them that arrived before the client got its own response. */
  answers: number;
  awaited: number;
}

export function* survey(ground: Ground, { fromUs, toUs }: JobOf<'survey'>): Sliced<Survey> {
  const sim = ground.start(false);
  const ledger = new Ledger(sim, MOST_EVENTS);
  const visits = watchVisits(ground, ledger);
  const endUs = (yield* ledger.runTo(toUs)) ? toUs : Math.max(1, sim.world.nowUs);
  const counts = new Map<string, number>();
  for (const sort of ledger.requests.map((one) => ledger.sortOf(one)))
    counts.set(sort, (counts.get(sort) ?? 0) + 1);
  const sorts = [...counts].filter(([, count]) => count >= LEAST_OF_SORT).map(([sort]) => sort);
  const counted = ledger.requests.filter(({ sentUs }) => sentUs >= (fromUs * endUs) / toUs);
  const times = counted.filter(({ isGood }) => isGood).map(({ sentUs, endedUs }) => endedUs - sentUs);
  const eventsPerSec = (sim.world.events * US_PER_S) / endUs;
  const isCold = ground.model.nodes.some(({ params }) => params.startsWarm === false);
  return {
    parts: partsOf(ground, visits, sorts),
    hasClients: ground.model.nodes.some(({ kind, present }) => kind.isSource && present),
    isWhole: endUs >= fromUs,
    asked: counted.length,
    p99Us: times.sort((a, b) => a - b).at(Math.floor(0.99 * times.length)) ?? null,
    eventsPerSec,
    fillingUs: isCold ? Math.min(FILLING.sec, Math.floor(FILLING.events / eventsPerSec)) * US_PER_S : 0,
    growth: growthWords(ground.catalogue, ground.plan.scenario),
    scalingUs: scalingUs(ground.model),
  };
}

function watchVisits({ model }: Ground, ledger: Ledger): Visits[] {
  const visits = model.nodes.map((): Visits => {
    return { sorts: new Set(), messages: 0, depth: 0, answers: 0, awaited: 0 };
  });
  // Maps events to requests: a message without a request id is attributed to the request that caused it.
  const behind = new Map<number, Request>();
  ledger.onEntry = ({ kinds, subjects, events, causes, nodes, times }, at) => {
    const message = kinds[at] === ENTRY.deliver ? (subjects[at] as Message) : null;
    const own = message ? ledger.servedBy(message) : undefined;
    const request = own ?? behind.get(events[at]) ?? behind.get(causes[at]);
    if (request) behind.set(events[at], request);
    if (!message) return;
    const here = visits[nodes[at]];
    here.messages++;
    if (request) here.sorts.add(ledger.sortOf(request));
    if (own) here.depth = Math.max(here.depth, message.hops);
    if (!own || message.role !== 'reply') return;
    const sender = visits[model.nodeIndex.get(message.from) ?? 0];
    sender.answers++;
    if (times[at] <= own.endedUs) sender.awaited++;
  };
  return visits;
}

/** The group that a name stands for. A card with a router is named after the router, but faults hit its members. */
function groupBehind({ scenario }: Ground['plan'], name: string): string {
  const card = cardOf(scenario, name);
  return card?.name === name ? (card.members[0].group ?? card.members[0].id) : name;
}

/** The node indices of a component's members. Clients are left out: without them there would be nothing to measure. */
export function membersOf({ model, plan }: Ground, name: string): number[] {
  const inZone = plan.scenario.nodes.flatMap(({ id, zone }) =>
    zone === name ? (model.nodeIndex.get(id) ?? []) : [],
  );
  return (model.groups.get(groupBehind(plan, name)) ?? inZone).filter(
    (index) => !model.nodes[index].kind.isSource,
  );
}

/** A card is one component, unless its members have different roles: different kinds, or different callees. */
function partNameOf({ model: { nodes, groups }, plan }: Ground, { id, group }: ModelNode): string {
  const card = cardOf(plan.scenario, id);
  if (card && hasHelpers(card)) return card.name;
  const jobOf = ({ kind, params }: ModelNode): string =>
    [
      kind.kind,
      ...Object.keys(params).flatMap((name) => (isReference(kind.params[name]) ? params[name] : [])),
    ].join();
  const isReference = (spec: ParamSpec | undefined): boolean => spec?.type === 'ref';
  return new Set(groups.get(group)?.map((index) => jobOf(nodes[index]))).size > 1 ? id : group;
}

function partsOf(ground: Ground, visits: readonly Visits[], sorts: readonly string[]): Part[] {
  const { nodes, groups } = ground.model;
  const zones = ground.plan.scenario.nodes.flatMap(({ zone }) => zone ?? []);
  const names = nodes.map((node) => partNameOf(ground, node));
  const calls = drawnLinks(ground.catalogue, ground.plan.scenario).filter(isCall);
  const found = [...new Set([...names, ...zones])].flatMap((name) => {
    const members = membersOf(ground, name).filter((index) => nodes[index].present);
    if (members.length === 0) return [];
    const seen = members.map((index) => visits[index]);
    const others = sorts.filter((sort) => seen.every((one) => !one.sorts.has(sort)));
    const { kind, params } = nodes[members[0]];
    const card = cardOf(ground.plan.scenario, name);
    const part: Part = {
      name,
      isZone: !groups.has(name),
      nodes: nodes.filter((_, index) => names[index] === name).map(({ id }) => id),
      members: members.length,
      unit: card?.part ? (card.part.unit?.[1] ?? 'servers') : 'nodes',
      hasPrimary: members.length > 1 && card?.part?.id === 'replica',
      hasStandby: card && hasStandby(card),
      calls: card ? [...reached(calls, [card.name])].slice(1) : [],
      canSlow: groups.has(name) && !Object.hasOwn(unaffectedBy(kind, params), 'slow'),
      notNeededBy: seen.some((one) => one.sorts.size > 0) ? others : [],
      depth: Math.max(...seen.map(({ depth, answers, awaited }) => (awaited > answers / 2 ? depth : 0))),
    };
    return [{ part, messages: seen.reduce((sum, { messages }) => sum + messages, 0) }];
  });
  return found.sort((a, b) => b.messages - a.messages).map(({ part }) => part);
}
