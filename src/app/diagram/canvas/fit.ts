/** Requests to the canvas to show the whole topology. Any part of the page can make them. */
import { create } from 'zustand';

/** The number of requests so far. */
export const useFitRequests = create<{ count: number }>(() => ({ count: 0 }));

export function requestFit(): void {
  useFitRequests.setState(({ count }) => ({ count: count + 1 }));
}
