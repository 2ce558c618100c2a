/**
 * Background jobs that search seeds for a failure and shrink the failing case. They work in slices, so that the user
 * can cancel.
 */
import { Searcher } from '../run/search/search';
import { shrink as shrinkHit } from '../run/search/shrink';
import { builtIn } from '../scenario/model/parts';
import { runInSlices } from './in-slices';
import type { JobFactory } from './jobs';
import { LONG_SLICE_MS } from './slices';

export const search: JobFactory<'search'> = (plan, { clockMs }) => {
  const searcher = new Searcher(builtIn, plan);
  return (seeds) => {
    const untilMs = clockMs() + LONG_SLICE_MS;
    return searcher.search(seeds, () => clockMs() < untilMs);
  };
};

export const shrink: JobFactory<'shrink'> = (plan, options) => (hit) =>
  runInSlices(shrinkHit(new Searcher(builtIn, plan), hit), options, LONG_SLICE_MS);
