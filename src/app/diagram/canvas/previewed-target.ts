/**
 * The node, link or partition that a suggested action, such as that of a lesson step, would affect. The diagram
 * outlines it before the user clicks.
 */
import { useEffect } from 'react';
import { create } from 'zustand';
import { useFaultTool } from '../../state/actions/fault-tool';

export const usePreviewedTarget = create<{ target: string | null }>(() => ({ target: null }));

/** Outlines a target for as long as the calling component is shown. */
export function usePreviewTarget(target: string | null): void {
  // Under an armed tool, the outline would look like the user's own choice.
  const isArmed = useFaultTool(({ armed }) => armed !== null);
  useEffect(() => {
    usePreviewedTarget.setState({ target: isArmed ? null : target });
    return () => {
      usePreviewedTarget.setState({ target: null });
    };
  }, [target, isArmed]);
}

/** Whether an input's target, such as `a->b` or `a<->b`, is the link between two nodes, in either direction. */
export function isLinkBetween(target: string, a: string, b: string): boolean {
  const ends = target.split(/<?->/);
  return ends.length === 2 && ends.includes(a) && ends.includes(b);
}
