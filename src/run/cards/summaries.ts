/** The display of a node on the canvas and in the inspector, with readings filled in from the metrics. */
import type { AnyNodeKind, NodeSummary, MachineView, Reading, NodeView, Tone } from '../../kernel/contract';
import { findingIn } from '../../kernel/invariant';
import type { ParamValues } from '../../kernel/params';
import type { Plain } from '../../kernel/plain';
import { policyKind } from '../../kernel/policies';
import { AT, PARKED_US, slotOf, STRIDE } from '../../kernel/queue';
import { isKilled } from '../../kernel/kill';
import { localTimeUs } from '../../kernel/lifecycle';
import type { Simulation } from '../../kernel/simulation';
import type { SimNode } from '../../kernel/world';
import { gridAt, type StepGrid } from '../../scenario/signals';
import { measure } from '../metrics/measure';
import { placeOf } from '../metrics/metrics-of';
import { signalsNow, type Signals } from '../metrics/signals';

/** The period over which the readings of a summary are computed. It is long enough for steady numbers. */
const READING_US = 2_500_000;

/** The signals of a client in the window that the charts call "now". Those of several clients add up. */
export interface ClientSignals extends Pick<Signals, 'throughput' | 'errors' | 'inFlight' | 'waitingMs'> {
  windowUs: number;
}

/** A summary with every reading replaced by its number; NaN means there is nothing to read. */
export interface SummaryView {
  id: string;
  /** The condition of the node, which is drawn over the content of its kind. */
  life: 'up' | 'down' | 'absent';
  died: string;
  /** Its process is killed, and its machine refuses calls. */
  killed?: true;
  sinceUs: number;
  paused: boolean;
  slow: number;
  isolated: boolean;
  /** A hit ratio has its `lookups`, by which those of a group are weighted. */
  headline: { value: number | string; unit: string; help: string; lookups?: number };
  chip: { text: string; tone: Tone } | null;
  leads?: boolean;
  /** The failure of the run shows at this node. */
  isBlamed?: true;
  meters: {
    label: string;
    text: number | string;
    unit: string;
    ratio: number | null;
    tone: Tone;
    places?: Tone[];
  }[];
  slots: { label: string; tones: Tone[]; hidden: number } | null;
  note: string;
  /** Only a source has them. */
  signals?: ClientSignals;
  /** A source that reads, while a node that its reads get to gives answers that are out of date. */
  getsOld?: true;
}

/** The summary of a node at a moment. @param step the windows of the charts, during a guided step */
export function viewOfSummary(
  sim: Simulation,
  node: SimNode,
  playheadUs: number,
  step?: StepGrid | null,
): SummaryView {
  const kind = sim.kindOf(node);
  const life = !node.present ? 'absent' : node.up ? 'up' : 'down';
  const summary: NodeSummary = node.up
    ? kind.summary(node.state, node.params, node.policies, sim.world.nodes, localTimeUs(node, playheadUs))
    : { headline: { value: '', unit: '', help: '' }, meters: [] };
  const read = (value: number | string | Reading): number | string =>
    typeof value === 'object' ? readMetric(sim, node.id, value, playheadUs) : value;
  const now = (): Signals =>
    signalsNow({ model: sim.model, sim, playheadUs }, { node: node.id }, gridAt(step, playheadUs));
  const { value } = summary.headline;
  return {
    id: node.id,
    life,
    ...(findingIn(sim)?.nodes.at(0)?.id === node.id && { isBlamed: true }),
    died: node.died,
    ...(isKilled(node) && { killed: true }),
    sinceUs: node.sinceUs,
    paused: node.pauses > 0,
    slow: node.slow,
    isolated: isIsolated(sim, node),
    headline: {
      ...summary.headline,
      ...(isHitRatio(value) ? hitPercent(sim, node, playheadUs, now()) : { value: read(value) }),
    },
    chip: summary.chip ?? null,
    ...(summary.leads !== undefined && { leads: summary.leads }),
    meters: summary.meters.map((meter) => ({
      label: meter.label,
      text: read(meter.text),
      unit: meter.unit ?? '',
      ratio: meter.ratio === undefined ? null : Number(read(meter.ratio)),
      tone: meter.tone ?? 'calm',
      ...(meter.places && { places: meter.places }),
    })),
    slots: summary.slots ?? null,
    note: summary.note ?? '',
    ...(kind.isSource && { signals: clientSignals(now()) }),
    ...(kind.isSource &&
      !kind.data?.onlyWrites?.(node.params) &&
      isOldServed(sim, node) && { getsOld: true }),
  };
}

function isOldServed(sim: Simulation, reader: SimNode): boolean {
  const { nodes } = sim.world;
  const old = nodes.filter((node) => node.up && sim.kindOf(node).narration?.servesOld?.(node.state) === true);
  if (old.length === 0 || !reader.up) return false;
  const reached = sim.context.observer.reachedByReads(reader);
  return old.some((node) => reached.includes(node));
}

function clientSignals({ throughput, errors, inFlight, waitingMs, fromUs, toUs }: Signals): ClientSignals {
  return { throughput, errors, inFlight, waitingMs, windowUs: toUs - fromUs };
}

function isHitRatio(value: number | string | Reading): boolean {
  return typeof value === 'object' && value.metric === 'hits' && value.over === 'lookups';
}

function hitPercent(
  sim: Simulation,
  { id }: SimNode,
  playheadUs: number,
  { hitRatio, fromUs, toUs }: Signals,
) {
  const run = { model: sim.model, sim, playheadUs };
  const lookups = measure(run, 'count', [`${id}.lookups`], fromUs, Math.min(toUs, playheadUs));
  return { value: 100 * hitRatio, lookups };
}

