/** The details of opened cards at the playhead. */
import type { Message } from '../../kernel/message';
import { US_PER_S } from '../../kernel/time';
import type { TraceEntry } from '../../kernel/trace';
import type { SimNode } from '../../kernel/world';
import type { Arrow } from '../../nodes/serving/details/arrows';
import type { KindDetail, Names, Watched } from '../../nodes/serving/details/contract';
import type { CardDetail, Widget, Item, Wire } from '../../nodes/serving/details/widgets';
import { countOf, meanOf, rateOf } from '../metrics/metrics-of';
import { forCases } from '../for-cases';
import { PastTrace } from '../history/past';
import type { Session } from '../session';

export type { Arrow };
export type {
  CardDetail,
  Widget,
  Item,
  LabelledValue,
  Stress,
  Wire,
} from '../../nodes/serving/details/widgets';

export interface DetailsAsk {
  /** Ids of nodes, or of groups that are one card, each with the names of the parts to show. */
  cards: readonly { id: string; shows?: readonly string[] }[];
  names: Names;
  /** The request that is being replayed. */
  asked?: number;
}

export interface DetailsView {
  nowUs: number;
  /** By the id of their node. */
  cards: Readonly<Partial<Record<string, CardDetail>>>;
  /** Each way of a link at most once, as the first card at its ends gives it. `isFaulty`: the middle of the link has the mark of a fault. */
  wires: readonly (Wire & { isFaulty: boolean })[];
  /** The followed case. Its arrows take the place of the wires between the same cards. */
  arrows: readonly (Arrow & { isFaulty: boolean })[];
}

/** The observer remembers so many events. A number, and not a time, bounds the work under any traffic. */
const RECENT_EVENTS = 6_000;
/** Rates and means are read over so many real seconds at the lab's pace. */
const STEADY_SEC = 2;
/** A card whose lab does not choose shows so many parts. */
const PARTS = 2;
/** A wire shows the first message of each step, for so many steps. */
const SAMPLE = { stepsASecond: 4, steps: 5 };

function named({ model, sim }: Session, name: string): SimNode[] {
  return (model.groups.get(name) ?? [])
    .map((index) => sim.world.nodes[index])
    .filter(({ present }) => present);
}

function troubleOf({ branch, playheadUs }: Session): number | null {
  const times = branch.inputs.map(({ atUs }) => atUs).filter((us) => us <= playheadUs);
  return times.length > 0 ? Math.max(...times) : null;
}

function watch(
  session: Session,
  node: SimNode,
  shared: Pick<Watched, 'names' | 'recent' | 'shows' | 'members' | 'asked' | 'finding'>,
): Watched {
  const { model, sim, playheadUs: nowUs, spec } = session;
  const { metrics } = sim.world;
  const secondUs = spec.scenario.pace * US_PER_S;
  const full = (name: string): string =>
    model.catalog.places.has(`${node.id}.${name}`) ? `${node.id}.${name}` : name;
  const sum = (name: string, of: (metric: string) => number): number =>
    full(name) === name ? of(name) : shared.members.reduce((all, { id }) => all + of(`${id}.${name}`), 0);
  const since = (us: number): number => Math.max(0, nowUs - us);
  const steadySec = STEADY_SEC * Math.max(1, spec.scenario.pace);
  const steadyUs = since(steadySec * US_PER_S);
  return {
    ...shared,
    node,
    named: (name) => named(session, name),
    params: node.params,
    world: sim.world,
    nowUs,
    secondUs,
    steadySec,
    troubleUs: troubleOf(session),
    count: (name, overUs) => sum(name, (one) => countOf(model, metrics, one, since(overUs), nowUs, nowUs)),
    rate: (name) => sum(name, (one) => rateOf(model, metrics, one, steadyUs, nowUs, nowUs) || 0),
    mean: (name) => meanOf(model, metrics, full(name), steadyUs, nowUs, nowUs),
  };
}

/** For each way to and from the node a few of its last messages. Their time chooses them, and not their fate. */
function sampledWires({ item }: KindDetail, seen: Watched): Wire[] {
  if (!item) return [];
  const stepUs = seen.secondUs / SAMPLE.stepsASecond;
  const firstStep = Math.floor(seen.nowUs / stepUs) - SAMPLE.steps + 1;
  const ways = new Map<number, { from: string; to: string; items: Item[]; step: number }>();
  for (const { kind, subject, atUs } of seen.recent()) {
    const step = Math.floor(atUs / stepUs);
    if (kind !== 'send' || step < firstStep) continue;
    const message = subject as Message;
    const { from, to, link, number } = message;
    if ((from !== seen.node.id && to !== seen.node.id) || ways.get(link)?.step === step) continue;
    const shown = item(message, seen);
    if (shown)
      ways.set(link, {
        from,
        to,
        step,
        items: [...(ways.get(link)?.items ?? []), { ...shown, id: number }],
      });
  }
  return [...ways.values()].map(({ from, to, items }) => ({ from, to, items }));
}

