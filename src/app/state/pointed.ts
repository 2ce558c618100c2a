/** The words of the line at which the pointer or the focus is: what they name is lit in the picture and the chart. */
import { create } from 'zustand';
import type { NarrationLink, WhyAsk } from '../../protocol/messages';
import { lookOf, useGuide } from './guide';

export const usePointed = create<{ at: NarrationLink | null }>(() => ({ at: null }));

/** Tells whether words of the line, or the stop of a guide, point at a node. */
export function useIsPointed(id: string): boolean {
  // The stops of an outage, which have a clock, draw no ring: among opened cards it looks like a state.
  const isShown = useGuide(
    (state) => !state.guide?.stops[0]?.clock && lookOf(state)?.nodes?.includes(id) === true,
  );
  return usePointed(({ at }) => at !== null && 'node' in at && at.node === id) || isShown;
}

/** Handlers for words that are linked to something. */
export function pointing(at: NarrationLink) {
  const enter = (): void => {
    usePointed.setState({ at });
  };
  const leave = (): void => {
    usePointed.setState({ at: null });
  };
  return { onPointerEnter: enter, onPointerLeave: leave, onFocus: enter, onBlur: leave };
}

/** The question about the lost requests that words are linked to. */
export function lossesIn({ asked: [fromUs, toUs] }: Extract<NarrationLink, { asked: unknown }>): WhyAsk {
  return { about: 'lost', fromUs, toUs };
}
