/** The height that an embedded lab asks of the page that contains its iframe. */
import { create } from 'zustand';

/** A diagram that stretches to fill its space shows everything from this height on. */
export const FULL_DIAGRAM_HEIGHT = 400;
/** Charts are hidden where they would leave the diagram less than this. */
export const MIN_DIAGRAM_HEIGHT = 330;

/** The size is 0 until the diagram has been laid out. */
export const useEmbedSize = create<{ width: number; height: number }>(() => ({ width: 0, height: 0 }));

/** The height is rounded up to this step, so that the host page's text does not shift with every small change. */
const HEIGHT_STEP = 20;

/** At a given width the height only grows, so that it does not change with each narration. */
export function requestEmbedHeight(width: number, exactHeight: number): void {
  const height = Math.ceil(exactHeight / HEIGHT_STEP) * HEIGHT_STEP;
  const current = useEmbedSize.getState();
  if (width !== current.width || height > current.height) useEmbedSize.setState({ width, height });
}
