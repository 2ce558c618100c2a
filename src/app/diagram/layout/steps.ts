/** The steps by which cards say less, in their order, until the cards fit. */
import type { Groups } from './groups';
import type { Detail } from './sizes';
import type { PictureNode } from './types';

export interface LayoutStep {
  detail: Detail;
  /** That of sources, which keep both their large numbers when all others are tiles already. */
  sourceDetail: Detail;
  /** Cards stand so far apart that the action bar fits between. */
  hasBars: boolean;
  /** Teams that are drawn as one thing. */
  folds: ReadonlyMap<string, 'grid' | 'team'>;
  /** A row that is too long for a phone is broken into several. */
  breaksRows: boolean;
}

type Look = Pick<LayoutStep, 'detail' | 'sourceDetail'>;

const alike = (detail: Detail): Look => ({ detail, sourceDetail: detail });
const [FULL, PLAIN, SLIM, LINE, TILE] = [
  alike('full'),
  alike('plain'),
  alike('slim'),
  alike('line'),
  alike('tile'),
];
const TILE_BESIDE_SOURCES: Look = { detail: 'tile', sourceDetail: 'slim' };

const NONE: LayoutStep['folds'] = new Map();
/** A grid of fewer saves nothing. */
const LEAST_GRID = 4;

/**
 * Meters first, then the word at the right, then one line or a tile, and only then the gaps. After that teams are
 * folded, the largest first, while all others stay as small as they had become.
 */
export function stepsFor(present: readonly PictureNode[], groups: Groups, isPhone: boolean): LayoutStep[] {
  const sizes = new Map<string, number>();
  for (const { group } of present) if (group) sizes.set(group, (sizes.get(group) ?? 0) + 1);
  const foldable = [...sizes]
    .filter(([group, size]) => size > 1 && (groups.teams.has(group) || groups.rings.has(group)))
    .sort((a, b) => b[1] - a[1])
    .map(([group]) => group);
  const grids = foldable.filter((group) => groups.teams.has(group) && (sizes.get(group) ?? 0) >= LEAST_GRID);
  const folded = (fold: 'grid' | 'team', names: readonly string[]): LayoutStep['folds'][] =>
    names.map((_, i) => new Map(names.slice(0, i + 1).map((name) => [name, fold])));
  const step = (look: Look, hasBars: boolean, folds = NONE, breaksRows = false): LayoutStep => ({
    ...look,
    hasBars,
    folds,
    breaksRows,
  });
  if (isPhone)
    return [
      ...[NONE, ...folded('grid', grids)].map((folds) => step(TILE, false, folds)),
      ...[NONE, ...folded('grid', grids), ...folded('team', foldable)].map((folds) =>
        step(TILE, false, folds, true),
      ),
    ];
  return [
    ...[FULL, PLAIN, SLIM, LINE, TILE_BESIDE_SOURCES, TILE].map((look) => step(look, true)),
    ...[LINE, TILE_BESIDE_SOURCES, TILE].map((look) => step(look, false)),
    ...[...folded('grid', grids), ...folded('team', foldable)].flatMap((folds) =>
      [LINE, SLIM, TILE_BESIDE_SOURCES, TILE].flatMap((look) => [
        step(look, true, folds),
        step(look, false, folds),
      ]),
    ),
  ];
}
