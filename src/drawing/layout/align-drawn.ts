/**
 * Positions the slots of a drawn system within their lanes. Cards of one row of the drawing are level, and a card of a
 * higher row is higher, in whichever lanes they are.
 */
import { sum } from '../../kernel/shared/numbers';
import { lengthsOf, packLane, type Lane } from './align';
import type { Slot } from './slots';

/** The slots of one card of the builder. They stand together. */
interface Block {
  row: number;
  first: number;
  last: number;
}

/** The centre of row `to` is at least `distance` past that of row `from`. */
interface Separation {
  from: number;
  to: number;
  distance: number;
}

/** The least distance between the centres of two rows that share no lane. */
const ROW_STEP = 8;

export const isDrawn = (lanes: readonly Pick<Lane, 'slots'>[]): boolean =>
  lanes.some(({ slots }) => slots.some(({ members }) => members[0]?.drawn));

/** Replicas, shards and witnesses follow their router where there is room, and make no demands. */
const isInnerLane = ({ slots }: Lane): boolean => slots.some(({ members }) => members[0]?.drawn?.isInner);

function blocksOf({ slots }: Lane): Block[] {
  const blocks: Block[] = [];
  for (const [i, { members }] of slots.entries()) {
    const [row, previous] = [members[0]?.drawn?.row, blocks.at(-1)];
    if (row === undefined) continue;
    if (previous && previous.row >= row) previous.last = i;
    else blocks.push({ row, first: i, last: i });
  }
  return blocks;
}

/** Where each slot begins and ends, and where each block has its centre, if the lane is packed from 0. */
function measure(lane: Lane) {
  const lengths = lengthsOf(lane);
  const begins = lengths.map((_, i) => sum(lengths.slice(0, i)) + sum(lane.gaps.slice(0, i)));
  const blocks = blocksOf(lane).map((block) => ({
    ...block,
    centre: ((begins[block.first] ?? 0) + (begins[block.last] ?? 0) + (lengths[block.last] ?? 0)) / 2,
  }));
  const centres = begins.map((begin, i) => begin + (lengths[i] ?? 0) / 2);
  return { blocks, centres, length: sum(lengths) + sum(lane.gaps) };
}

/** The centre of each row: midway between the lowest and the highest that it can have (longest paths, both ways). */
export function placeDrawnRows(lanes: readonly Lane[]): { centres: Map<number, number>; overflow: number } {
  const [least, most] = [new Map<number, number>(), new Map<number, number>()];
  const separations: Separation[] = [];
  for (const lane of lanes.filter((one) => !isInnerLane(one))) {
    const { blocks, length } = measure(lane);
    for (const [i, { row, centre }] of blocks.entries()) {
      least.set(row, Math.max(least.get(row) ?? -Infinity, lane.low + centre));
      most.set(row, Math.min(most.get(row) ?? Infinity, lane.high - length + centre));
      const before = blocks[i - 1];
      if (before) separations.push({ from: before.row, to: row, distance: centre - before.centre });
    }
  }
  const rows = [...least.keys()].sort((a, b) => a - b);
  separations.push(...rows.slice(1).map((to, i) => ({ from: rows[i] ?? to, to, distance: ROW_STEP })));
  const [leastOf, mostOf] = [(row: number) => least.get(row) ?? 0, (row: number) => most.get(row) ?? 0];
  for (const { from, to, distance } of separations.toSorted((a, b) => a.from - b.from))
    least.set(to, Math.max(leastOf(to), leastOf(from) + distance));
  for (const { from, to, distance } of separations.toSorted((a, b) => b.to - a.to))
    most.set(from, Math.min(mostOf(from), mostOf(to) - distance));
  const overflow = Math.max(0, ...rows.map((row) => leastOf(row) - mostOf(row)));
  return {
    centres: new Map(rows.map((row) => [row, (leastOf(row) + mostOf(row) + overflow) / 2])),
    overflow,
  };
}

/** The centre of each slot along its lane. Lanes that are too short for the rows grow at their high end. */
export function alignAsDrawn(lanes: readonly Lane[]): Map<Slot, number> {
  const { centres: rowCentres, overflow } = placeDrawnRows(lanes);
  const centres = new Map<Slot, number>();
  for (const lane of lanes) {
    const { blocks, centres: packed } = measure(lane);
    const preferred = lane.slots.map(({ order }, i) => {
      // Links that pass between two cards stay beside the one that is nearer to their way.
      const [own] = blocks.filter(({ first, last }) => first <= i && i <= last);
      const [beside] = blocks
        .filter(({ first, last }) => first === i + 1 || last === i - 1)
        .sort((a, b) => Math.abs(a.row - order) - Math.abs(b.row - order));
      const block = own ?? beside;
      return (packed[i] ?? 0) + (block ? (rowCentres.get(block.row) ?? 0) - block.centre : 0);
    });
    packLane({ ...lane, high: lane.high + overflow }, preferred, centres);
  }
  return centres;
}
