import { create } from 'zustand';

/** The links in whose place the arrows of the followed case are drawn, and whether one of these shows a loss. */
export const useReplaced = create<{ links: ReadonlyMap<number, boolean> }>(() => ({ links: new Map() }));
