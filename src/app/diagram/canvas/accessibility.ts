/** Adapts what React Flow tells a screen reader, which is meant for a graph editor. */
import type { AriaLabelConfig } from '@xyflow/react';

const OPENS_ACTIONS = 'Enter opens its actions.';

export const ARIA_LABELS: Partial<AriaLabelConfig> = {
  'node.a11yDescription.default': OPENS_ACTIONS,
  'node.a11yDescription.keyboardDisabled': OPENS_ACTIONS,
  'edge.a11yDescription.default': OPENS_ACTIONS,
};

/** The kind and the id of a node, or only the id if that says the same. */
export function spokenName(kind: string, id: string): string {
  return kind.toLowerCase() === id.toLowerCase() ? id : `${kind} ${id}`;
}

/**
 * Makes two changes for which React Flow has no props. Its role `application` would turn off a screen reader's
 * reading keys, and its links would come before the nodes in the tab order.
 */
export function makeReadable(flow: HTMLDivElement | null): void {
  flow?.setAttribute('role', 'group');
  const links = flow?.querySelector('.react-flow__edges');
  if (links) flow?.querySelector('.react-flow__nodes')?.after(links);
}
