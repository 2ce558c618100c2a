/** Finds the bottleneck of a run under load, and explains why it may saturate below its theoretical capacity. */
import { TOO_MUCH, type Compared } from './comparing';
import type { Backlog, Part, Strain, Tried } from './jobs';
import { percents } from './report-words';

interface Full {
  name: string;
  why: string | null;
}

/** Below this utilisation, a component has not reached its theoretical capacity. */
const BUSY = 0.9;
/** If utilisation was this much higher in the first seconds, the component has been relieved since. */
const AT_FIRST = 0.1;
/** A component whose queue is non-empty for this share of the time also holds up the workers of its callers. */
const HOLDS_UP = 0.15;
/** A queue that is non-empty for this share of the time does not drain. */
const ALWAYS = 0.95;

const partAt = (parts: readonly Part[], id: string): Part | undefined =>
  parts.find(({ nodes }) => nodes.includes(id));

const deepestOf = (parts: readonly Part[]): Part | undefined =>
  parts.toSorted((a, b) => a.calls.length - b.calls.length).at(0);

/** Whether requests queue or are rejected anywhere, in which case a lower load may help. */
export const isPressed = ({ strains }: Tried): boolean =>
  strains.some(({ queued, refused }) => queued >= 0.5 || refused > TOO_MUCH / 2);

/** In a short run, filling the workers takes more time than `NEVER_DRAINS_SHARE` allows, so the end counts too. */
const neverDrains = ({ queued, queuedAtEnd }: Strain): boolean =>
  queued > ALWAYS || (queued > 0 && queuedAtEnd > 0.5);

/**
 * The nodes that are saturated in this run but not in the baseline. A component that few requests need, such as the
 * primary for writes, can be saturated while nearly all requests succeed.
 */
export const fullNodes = ({ tried, baseline }: Compared): Strain[] =>
  tried.strains.filter((one, index) => {
    const usual = baseline.strains[index];
    return one.refused - usual.refused > TOO_MUCH || (neverDrains(one) && !neverDrains(usual));
  });

export function fullPartOf(compared: Compared, parts: readonly Part[]): Full | null {
  const { backlog, strains } = compared.tried;
  const unnoticed = compared.added > TOO_MUCH ? [] : fullNodes(compared);
  const part = backlog
    ? behindPartOf(backlog, strains, parts)
    : (deepestOf(unnoticed.flatMap(({ node }) => partAt(parts, node) ?? [])) ??
      pressedPartOf(compared, parts));
  if (!part) return null;
  const { name } = part;
  const isIdle = strains.some(({ node, busy }) => node === backlog?.taker && busy < BUSY);
  if (backlog?.window && isIdle && part.nodes.includes(backlog.taker)) {
    const { topic, size } = backlog.window;
    const why = `${partAt(parts, topic)?.name ?? topic} sends it only ${size} messages at a time, so some of its workers are idle.`;
    return { name, why };
  }
  return { name, why: earlyWords(part, strains, parts) };
}

/** The bottleneck behind a backlog: the consumers, unless they call a component that is saturated or rejects them. */
function behindPartOf(
  { taker }: Backlog,
  strains: readonly Strain[],
  parts: readonly Part[],
): Part | undefined {
  const workers = partAt(parts, taker);
  const full = strains
    .flatMap(({ node, busy, refused }) =>
      busy >= BUSY || refused > TOO_MUCH / 2 ? (partAt(parts, node) ?? []) : [],
    )
    .filter(({ name }) => workers?.calls.includes(name));
  return deepestOf(full) ?? workers;
}

/** Saturation propagates to callers, so the bottleneck is the deepest component with the clearest symptom. */
function pressedPartOf(
  { tried: { strains }, baseline, run }: Compared,
  parts: readonly Part[],
): Part | undefined {
  const depthOf = (one: Strain): number => partAt(parts, one.node)?.depth ?? 0;
  const longer = (one: Strain, index: number): number => one.stayUs - baseline.strains[index].stayUs;
  const most = (read: (one: Strain, index: number) => number): number =>
    Math.max(...strains.map((one, index) => (depthOf(one) > 0 ? read(one, index) : 0)));
  const [mostQueued, mostLonger] = [most(({ queued }) => queued), most(longer)];
  const refuses = Math.min(TOO_MUCH, run.share) / 2;
  const signs: ((one: Strain, index: number) => boolean)[] = [
    ({ queued }) => queued >= Math.max(0.5, 0.85 * mostQueued),
    ({ refused }, index) => refused - baseline.strains[index].refused > refuses,
    (one, index) => longer(one, index) > Math.max(one.stayUs / 4, mostLonger / 2),
    ({ refused }) => refused > refuses,
  ];
  for (const sign of signs) {
    const found = strains.filter((one, index) => depthOf(one) > 0 && sign(one, index));
    found.sort((a, b) => depthOf(b) - depthOf(a) || b.queued - a.queued);
    if (found.length > 0) return partAt(parts, found[0].node);
  }
  return undefined;
}

function earlyWords(
  { name, nodes, calls, hasPrimary }: Part,
  strains: readonly Strain[],
  parts: readonly Part[],
): string | null {
  const used = strains.filter(({ node, busy }) => nodes.includes(node) && busy > 0);
  if (used.length === 0) return null;
  const waitedFor = strains
    .filter(({ node, queued }) => queued >= HOLDS_UP && calls.includes(partAt(parts, node)?.name ?? ''))
    .sort((a, b) => b.queued - a.queued)
    .at(0);
  if (waitedFor)
    return `The workers of ${name} are held longer than usual, because their calls queue at ${partAt(parts, waitedFor.node)?.name ?? ''}.`;
  const busy = used.reduce((sum, one) => sum + one.busy, 0) / used.length;
  const most = Math.max(...used.map((one) => one.busy));
  // A primary and its replicas do different work, so their mean utilisation means nothing.
  if ((hasPrimary ? most : busy) >= BUSY) return null;
  if (most >= BUSY) return `The members of ${name} do not share the load evenly.`;
  const first = used.filter(({ busyAtFirst }) => busyAtFirst > 0);
  if (first.length > 0 && first.every(({ busyAtFirst }) => busyAtFirst >= Math.max(BUSY, busy + AT_FIRST)))
    return 'It is full only at first, until caches have filled or more servers have started.';
  return `On average ${name} is only ${percents(hasPrimary ? most : busy)} busy then: requests come unevenly, and some wait too long.`;
}
