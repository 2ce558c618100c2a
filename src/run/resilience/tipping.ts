/** The load test: varies the load until the system saturates, to find its capacity. */
import { US_PER_S } from '../../kernel/time';
import { alsoOf, rangeOf, shareOf, TOO_MUCH, type Compared, type Run } from './comparing';
import type { Load, Report } from './findings';
import { fullNodes, fullPartOf, isPressed } from './full-part';
import type { Part, Survey, Tried } from './jobs';

const FACTOR = { least: 1 / 32, most: 128 };
const HALVINGS = 4;
const NEAR = 1.25;
const LEAST_RISE = 1.1;
/** A run that ended sooner than this does not show that a load is sustainable. */
const LEAST_US = 2 * US_PER_S;
/**
 * Slow calls fill workers and queues slowly, so a load is held for this multiple of the baseline p99, up to a limit.
 */
const HOLD = { p99s: 30, mostSec: 600 };

type Loaded = Compared & { factor: number; heldPerSec?: number };
type Spike = (factor: number) => Promise<Compared>;

/**
 * Brackets the capacity for one seed: the highest load that was sustained, and the lowest that saturated the system.
 */
interface Edge {
  held: Loaded | null;
  tipped: Loaded | null;
  /** The search stopped because a higher load would take too many events. */
  isCut: boolean;
}

/** Whether the system is overloaded at its normal load. */
export const isOver = (baseline: Tried): boolean => shareOf(baseline) > TOO_MUCH && isPressed(baseline);

/**
 * Returns a function that runs one seed at a multiple of the normal load.
 * @param waitUs the time that autoscalers get before the load changes
 */
function spikeOf({ p99Us, fillingUs }: Survey, baseline: Tried, nth: number, run: Run, waitUs = 0): Spike {
  const holdUs = Math.min(HOLD.mostSec, Math.floor((HOLD.p99s * (p99Us ?? 0)) / US_PER_S)) * US_PER_S;
  const fromUs = baseline.fromUs + Math.max(waitUs, !waitUs && isOver(baseline) ? 0 : fillingUs);
  const change = { fromUs, toUs: fromUs + Math.max(holdUs, baseline.toUs - baseline.fromUs) };
  return (factor) => run({ action: 'spike', factor }, nth, waitUs ? { ...change, isScaled: true } : change);
}

export async function raiseLoad(
  survey: Survey,
  calms: readonly Tried[],
  run: Run,
): Promise<Pick<Report, 'load' | 'slowRise'> & { isCut: boolean }> {
  const { parts, hasClients, scalingUs } = survey;
  const edgesAfter = (waitUs: number | null): Promise<Edge[]> =>
    Promise.all(
      (hasClients && waitUs !== null ? calms : []).map(async (baseline, nth) => {
        const spike = spikeOf(survey, baseline, nth, run, waitUs ?? 0);
        const below = !waitUs && isOver(baseline) ? await edgeBelow(spike) : null;
        return (
          below ??
          (shareOf(baseline) < 1 - TOO_MUCH ? edgeAbove(spike) : { held: null, tipped: null, isCut: false })
        );
      }),
    );
  const [sudden, slow] = await Promise.all([edgesAfter(0), edgesAfter(scalingUs)]);
  const isCut = [...sudden, ...slow].some((edge) => edge.isCut && !edge.tipped);
  return { load: loadOf(sudden, parts), slowRise: loadOf(slow, parts), isCut };
}

/** `held`: sustained. `tipped`: saturated. `behind`: consumers lag. Null for a run that ended too soon to tell. */
function outcomeOf(loaded: Compared): 'held' | 'tipped' | 'behind' | null {
  if (loaded.added > TOO_MUCH || loaded.tried.backlog?.isFailing) return 'tipped';
  if (loaded.tried.backlog) return 'behind';
  if (fullNodes(loaded).length > 0) return 'tipped';
  return loaded.run.toUs - loaded.run.fromUs >= LEAST_US ? 'held' : null;
}

/** Doubles the load until the system saturates, and then bisects. */
async function edgeAbove(run: Spike): Promise<Edge> {
  const edge: Edge = { held: null, tipped: null, isCut: false };
  for (let factor = 2, left = HALVINGS; factor <= FACTOR.most;) {
    const loaded = { ...(await run(factor)), factor };
    const [{ held }, outcome] = [edge, outcomeOf(loaded)];
    if (outcome === null) return { ...edge, isCut: true };
    // Lagging consumers work at full speed, so one such run gives their capacity.
    if (outcome === 'behind') return { ...edge, tipped: loaded };
    edge[outcome] = loaded;
    // Closed-loop clients wait for their responses, so the load cannot rise further.
    if (!edge.tipped && held && perSecOf(loaded.tried) < LEAST_RISE * perSecOf(held.tried)) break;
    if (edge.tipped && left-- === 0) break;
    factor = edge.tipped ? ((edge.held?.factor ?? 1) + edge.tipped.factor) / 2 : 2 * factor;
  }
  return edge;
}

/**
 * A cheap estimate of the first seed's capacity, between a sustained load and one that is `BRACKET_RATIO` times as
 * high. That takes two runs when the capacity is about as expected, and growing steps when it is not. Null when it is
 * not found.
 * @param expected the expected capacity, as a multiple of the normal load
 */
