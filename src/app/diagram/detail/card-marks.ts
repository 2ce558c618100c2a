import type { Mark } from '../../../drawing/widgets/marks';

/** What each expanded card shows, by its drawing. During playback the marks are on a canvas, and not in the DOM. */
export const cardMarks = new WeakMap<Element, readonly Mark[]>();
