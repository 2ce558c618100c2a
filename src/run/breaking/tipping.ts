/** Raises the load until the system tips over, and finds the part that is full. */
import { US_PER_S } from '../../kernel/time';
import { alsoOf, rangeOf, TOO_MUCH, type Compared } from './comparing';
import type { Load } from './findings';
import type { Part, Strain } from './jobs';

const MOST_FACTOR = 128;
const HALVINGS = 4;
const LEAST_RISE = 1.1;
/** A run that was ended sooner does not show that a load holds. */
const LEAST_US = 2 * US_PER_S;

type Loaded = Compared & { factor: number };

/** The highest load of a seed that held, and the lowest that did not. */
export interface Edge {
  held: Loaded | null;
  tipped: Loaded | null;
  /** A higher load was too much work. */
  isCut: boolean;
}

/** Doubles the load until it is too much, and then halves the gap. */
export async function findEdge(run: (factor: number) => Promise<Compared>): Promise<Edge> {
  const edge: Edge = { held: null, tipped: null, isCut: false };
  for (let factor = 2, left = HALVINGS; factor <= MOST_FACTOR;) {
    const loaded = { ...(await run(factor)), factor };
    const { held } = edge;
    if (loaded.added > TOO_MUCH) edge.tipped = loaded;
    else if (loaded.run.toUs - loaded.run.fromUs >= LEAST_US) edge.held = loaded;
    else return { ...edge, isCut: true };
    // Users who wait for their answers cannot send more.
    if (!edge.tipped && held && rate(loaded) < LEAST_RISE * rate(held)) break;
    if (edge.tipped && left-- === 0) break;
    factor = edge.tipped ? ((edge.held?.factor ?? 1) + edge.tipped.factor) / 2 : 2 * factor;
  }
  return edge;
}

export function perSecOf({ asked, toUs }: { asked: number; toUs: number }, fromUs: number): number {
  return (asked * US_PER_S) / (toUs - fromUs);
}

function rate({ run }: Loaded): number {
  return perSecOf(run, run.fromUs);
}

export function loadOf(edges: readonly Edge[], parts: readonly Part[]): Load | null {
  const tips = edges.some(({ tipped }) => tipped !== null);
  const times = (one: Loaded): number => rate(one) / perSecOf(one.calm, one.run.fromUs);
  const runs = edges
    .flatMap(({ held, tipped }) => (tips ? tipped : held) ?? [])
    .sort((a, b) => rate(a) - rate(b));
  if (runs.length === 0) return null;
  return {
    tips,
    seeds: runs.length,
    perSec: rangeOf(runs.map(rate)),
    times: rangeOf(runs.map(times)),
    full: tips ? [...new Set(runs.flatMap((one) => fullPartOf(one, parts) ?? []))] : [],
    isClosedLoop: runs.every((one) => times(one) < 0.6 * one.factor),
    also: alsoOf(runs[0], runs[0].factor),
    run: runs[0].run,
  };
}

/** Callers of a full part fill up too, so it is the deepest one that shows the clearest sign. */
function fullPartOf({ tried: { strains }, calm, run }: Compared, parts: readonly Part[]): string | null {
  const partOf = ({ node, group }: Strain) => parts.find(({ name }) => name === node || name === group);
  const depthOf = (one: Strain): number => partOf(one)?.depth ?? 0;
  const longer = (one: Strain, index: number): number => one.stayUs - calm.strains[index].stayUs;
  const most = (read: (one: Strain, index: number) => number): number =>
    Math.max(...strains.map((one, index) => (depthOf(one) > 0 ? read(one, index) : 0)));
  const [mostQueued, mostLonger] = [most(({ queued }) => queued), most(longer)];
  const signs: ((one: Strain, index: number) => boolean)[] = [
    ({ queued }) => queued >= Math.max(0.5, 0.85 * mostQueued),
    ({ refused }, index) => refused - calm.strains[index].refused > Math.min(TOO_MUCH, run.share) / 2,
    (one, index) => longer(one, index) > Math.max(one.stayUs / 4, mostLonger / 2),
  ];
  for (const sign of signs) {
    const found = strains.filter((one, index) => depthOf(one) > 0 && sign(one, index));
    found.sort((a, b) => depthOf(b) - depthOf(a) || b.queued - a.queued);
    if (found.length > 0) return partOf(found[0])?.name ?? null;
  }
  return null;
}