export async function loadNear(
  survey: Survey,
  baseline: Tried,
  run: Run,
  expected: number,
): Promise<Load | null> {
  const [spike, isLess] = [spikeOf(survey, baseline, 0, run), isOver(baseline)];
  const edge: Edge = { held: null, tipped: null, isCut: false };
  if (!isLess && shareOf(baseline) >= 1 - TOO_MUCH) return null;
  // The baseline run already gives one end of the bracket.
  let [low, high] = isLess ? [0, 1] : [1, Infinity];
  let factor = Math.min(high, Math.max(low * NEAR, expected * Math.sqrt(NEAR)));
  for (let stride = NEAR; high > 1.001 * NEAR * low || !edge.tipped; stride *= stride) {
    if (factor > FACTOR.most || factor < FACTOR.least) return null;
    const loaded = { ...(await spike(factor)), factor };
    const outcome = isLess ? (shareOf(loaded.tried) > TOO_MUCH ? 'tipped' : 'held') : outcomeOf(loaded);
    if (outcome === 'behind') return loadOf([{ ...edge, tipped: loaded }], survey.parts);
    if (outcome === null || (outcome === 'held' && factor >= high)) return null;
    edge[outcome] = loaded;
    [low, high] = outcome === 'held' ? [factor, high] : [low, factor];
    const middle = Math.sqrt(low * high);
    if (!edge.tipped) factor = Math.min(high, factor * stride);
    else factor = edge.held ? middle : Math.max(middle, factor / stride);
  }
  const load = loadOf([edge], survey.parts);
  if (!load) return null;
  const perSec = Math.min(load.perSec[0], Math.sqrt(load.perSec[0] * perSecOf(edge.held?.tried ?? baseline)));
  return { ...load, perSec: [perSec, perSec], times: rangeOf([perSec / perSecOf(baseline)]) };
}

/** Halves the load of an overloaded system, and then bisects. Null when requests fail under any load. */
async function edgeBelow(run: Spike): Promise<Edge | null> {
  const edge: Edge = { held: null, tipped: null, isCut: false };
  for (let factor = 1, left = HALVINGS; factor >= FACTOR.least;) {
    const loaded = { ...(await run(factor)), factor };
    edge[shareOf(loaded.tried) > TOO_MUCH ? 'tipped' : 'held'] = loaded;
    if (!edge.tipped) return null;
    if (edge.held && left-- === 0) return edge;
    factor = edge.held ? (edge.held.factor + edge.tipped.factor) / 2 : factor / 2;
  }
  return null;
}

export function perSecOf({ asked, fromUs, toUs }: Tried): number {
  return (asked * US_PER_S) / (toUs - fromUs);
}

/** The share that a component rejects because of the load. Equal members are averaged, since one may be unlucky. */
function refusedBy({ nodes, hasPrimary }: Part, { tried, baseline }: Compared): number {
  const shares = tried.strains.flatMap(({ node, refused, stayUs }, index) =>
    nodes.includes(node) && (refused > 0 || stayUs > 0) ? refused - baseline.strains[index].refused : [],
  );
  return hasPrimary ? Math.max(0, ...shares) : shares.reduce((sum, one) => sum + one / shares.length, 0);
}

/** The capacity that a run shows: its load minus the excess, which piled up or was the first to be rejected. */
function limitIn(loaded: Loaded, parts: readonly Part[]): number {
  const { tried, added, heldPerSec = 0 } = loaded;
  const refused = Math.max(0, ...parts.map((part) => refusedBy(part, loaded)));
  const limit =
    perSecOf(tried) *
    (1 - (tried.backlog?.share ?? Math.min(refused, Math.max(added, TOO_MUCH), 2 * TOO_MUCH)));
  return tried.backlog?.isFailing ? Math.max(limit, heldPerSec) : limit;
}

function loadOf(edges: readonly Edge[], parts: readonly Part[]): Load | null {
  const limitOf = (one: Loaded): number => limitIn(one, parts);
  const tips = edges.some(({ tipped }) => tipped !== null);
  const runs = edges
    .flatMap(
      ({ held, tipped }) =>
        (tips ? tipped && { ...tipped, heldPerSec: held ? perSecOf(held.tried) : 0 } : held) ?? [],
    )
    .sort((a, b) => limitOf(a) - limitOf(b));
  if (runs.length === 0) return null;
  const full = tips ? runs.flatMap((one) => fullPartOf(one, parts) ?? []) : [];
  const heldUs = edges
    .flatMap(({ held, tipped }) => held ?? tipped ?? [])
    .map(({ run }) => run.toUs - run.fromUs);
  return {
    tips,
    seeds: runs.length,
    perSec: rangeOf(runs.map(limitOf)),
    times: rangeOf(runs.map((one) => limitOf(one) / perSecOf(one.baseline))),
    full: [...new Set(full.map(({ name }) => name))],
    fallsBehind:
      full.length > 0 && runs.every(({ tried, added }) => tried.backlog !== null && added <= TOO_MUCH),
    why: full.find(({ why }) => why !== null)?.why ?? null,
    heldSec: Math.floor(Math.min(...heldUs) / US_PER_S),
    isClosedLoop: runs.every((one) => perSecOf(one.tried) < 0.6 * one.factor * perSecOf(one.baseline)),
    // Impact metrics are totals since time 0, and this run may be longer than the baseline.
    also: alsoOf(runs[0], runs[0].factor * Math.max(1, runs[0].tried.toUs / runs[0].baseline.toUs)),
    run: runs[0].run,
  };
}
