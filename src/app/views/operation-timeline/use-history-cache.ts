/** A hook that accumulates the operation history across the worker's responses. */
import { useState } from 'react';
import type { HistoryView } from '../../../protocol/messages';
import { useLab } from '../../state/run/store';
import { EMPTY_CACHE, mergeHistory, type HistoryCache } from './history-cache';

/** The operations seen so far. They are kept when the user goes back in time. */
export function useHistoryCache(response: HistoryView | null): HistoryCache {
  const log = useLab((state) => state.log);
  const [cache, setCache] = useState(EMPTY_CACHE);
  if (response === null || cache.response === response) return cache;
  const next = mergeHistory(cache, response, log);
  setCache(next);
  return next;
}
