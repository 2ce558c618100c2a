/** Time slices: how long the worker computes before it yields to messages from the page. */

/** Computing time between two reads of the waiting messages. A command never waits longer. */
export const SLICE_MS = 8;
/** The slice of background jobs, whose workers have no interactive requests to serve. */
export const LONG_SLICE_MS = 100;
/** While a run fast-forwards, a frame is sent at this interval, in real milliseconds, to show progress. */
export const SHOWN_EVERY_MS = 250;
