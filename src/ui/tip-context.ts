import { createContext, type ReactNode } from 'react';

export interface TipProps {
  text: string;
  shortcut?: string;
  /** The tip may lie over other things, so clicks go through it. */
  isPassive?: boolean;
  children: ReactNode;
}

/** How tips are drawn. The code that places them is large, so only pages with a `TipProvider` load it. */
export const TipContext = createContext<((tip: TipProps) => ReactNode) | null>(null);
