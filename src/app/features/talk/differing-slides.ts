import type { RunSlide } from '../../../scenario/formats/talks/talk';

/** The slides whose run is not the one that was saved. The number of their followed request may be another one's. */
export const differingSlides = new WeakSet<RunSlide>();
