/** The React Flow edge for a link. It handles pointer input and highlights; `message-layer.tsx` draws the link. */
import { BaseEdge, type Edge, type EdgeProps } from '@xyflow/react';
import { memo } from 'react';
import { classes } from '../../../ui/classes';
import { guideFocusOf, useGuide } from '../../state/guide';
import { isLinkBetween, usePreviewedTarget } from './previewed-target';
import { useBlamed } from './blamed';
import styles from './canvas.module.css';
import { curvePath, type Curve } from '../../../drawing/geometry';

export type LinkEdge = Edge<{ curves: readonly Curve[]; links: readonly number[] }, 'link'>;

/** The hit area of a link. */
export const LinkEdgeView = memo(function LinkEdgeView({ id, data, selected }: EdgeProps<LinkEdge>) {
  // The ends of the edge may be cards of groups; its id names the nodes.
  const [source = '', target = ''] = id.split(' ');
  const isPreviewed = usePreviewedTarget((preview) => isLinkBetween(preview.target ?? '', source, target));
  const isBlamed = useBlamed(({ blamed }) => data?.links.some((link) => blamed?.links.has(link)) === true);
  const isGuideFocus = useGuide((state) =>
    isLinkBetween(guideFocusOf(state)?.link?.join('->') ?? '', source, target),
  );
  if (!data) return null;
  return (
    <BaseEdge
      id={id}
      path={curvePath(data.curves)}
      interactionWidth={18}
      className={classes(
        styles.edge,
        isGuideFocus && styles.edgeGuideFocus,
        isBlamed && styles.edgeBlamed,
        isPreviewed && styles.edgePreviewed,
        selected && styles.edgeSelected,
      )}
    />
  );
});
