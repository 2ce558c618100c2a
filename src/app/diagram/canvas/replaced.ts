import { create } from 'zustand';

/** The links in whose place the arrows of the followed case are drawn. */
export const useReplaced = create<{ links: ReadonlySet<number> }>(() => ({ links: new Set() }));
