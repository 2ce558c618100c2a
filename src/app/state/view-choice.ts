/** Which views are open, at first and after a choice of the user. Pure. */
import type { Opening } from '../../scenario/types';

export const TOPOLOGY = 'topology';

/** The views that compare runs. Every lab has them as soon as the user needs them. */
export const COMPARING: readonly string[] = ['twin', 'comparison', 'sweep'];

/** The views of a first picture, from left to right. */
export function firstViews({ view, beside = TOPOLOGY }: Opening): string[] {
  if (!view) return [TOPOLOGY];
  if (view.share === 1) return [view.id];
  return view.isLeft ? [view.id, beside] : [beside, view.id];
}

/** The views that show something that the first picture lacks. */
export function otherViews(all: readonly string[], opening: Opening): string[] {
  const first = firstViews(opening);
  return all.filter((id) => !first.includes(id) || (id === TOPOLOGY && opening.cards !== undefined));
}

/**
 * The chosen views that a lab has. Links, guides and preferences can name a view that a widget has replaced.
 * Alone or beside the topology, it leads to the first picture, which has that widget.
 */
export function knownViews(chosen: readonly string[], all: readonly string[]): string[] {
  const known = chosen.filter((id) => all.includes(id));
  return known.length < chosen.length && known.every((id) => id === TOPOLOGY) ? [] : known;
}

/**
 * The chosen views after a click on the name of one. An empty list is the first picture.
 * @param isRoomy two views fit side by side
 */
export function toggled(chosen: readonly string[], id: string, opening: Opening, isRoomy: boolean): string[] {
  const { view, beside } = opening;
  const main = view && (view.share > 0.5 || beside !== undefined) ? view.id : TOPOLOGY;
  if (chosen.includes(id)) {
    const rest = chosen.filter((one) => one !== id);
    return rest[0] === main ? [] : rest;
  }
  if (!isRoomy && id === TOPOLOGY && !opening.view && !opening.cards) return [];
  if (!isRoomy || (chosen.length === 0 && id === TOPOLOGY)) return [id];
  return [chosen[0] ?? (id === 'twin' ? TOPOLOGY : main), id];
}
