/** What *Compare* shows, as the path segments after a lab. */
import { CURVE_OPTIONS } from './compare-pattern';

/** A cell, by the ids of its column and its row. */
export interface CellId {
  situation: string;
  variant: string;
}

/** The curve of a column. */
export interface CurveId {
  situation: string;
  /** The id of a number, or the target of a setting. Default: the column's first number, or else the traffic. */
  over?: string;
  /** A standard signal in place of the column's figure: `p99Ms`. */
  figure?: string;
  /** In a system without variants, a setting whose values are the lines. */
  lines?: string;
}

/** At most one of these. Without any it is the matrix. */
export interface ComparePlace {
  /** The matrix points at it. */
  cell?: CellId;
  curve?: CurveId;
  /** The id of the situation whose figures are the columns. */
  figures?: string;
  /** The table of the lab's `sideBySide`. */
  systems?: true;
}

/** Links, drafts and slides may name this view, which now opens *Compare*. */
export const FORMER_SWEEP_VIEW = 'sweep';

export function comparePath({ cell, curve, figures, systems }: ComparePlace = {}): string[] {
  if (systems) return ['compare', 'systems'];
  if (cell) return ['compare', 'cell', cell.situation, cell.variant];
  if (!curve) return figures === undefined ? ['compare'] : ['compare', 'figures', figures];
  const options = CURVE_OPTIONS.flatMap((name) => (curve[name] === undefined ? [] : [name, curve[name]]));
  return ['compare', 'curve', curve.situation, ...options];
}

/** @param segments those that match `COMPARE_PATH` */
export function comparePlaceOf([, kind, situation, ...rest]: readonly string[]): ComparePlace {
  if (kind === 'systems') return { systems: true };
  if (kind === 'cell') return { cell: { situation, variant: rest[0] } };
  if (kind === 'figures') return { figures: situation };
  if (kind !== 'curve') return {};
  const options = rest.flatMap((value, i): [string, string][] => (i % 2 === 1 ? [[rest[i - 1], value]] : []));
  return { curve: { situation, ...Object.fromEntries(options) } };
}
