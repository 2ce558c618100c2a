/**
 * The registry of widget renderers. Each is discovered by its folder, and loaded when a card first shows its widget.
 */
import type { Widget, SummaryView, DetailsView } from '../../protocol/messages';
import type { Size } from '../geometry';
import type { Mark } from './marks';

/** The size and context in which a widget is drawn. Its coordinates start at 0, 0. */
export interface DrawContext<I extends Widget> extends Size {
  nowUs: number;
  /** The run plays too fast for labels that last a fraction of a second. A widget leaves them out. */
  isFast?: boolean;
  /** The card's header names a fault, so no line may run through it. */
  isFaulty?: boolean;
  /** All widgets of this type in expanded cards, including this one, so that they can share columns and scales. */
  alike: readonly I[];
  /** The card's request metrics, if it represents clients. */
  signals?: SummaryView['signals'];
}

export interface WidgetRenderer<I extends Widget> {
  /** The minimum useful width, and the widget's weight in sharing out the remaining width, like `flex-grow`. */
  widthNeeds: (data: I, height: number) => { least: number; grows: number };
  /** In a small space a widget shows fewer elements. It does not shrink its text. */
  draw: (data: I, context: DrawContext<I>) => Mark[];
  /** Describes the widget for screen readers: a sentence, followed by list entries. */
  describe: (data: I, nowUs: number) => readonly string[];
  /** Fixes the side of the header in a wide card of any height, so that the widget aligns across cards. */
  headSide?: (data: I) => 'left' | 'top' | undefined;
  /** A card below this height has its name beside the widget, not above it. Default: `FLAT_CARD.height`. */
  flatBelow?: number;
  /** Draws the whole card as a phone. Used when the card is in portrait format and has no other widget. */
  asPhone?: (data: I, card: Size & { isFast?: boolean }, summary: SummaryView) => Mark[];
}

/** The data of the widget with this name. */
export type WidgetData<N extends Widget['is']> = Extract<Widget, { is: N }>;

const loaders = import.meta.glob<WidgetRenderer<Widget>>('./*/draw.ts', { import: 'drawer' });
const loaded = new Map<string, WidgetRenderer<Widget>>();

/** The renderer of a widget; undefined until it has been loaded. */
export function rendererOf({ is }: Widget): WidgetRenderer<Widget> | undefined {
  return loaded.get(is);
}

export function widgetsOf(details?: DetailsView): Widget[] {
  return Object.values(details?.cards ?? {}).flatMap((detail) => detail?.widgets ?? []);
}

export function areRenderersLoaded(details: DetailsView): boolean {
  return widgetsOf(details).every(({ is }) => loaded.has(is));
}

/** @param details `all` preloads every renderer, for a presentation that may expand any card while offline */
export function loadRenderers(details?: DetailsView | 'all'): Promise<unknown[]> {
  const neededNames = details === 'all' ? null : new Set<string>(widgetsOf(details).map(({ is }) => is));
  const loads = Object.entries(loaders).flatMap(([path, load]) => {
    const name = path.split('/')[1] ?? '';
    return (neededNames?.has(name) ?? true) ? load().then((drawer) => loaded.set(name, drawer)) : [];
  });
  return Promise.all(loads);
}