/** The widgets of the parts with these names, or else of the first ones that apply. */
function partsOf(kind: KindDetail, node: SimNode, seen: Watched): Map<string, readonly Widget[]> {
  const { parts = {}, lasting = {} } = kind;
  const draw = (name: string): ReturnType<(typeof parts)[string]> => {
    if (Object.hasOwn(lasting, name)) return lasting[name](seen);
    if (!Object.hasOwn(parts, name))
      throw new Error(`The inside of ${node.kind} has no part called ${name}.`);
    return node.up ? parts[name]({ ...seen, state: node.state as object }) : null;
  };
  const isChosen = seen.shows.length > 0;
  const shown = new Map<string, readonly Widget[]>();
  for (const name of isChosen ? seen.shows : Object.keys({ ...parts, ...lasting })) {
    const drawn = isChosen || shown.size < PARTS ? draw(name) : null;
    if (drawn) shown.set(name, [drawn].flat());
  }
  return shown;
}

function recentOf(session: Session): TraceEntry[] {
  const [found, { events }] = [[] as TraceEntry[], session.sim.world];
  if (events > 0)
    new PastTrace(session).visit(Math.max(1, events - RECENT_EVENTS), events, (entry) => found.push(entry));
  return found;
}

function hasFault({ model, sim }: Session, { from, to }: Wire | Arrow): boolean {
  const isBetween = (link: { from: string; to: string }): boolean =>
    (link.from === from && link.to === to) || (link.from === to && link.to === from);
  return model.links.some((link, i) => isBetween(link) && sim.world.links[i].rules.length > 0);
}

/** The kind that lends a card its detail, and the name of that inside. Both are empty for a card with its own parts. */
export function lentIn(shows: readonly string[] = []): string[] {
  return shows.find((name) => name.includes(':'))?.split(':') ?? ['', ''];
}

/** The details must have been loaded. Nodes that are absent or have no detail are left out. */
export function viewOfDetails(session: Session, { cards, ...wish }: DetailsAsk): DetailsView {
  let entries: TraceEntry[] | undefined;
  const recent = (): TraceEntry[] => (entries ??= recentOf(session));
  const finding = forCases.parts?.foundIn(session) ?? null;
  const shown: Record<string, CardDetail> = {};
  const wires: DetailsView['wires'][number][] = [];
  const arrows: DetailsView['arrows'][number][] = [];
  for (const { id, shows = [] } of cards) {
    const members = named(session, id);
    const node = members.find(({ up }) => up) ?? members.at(0);
    const kind = node && session.catalogue.detail?.(node.kind);
    if (!node || !kind) continue;
    const asked = watch(session, node, { ...wish, recent, shows, members, finding });
    const [lender, name] = lentIn(shows);
    const lent = session.catalogue.detail?.(lender)?.lends?.[name];
    if (lent) {
      const { arrows: own = [], ...detail } = lent(asked);
      shown[id] = detail;
      arrows.push(...own.map((arrow) => ({ ...arrow, isFaulty: hasFault(session, arrow) })));
      continue;
    }
    const parts = partsOf(kind, node, asked);
    const seen = shows.length > 0 ? asked : { ...asked, shows: [...parts.keys()] };
    const head = node.up ? kind.head?.({ ...seen, state: node.state as object }) : null;
    const follows = kind.follows?.(seen);
    shown[id] = { ...head, ...(follows && { follows }), widgets: [...parts.values()].flat() };
    for (const arrow of kind.arrows?.(seen) ?? [])
      arrows.push({ ...arrow, isFaulty: hasFault(session, arrow) });
    const sampled = sampledWires(kind, seen);
    for (const wire of kind.wires?.(sampled, seen) ?? sampled)
      if (!wires.some(({ from, to }) => from === wire.from && to === wire.to))
        wires.push({ ...wire, isFaulty: hasFault(session, wire) });
  }
  return { nowUs: session.playheadUs, cards: shown, wires, arrows };
}
