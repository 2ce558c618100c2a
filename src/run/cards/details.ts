/**
 * Computes what the diagram shows for expanded node cards at the playhead: the widgets inside each card, and sample
 * messages and arrows on the links between cards.
 */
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
  /** The expanded cards: the id of a node, or of a group drawn as one card, and the names of the sections to show. */
  cards: readonly { id: string; shows?: readonly string[] }[];
  names: Names;
  /** The id of the simulated request that is being replayed. */
  asked?: number;
}

export interface DetailsView {
  nowUs: number;
  /** The detail of each card, by card id. */
  cards: Readonly<Partial<Record<string, CardDetail>>>;
  /**
   * Sample messages for each direction of a link. If the cards at both ends provide them, the first card wins.
   * `isFaulty`: the link has an active fault, whose icon is drawn at its middle.
   */
  wires: readonly (Wire & { isFaulty: boolean })[];
  /** The path of the operation that the cards follow. Arrows replace the wires between the same cards. */
  arrows: readonly (Arrow & { isFaulty: boolean })[];
}

/** How many recent events a detail can read. A count, unlike a duration, bounds the work under any traffic. */
const RECENT_EVENTS = 6_000;
/** Rates and means are averaged over this many wall-clock seconds at the lab's playback speed. */
const STEADY_SEC = 2;
/** The number of sections that a card shows when its lab does not choose them. */
const PARTS = 2;
/** A wire shows the first message of each time step, for the last `steps` steps. */
const SAMPLE = { stepsASecond: 4, steps: 5 };

/** The nodes currently present under a node id or group name. */
function named({ model, sim }: Session, name: string): SimNode[] {
  return (model.groups.get(name) ?? [])
    .map((index) => sim.world.nodes[index])
    .filter(({ present }) => present);
}

function troubleOf({ branch, playheadUs }: Session): number | null {
  const times = branch.inputs.map(({ atUs }) => atUs).filter((us) => us <= playheadUs);
  return times.length > 0 ? Math.max(...times) : null;
}

/** Builds the read-only context from which a node's kind draws its detail. */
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

/** Samples a few recent messages on each link to and from the node. They are chosen by send time, not by outcome. */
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

/** The widgets of the sections named in `shows`, or else of the first sections that have something to draw. */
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

/**
 * A card can borrow its detail from another kind, with an entry `kind:name` in `shows`. Returns that kind and name, or
 * two empty strings for a card that uses its own detail.
 */
export function lentIn(shows: readonly string[] = []): string[] {
  return shows.find((name) => name.includes(':'))?.split(':') ?? ['', ''];
}

/** The catalogue must have loaded the kinds' details first. Nodes that are absent or have no detail are left out. */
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
