/**
 * Tracks the link in the narration that is hovered or focused, so that the diagram and charts highlight its subject.
 */
import { create } from 'zustand';
import type { NarrationLink, WhyQuery } from '../../protocol/messages';
import { guideFocusOf, useGuide } from './guide';

export const useHoveredLink = create<{ at: NarrationLink | null }>(() => ({ at: null }));

/** Tells whether a narration link, or the current stop of a guide, points at a node. */
export function useIsHighlighted(id: string): boolean {
  // Outage guides, whose stops have a clock, draw no highlight ring: among expanded cards it looks like a node state.
  const isGuideFocus = useGuide(
    (state) => !state.guide?.stops[0]?.clock && guideFocusOf(state)?.nodes?.includes(id) === true,
  );
  return useHoveredLink(({ at }) => at !== null && 'node' in at && at.node === id) || isGuideFocus;
}

/** The pointer and focus handlers of a narration link. */
export function hoverHandlers(at: NarrationLink) {
  const enter = (): void => {
    useHoveredLink.setState({ at });
  };
  const leave = (): void => {
    useHoveredLink.setState({ at: null });
  };
  return { onPointerEnter: enter, onPointerLeave: leave, onFocus: enter, onBlur: leave };
}

/** The *Why?* query for the failed requests to which a narration link refers. */
export function lostRequestsQuery({
  asked: [fromUs, toUs],
}: Extract<NarrationLink, { asked: unknown }>): WhyQuery {
  return { about: 'lost', fromUs, toUs };
}
