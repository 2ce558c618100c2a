/** How long the worker computes before it turns to the page. */

/** Computing time between two reads of the waiting messages. A command never waits longer. */
export const SLICE_MS = 8;
/** The same in a worker where no request waits for a job. */
export const LONG_SLICE_MS = 100;
/** Interval of frames of a run without pacing, in real milliseconds. They show the user that the run continues. */
export const SHOWN_EVERY_MS = 250;
