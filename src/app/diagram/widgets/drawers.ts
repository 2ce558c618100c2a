/**
 * The registry of widget renderers. Each is discovered by its folder, and loaded when a card first shows its widget.
 */
import type { Widget, SummaryView, DetailsView } from '../../../protocol/messages';
import type { Size } from '../../../ui/use-size';
import type { Mark } from './marks';

/** Where and when a widget is drawn. Its marks begin at 0, 0. */
export interface Place<I extends Widget> extends Size {
  nowUs: number;
  /** The widgets of this kind in all opened cards, itself included, for columns and scales that they share. */
  alike: readonly I[];
  /** Those of the card, if it stands for clients. */
  signals?: SummaryView['signals'];
}

export interface Drawer<I extends Widget> {
  /** The least width at which it says something, and its share of the width that is left; with 0 it never grows. */
  wants: (data: I, height: number) => { least: number; grows: number };
  /** In a small place it shows fewer things, and never smaller words. */
  draw: (data: I, place: Place<I>) => Mark[];
  /** For screen readers: a sentence, and then the entries of a list. */
  say: (data: I, nowUs: number) => readonly string[];
  /** Where it lines up with those of other cards: the side of the head in a wide card of any height. */
  headSide?: (data: I) => 'left' | 'top' | undefined;
  /** Draws the whole of an upright card in which it is alone, as a phone. */
  asPhone?: (data: I, size: Size, summary: SummaryView) => Mark[];
}

/** The data of the widget with this name. */
export type Named<N extends Widget['is']> = Extract<Widget, { is: N }>;

const found = import.meta.glob<Drawer<Widget>>('./*/draw.ts', { import: 'drawer' });
const loaded = new Map<string, Drawer<Widget>>();

/** Undefined until it has been loaded. */
export function drawerOf({ is }: Widget): Drawer<Widget> | undefined {
  return loaded.get(is);
}

export function widgetsOf(details?: DetailsView): Widget[] {
  return Object.values(details?.cards ?? {}).flatMap((detail) => detail?.widgets ?? []);
}

export function hasDrawers(details: DetailsView): boolean {
  return widgetsOf(details).every(({ is }) => loaded.has(is));
}

/** @param details `all` for a talk, which may open any card without a network */
export function loadDrawers(details?: DetailsView | 'all'): Promise<unknown[]> {
  const wanted = details === 'all' ? null : new Set<string>(widgetsOf(details).map(({ is }) => is));
  const loads = Object.entries(found).flatMap(([path, load]) => {
    const name = path.split('/')[1] ?? '';
    return (wanted?.has(name) ?? true) ? load().then((drawer) => loaded.set(name, drawer)) : [];
  });
  return Promise.all(loads);
}
