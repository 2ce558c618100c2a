/**
 * Computes what the diagram shows for expanded node cards at the playhead: the widgets inside each card, and sample
 * messages and arrows on the links between cards.
 */
import type { Message } from '../../kernel/network/message';
import { isSentRequest } from '../../kernel/shared/sent-request';
import { US_PER_S } from '../../kernel/shared/time';
import type { TraceEntry } from '../../kernel/trace/trace';
import type { SimNode } from '../../kernel/world';
import type { Arrow } from '../../nodes/display/details/arrows';
import type { KindDetail, Names, Watched } from '../../nodes/display/details/contract';
import type { CardDetail, Widget, Item, Wire } from '../../nodes/display/details/widgets';
import { countOf, meanOf } from '../metrics/metrics-of';
import { countInSpan, headlineSpan } from '../metrics/signals';
import { gridAt, type StepGrid } from '../../scenario/lab/signals';
import { forCases } from '../for-cases';
import { PastTrace } from '../history/past';
import type { Session } from '../session';
import { withPresentExamples } from './examples';
import { obstacleBetween, presentNodesNamed } from './obstacles';
import { heldToPresent, type Draft } from './present';
import { withoutExplanations } from './withhold';

export type { Arrow };
export type {
  CardDetail,
  Widget,
  Item,
  LabelledValue,
  Stress,
  Wire,
} from '../../nodes/display/details/widgets';

export interface DetailsRequest {
  /** The expanded cards: the id of a node, or of a group drawn as one card, and the names of the sections to show. */
  cards: readonly { id: string; shows?: readonly string[] }[];
  /** The nodes and groups that have a card, expanded or not; all when it is null or missing. */
  shown?: readonly string[] | null;
  names: Names;
  /** The id of the simulated request that is being replayed. */
  asked?: number;
  /** The operation that a lesson step tells, such as `order 42`. */
  operation?: string;
  /** The cards show the evidence for the cause of an outage, and do not explain it. */
  withholdsCause?: boolean;
}

