/**
 * Background jobs that search seeds for a failure and shrink the failing case. They work in slices, so that the user
 * can cancel.
 */
import { Searcher } from '../run/search/search';
import { shrink as shrinking } from '../run/search/shrink';
import { builtIn } from '../scenario/parts';
import { inSlices } from './in-slices';
import type { Opener } from './jobs';
import { LONG_SLICE_MS } from './slices';

export const search: Opener<'search'> = (plan, { clockMs }) => {
  const searcher = new Searcher(builtIn, plan);
  return (seeds) => {
    const untilMs = clockMs() + LONG_SLICE_MS;
    return searcher.search(seeds, () => clockMs() < untilMs);
  };
};

export const shrink: Opener<'shrink'> = (plan, options) => (hit) =>
  inSlices(shrinking(new Searcher(builtIn, plan), hit), options, LONG_SLICE_MS);
