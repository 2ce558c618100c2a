/** Lets any part of the page ask the canvas to reset its pan and zoom. */
import { create } from 'zustand';

/** The number of requests so far. */
export const useFitRequests = create<{ count: number }>(() => ({ count: 0 }));

export function requestFit(): void {
  useFitRequests.setState(({ count }) => ({ count: count + 1 }));
}