/** What the charts and the narration beside the cards show. */
export interface ScreenContext {
  /** The charts' windows while a lesson step plays. */
  step?: StepGrid | null;
  /** The id of the narration's example request. */
  example?: number;
  /** The page shows the run, and no lesson step plays. A figure or a step tells a story, and keeps its example. */
  isFreePlay?: boolean;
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
/** The number of sections that a card shows when its lab does not choose them. */
const DEFAULT_SECTIONS = 2;
/** A wire shows the first message of each time step, for the last `steps` steps. */
const WIRE_SAMPLING = { stepsPerSec: 4, steps: 5 };

function lastInputUs({ branch, playheadUs }: Session): number | null {
  const times = branch.inputs
    .filter((input) => input.atUs <= playheadUs && !isSentRequest(input))
    .map(({ atUs }) => atUs);
  return times.length > 0 ? Math.max(...times) : null;
}

/** Builds the read-only context from which a node's kind draws its detail. */
function detailContext(
  session: Session,
  node: SimNode,
  shared: Pick<
    Watched,
    | 'names'
    | 'recent'
    | 'shows'
    | 'members'
    | 'asked'
    | 'followed'
    | 'operation'
    | 'withholdsCause'
    | 'finding'
    | 'window'
    | 'isFreePlay'
  >,
): Watched {
  const { model, sim, playheadUs: nowUs, spec } = session;
  const { metrics } = sim.world;
  const secondUs = spec.scenario.pace * US_PER_S;
  const qualifiedName = (name: string): string =>
    model.catalog.places.has(`${node.id}.${name}`) ? `${node.id}.${name}` : name;
  const sum = (name: string, of: (metric: string) => number): number =>
    qualifiedName(name) === name
      ? of(name)
      : shared.members.reduce((all, { id }) => all + of(`${id}.${name}`), 0);
  const { fromUs, toUs } = shared.window;
  const [endUs, windowSec] = [Math.min(toUs, nowUs), (toUs - fromUs) / US_PER_S];
  const count = (name: string, overUs?: number): number =>
    sum(name, (one) =>
      overUs === undefined
        ? countInSpan(session, one, shared.window)
        : countOf(model, metrics, one, Math.max(0, nowUs - overUs), nowUs, nowUs),
    );
  return {
    ...shared,
    node,
    named: (name) => presentNodesNamed(session, name),
    params: node.params,
    world: sim.world,
    nowUs,
    secondUs,
    windowSec,
    troubleUs: lastInputUs(session),
    count,
    rate: (name) => count(name) / windowSec,
    mean: (name) => meanOf(model, metrics, qualifiedName(name), fromUs, endUs, nowUs),
  };
}

/** Samples a few recent messages on each link to and from the node. They are chosen by send time, not by outcome. */
function sampledWires({ item }: KindDetail, context: Watched): Wire[] {
  if (!item) return [];
  const stepUs = context.secondUs / WIRE_SAMPLING.stepsPerSec;
  const firstStep = Math.floor(context.nowUs / stepUs) - WIRE_SAMPLING.steps + 1;
  const byLink = new Map<number, { from: string; to: string; items: Item[]; step: number }>();
  for (const { kind, subject, atUs } of context.recent()) {
    const step = Math.floor(atUs / stepUs);
    if (kind !== 'send' || step < firstStep) continue;
    const message = subject as Message;
    const { from, to, link, number } = message;
    if ((from !== context.node.id && to !== context.node.id) || byLink.get(link)?.step === step) continue;
    const drawnItem = item(message, context);
    if (drawnItem)
      byLink.set(link, {
        from,
        to,
        step,
        items: [...(byLink.get(link)?.items ?? []), { ...drawnItem, id: number }],
      });
  }
  return [...byLink.values()].map(({ from, to, items }) => ({ from, to, items }));
}

/** The widgets of the sections named in `shows`, or else of the first sections that have something to draw. */
function drawSections(kind: KindDetail, node: SimNode, context: Watched): Map<string, readonly Widget[]> {
  const { parts = {}, lasting = {} } = kind;
  const draw = (name: string): ReturnType<(typeof parts)[string]> => {
    if (Object.hasOwn(lasting, name)) return lasting[name](context);
    if (!Object.hasOwn(parts, name))
      throw new Error(`The detail of ${node.kind} has no part called ${name}.`);
    return node.up ? parts[name]({ ...context, state: node.state as object }) : null;
  };
  const hasChosenSections = context.shows.length > 0;
  const widgetsBySection = new Map<string, readonly Widget[]>();
  for (const name of hasChosenSections ? context.shows : Object.keys({ ...parts, ...lasting })) {
    const drawn = hasChosenSections || widgetsBySection.size < DEFAULT_SECTIONS ? draw(name) : null;
    if (drawn) widgetsBySection.set(name, [drawn].flat());
  }
  return widgetsBySection;
}

function headWhenDown({ saysWhenDown: says }: KindDetail): Pick<CardDetail, 'said'> | null {
  return says === undefined ? null : { said: { value: '–', says } };
}

function recentEntries(session: Session): TraceEntry[] {
  const [entries, { events }] = [[] as TraceEntry[], session.sim.world];
  if (events > 0)
    new PastTrace(session).visit(Math.max(1, events - RECENT_EVENTS), events, (entry) => entries.push(entry));
  return entries;
}

function hasFault({ model, sim }: Session, { from, to }: Wire | Arrow): boolean {
  const isBetween = (link: { from: string; to: string }): boolean =>
    (link.from === from && link.to === to) || (link.from === to && link.to === from);
  return model.links.some((link, i) => isBetween(link) && sim.world.links[i].rules.length > 0);
}

/** The arrows of a group's card replace those of its members, which would be drawn on top of them. */
function arrowsOf(drafts: readonly Draft[]): Arrow[] {
  const groups = drafts.filter(({ seen, arrows }) => seen.members.length > 1 && arrows.length > 0);
  const members = groups.flatMap(({ seen }) => seen.members.map(({ id }) => id));
  return drafts.flatMap(({ id, arrows }) => (members.includes(id) ? [] : arrows));
}

/**
 * A card can borrow its detail from another kind, with an entry `kind:name` in `shows`. Returns that kind and name, or
 * two empty strings for a card that uses its own detail.
 */
export function parseBorrowedDetail(shows: readonly string[] = []): string[] {
  return shows.find((name) => name.includes(':'))?.split(':') ?? ['', ''];
}

/** What the kind of a card's node draws, or the kind that lends the card its detail. */
function draftOf(session: Session, id: string, context: Watched): Draft | undefined {
  const node = session.sim.world.nodes[context.node.index];
  const kind = session.catalogue.detail?.(node.kind);
  if (!kind) return undefined;
  const [lendingKind, name] = parseBorrowedDetail(context.shows);
  const drawBorrowed = session.catalogue.detail?.(lendingKind)?.lends?.[name];
  if (drawBorrowed) {
    const { arrows = [], ...detail } = drawBorrowed(context);
    return { id, seen: context, detail, arrows, wires: [] };
  }
  const sections = drawSections(kind, node, context);
  const seen = context.shows.length > 0 ? context : { ...context, shows: [...sections.keys()] };
  const head = node.up ? kind.head?.({ ...seen, state: node.state as object }) : headWhenDown(kind);
  const follows = kind.follows?.(seen);
  const period = kind.period?.(seen);
  const detail = {
    ...head,
    ...(follows && { follows }),
    ...(period && { period }),
    widgets: [...sections.values()].flat(),
  };
  const arrows = kind.arrows?.(seen) ?? [];
  const sampled = sampledWires(kind, seen);
  return { id, seen, detail, arrows, wires: kind.wires?.(sampled, seen) ?? sampled };
}

function wiresOf(session: Session, drafts: readonly Draft[]): Wire[] {
  const wires = drafts.flatMap((draft) => draft.wires);
  return wires.filter(
    (wire) =>
      wires.find(({ from, to }) => from === wire.from && to === wire.to) === wire &&
      !obstacleBetween(session, wire.from, wire.to),
  );
}

/** The catalogue must have loaded the kinds' details first. Nodes that are absent or have no detail are left out. */
export function viewOfDetails(
  session: Session,
  { cards, shown, ...options }: DetailsRequest,
  screen: ScreenContext = {},
): DetailsView {
  const { step, example } = screen;
  const isFreePlay = screen.isFreePlay === true && options.asked === undefined;
  const window = headlineSpan(session, gridAt(step, session.playheadUs));
  // A lesson step follows the same example with and without its fix.
  const followed = options.asked ?? (step ? undefined : example);
  let entries: TraceEntry[] | undefined;
  const recent = (): TraceEntry[] => (entries ??= recentEntries(session));
  const finding = forCases.parts?.failureIn(session) ?? null;
  const shared = { ...options, recent, finding, window, followed, isFreePlay };
  const draw = ({ id, shows = [] }: DetailsRequest['cards'][number]): Draft | undefined => {
    const members = presentNodesNamed(session, id);
    const node = members.find(({ up }) => up) ?? members.at(0);
    if (!node) return undefined;
    return draftOf(session, id, detailContext(session, node, { ...shared, shows, members }));
  };
  const drafts = cards.flatMap((card) => draw(card) ?? []);
  const chosen = isFreePlay
    ? withPresentExamples(session, drafts, (id, context) => draftOf(session, id, context))
    : drafts;
  const told = options.withholdsCause ? chosen.map(withoutExplanations) : chosen;
  const held = told.map((draft) => heldToPresent(session, draft, shown));
  return {
    nowUs: session.playheadUs,
    cards: Object.fromEntries(held.map(({ id, detail }) => [id, detail])),
    wires: wiresOf(session, held).map((one) => ({ ...one, isFaulty: hasFault(session, one) })),
    arrows: arrowsOf(held).map((one) => ({ ...one, isFaulty: hasFault(session, one) })),
  };
}
