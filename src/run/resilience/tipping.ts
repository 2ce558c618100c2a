/** Raises the load until the system tips over. */
import { US_PER_S } from '../../kernel/time';
import { alsoOf, rangeOf, shareOf, TOO_MUCH, type Compared, type Run } from './comparing';
import type { Load, Report } from './findings';
import { fullNodes, fullPartOf, isPressed } from './full-part';
import type { Part, Survey, Tried } from './jobs';

const FACTOR = { least: 1 / 32, most: 128 };
const HALVINGS = 4;
const LEAST_RISE = 1.1;
/** A run that was ended sooner does not show that a load holds. */
const LEAST_US = 2 * US_PER_S;
/** Slow calls fill workers and queues slowly. So a load is held for this many times the calm p99, up to a limit. */
const HOLD = { p99s: 30, mostSec: 600 };

type Loaded = Compared & { factor: number; heldPerSec?: number };
type Spike = (factor: number) => Promise<Compared>;

/** The highest load of a seed that held, and the lowest that did not. */
interface Edge {
  held: Loaded | null;
  tipped: Loaded | null;
  /** A higher load was too much work. */
  isCut: boolean;
}

export async function raiseLoad(
  { parts, hasClients, p99Us, scalingUs, fillingUs }: Survey,
  calms: readonly Tried[],
  run: Run,
): Promise<Pick<Report, 'load' | 'slowRise'> & { isCut: boolean }> {
  const holdUs = Math.min(HOLD.mostSec, Math.floor((HOLD.p99s * (p99Us ?? 0)) / US_PER_S)) * US_PER_S;
  const edgesAfter = (waitUs: number | null): Promise<Edge[]> =>
    Promise.all(
      (hasClients && waitUs !== null ? calms : []).map(async (calm, nth) => {
        const isOver = !waitUs && shareOf(calm) > TOO_MUCH && isPressed(calm);
        const fromUs = calm.fromUs + Math.max(waitUs ?? 0, isOver ? 0 : fillingUs);
        const change = { fromUs, toUs: fromUs + Math.max(holdUs, calm.toUs - calm.fromUs) };
        const spike: Spike = (factor) =>
          run({ action: 'spike', factor }, nth, waitUs ? { ...change, isScaled: true } : change);
        const below = isOver ? await edgeBelow(spike) : null;
        return (
          below ??
          (shareOf(calm) < 1 - TOO_MUCH ? edgeAbove(spike) : { held: null, tipped: null, isCut: false })
        );
      }),
    );
  const [sudden, slow] = await Promise.all([edgesAfter(0), edgesAfter(scalingUs)]);
  const isCut = [...sudden, ...slow].some((edge) => edge.isCut && !edge.tipped);
  return { load: loadOf(sudden, parts), slowRise: loadOf(slow, parts), isCut };
}

/** Doubles the load until it is too much, and then halves the gap. */
async function edgeAbove(run: Spike): Promise<Edge> {
  const edge: Edge = { held: null, tipped: null, isCut: false };
  for (let factor = 2, left = HALVINGS; factor <= FACTOR.most;) {
    const loaded = { ...(await run(factor)), factor };
    const { held } = edge;
    if (loaded.added > TOO_MUCH || loaded.tried.backlog?.isFailing) edge.tipped = loaded;
    // Workers that are behind do all that they can, so one such run tells their limit.
    else if (loaded.tried.backlog) return { ...edge, tipped: loaded };
    else if (fullNodes(loaded).length > 0) edge.tipped = loaded;
    else if (loaded.run.toUs - loaded.run.fromUs >= LEAST_US) edge.held = loaded;
    else return { ...edge, isCut: true };
    // Users who wait for their answers cannot send more.
    if (!edge.tipped && held && perSecOf(loaded.tried) < LEAST_RISE * perSecOf(held.tried)) break;
    if (edge.tipped && left-- === 0) break;
    factor = edge.tipped ? ((edge.held?.factor ?? 1) + edge.tipped.factor) / 2 : 2 * factor;
  }
  return edge;
}

/** For a system that is overloaded as it is. Null when requests fail under any load. */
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

/** The share that a part refuses because of the load. One of several equal members may refuse more by chance. */
function refusedBy({ nodes, hasPrimary }: Part, { tried, calm }: Compared): number {
  const shares = tried.strains.flatMap(({ node, refused, stayUs }, index) =>
    nodes.includes(node) && (refused > 0 || stayUs > 0) ? refused - calm.strains[index].refused : [],
  );
  return hasPrimary ? Math.max(0, ...shares) : shares.reduce((sum, one) => sum + one / shares.length, 0);
}

/** The load of a run, without the part that was too much: what piled up, or the first requests that were refused. */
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
    times: rangeOf(runs.map((one) => limitOf(one) / perSecOf(one.calm))),
    full: [...new Set(full.map(({ name }) => name))],
    fallsBehind:
      full.length > 0 && runs.every(({ tried, added }) => tried.backlog !== null && added <= TOO_MUCH),
    why: full.find(({ why }) => why !== null)?.why ?? null,
    heldSec: Math.floor(Math.min(...heldUs) / US_PER_S),
    isClosedLoop: runs.every((one) => perSecOf(one.tried) < 0.6 * one.factor * perSecOf(one.calm)),
    // Other harms are counted from the start, and this run may be longer than the calm one.
    also: alsoOf(runs[0], runs[0].factor * Math.max(1, runs[0].tried.toUs / runs[0].calm.toUs)),
    run: runs[0].run,
  };
}
