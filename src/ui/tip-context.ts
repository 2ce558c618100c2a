import { createContext, type ReactNode } from 'react';

export interface TipProps {
  text: string;
  shortcut?: string;
  /** The tip may lie over other things, so clicks go through it. */
  isPassive?: boolean;
  children: ReactNode;
}

/** How tooltips are drawn. Only pages with a `TipProvider` load that code. */
export const TipContext = createContext<((tip: TipProps) => ReactNode) | null>(null);
