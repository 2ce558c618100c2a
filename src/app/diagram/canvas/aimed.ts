/** The target of the violet button, which the picture outlines beforehand. */
import { useEffect } from 'react';
import { create } from 'zustand';

export const useAimed = create<{ target: string | null }>(() => ({ target: null }));

/** Outlines a target for as long as the calling component is shown. */
export function useAimAt(target: string | null): void {
  useEffect(() => {
    useAimed.setState({ target });
    return () => {
      useAimed.setState({ target: null });
    };
  }, [target]);
}

/** Tells whether a target is the link between two nodes, in either direction. */
export function isLinkBetween(target: string, a: string, b: string): boolean {
  const ends = target.split(/<?->/);
  return ends.length === 2 && ends.includes(a) && ends.includes(b);
}