function readMetric(sim: Simulation, id: string, reading: Reading, playheadUs: number): number {
  return statOf(sim, id, reading, playheadUs) * (reading.times ?? 1);
}

function statOf(sim: Simulation, id: string, reading: Reading, playheadUs: number): number {
  const { model } = sim;
  const { metric, stat, over = '' } = reading;
  const full = (name: string): string => (model.catalog.places.has(`${id}.${name}`) ? `${id}.${name}` : name);
  const fromUs = Math.max(0, playheadUs - READING_US);
  const read = (name: string): number =>
    measure({ model, sim, playheadUs }, stat === 'ratio' ? 'count' : stat, [full(name)], fromUs);
  if (stat !== 'ratio') return stat === 'mean' && isUnknown(sim, full(metric)) ? NaN : read(metric);
  const base = read(over);
  return base > 0 ? read(metric) / base : NaN;
}

function isUnknown({ model, world }: Simulation, name: string): boolean {
  const { type, index } = placeOf(model, name);
  return type === 'gauge' && Number.isNaN(world.metrics.gauges[index]);
}

/** Every link of the node is cut, both ways. */
function isIsolated(sim: Simulation, node: SimNode): boolean {
  const links = sim.world.links.filter((link) => link.from === node.index || link.to === node.index);
  return links.length > 0 && links.every((link) => link.rules.some((rule) => rule.kind === 'cut'));
}

/** Everything the inspector shows of a node. */
export interface OfferedAction {
  name: string;
  title: string;
  help: string;
}

export interface NodeDetails {
  id: string;
  kind: string;
  title: string;
  summary: SummaryView;
  params: { name: string; value: number | string | boolean; original: number | string | boolean }[];
  /** The state of the node as its kind describes it, and that of its policies. */
  state: Plain;
  texts?: { title: string; text: string }[];
  /** The few values that matter most; none while it is down. */
  main: [name: string, value: Plain][];
  policies: { key: string; id: string; title: string; state: Plain }[];
  machines: MachineView[];
  counters: { name: string; value: number }[];
  /** Actions of the kind, with the reason when an action is impossible now. */
  actions: (OfferedAction & { refusal: string | null })[];
  unaffectedBy: Readonly<Record<string, string>>;
}

/** The data about one node in a view of many nodes. */
export interface Glance<V extends NodeView = NodeView> {
  id: string;
  up: boolean;
  /** The mode of the node's first machine; null when it has none, or is down. */
  mode: { id: string; title: string; sinceUs: number } | null;
  /** The time at which the dial reaches its end, and its full duration; null when no timer runs. */
  dial: { dueUs: number; spanUs: number } | null;
  /** The requested picture. Null when the kind has no such picture, or the node has no data for it now. */
  picture: V['picture'] | null;
}

/** The name of a picture, and the question of the view. */
export type PictureAsk = Pick<NodeView, 'name' | 'ask'>;

/** Tells whether nodes of this kind provide a picture with this name. */
export function givesPicture({ pictures = [] }: AnyNodeKind, name: string): boolean {
  return pictures.some((picture) => picture.name === name);
}

export function glanceAt<V extends NodeView = NodeView>(
  sim: Simulation,
  node: SimNode,
  of: Pick<V, 'name' | 'ask'> | null,
): Glance<V> {
  const machine = machinesOf(sim, node).at(0);
  const mode = machine && {
    id: machine.mode,
    title: machine.chart.modes.find(({ id }) => id === machine.mode)?.title ?? machine.mode,
    sinceUs: machine.sinceUs,
  };
  // The room of the system declares the type of each picture by its name, so the cast is safe.
  const picture = of && (pictureOf(sim, node, of) as V['picture'] | null);
  return { id: node.id, up: node.up, mode: mode ?? null, dial: dialOf(sim, node), picture };
}

function pictureOf(sim: Simulation, node: SimNode, { name, ask }: PictureAsk): Plain {
  const picture = sim.kindOf(node).pictures?.find((one) => one.name === name);
  return picture && node.state !== null ? picture.draw(node.state, node.params, ask, sim.world) : null;
}

/** The dial of a node, in simulated time. */
export function dialOf(sim: Simulation, node: SimNode): Glance['dial'] {
  const { queue } = sim.world;
  const dial = node.up ? (sim.kindOf(node).dial?.(node.state) ?? null) : null;
  const slot = dial === null ? -1 : slotOf(queue, dial.timer);
  if (dial === null || slot < 0) return null;
  const dueUs = queue.records[slot * STRIDE + AT];
  return dueUs < PARKED_US ? { dueUs, spanUs: dial.spanUs / node.clockRate } : null;
}

/** The actions of a node's kind, besides those that every node has. */
export function offeredActions(kind: AnyNodeKind, params: ParamValues): OfferedAction[] {
  return Object.entries(kind.actions ?? {})
    .filter(([, action]) => action.offered?.(params) ?? true)
    .map(([name, { title, help }]) => ({ name, title, help }));
}

/** The machines of a node: its own, and those of its policies. */
export function machinesOf(sim: Simulation, node: SimNode): MachineView[] {
  if (!node.up) return [];
  const own = sim.kindOf(node).machines?.(node.state, node.params) ?? [];
  const ofPolicies = [...node.policies].flatMap(([key, policies]) =>
    policies.flatMap((policy): MachineView[] => {
      const view = policyKind(sim, policy.id).machine?.(policy.state, policy.params);
      if (!view) return [];
      const id = `${key}/${policy.id}`;
      return [{ ...view, id, last: policy.lastChange, sinceUs: policy.stateSinceUs }];
    }),
  );
  return [...own, ...ofPolicies];
}
