/** Decorations behind the cards of the diagram. */
import { ViewportPortal } from '@xyflow/react';
import { Minimize2 } from 'lucide-react';
import { classes } from '../../../ui/classes';
import type { Diagram } from '../../../drawing/layout/types';
import { select, useLab } from '../../state/run/store';
import styles from './canvas.module.css';
import type { Box } from '../../../drawing/geometry';

const styleOfBox = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

/** The zones of a group, on the edge of its frame. */
function Zones({ members }: { members: readonly string[] }) {
  const nodes = useLab(({ spec }) => spec?.scenario.nodes);
  const zones = [
    ...new Set(nodes?.flatMap(({ id, zone }) => (zone !== undefined && members.includes(id) ? zone : []))),
  ];
  return (
    zones.length > 0 && (
      <span className={styles.zones}>
        {zones.length > 1 ? 'zones' : 'zone'} {zones.join(', ')}
      </span>
    )
  );
}

/** The frames around groups of cards, and the headings of systems that are compared side by side. */
export function Backdrop({ diagram: { frames, headings = [] } }: { diagram: Diagram }) {
  return (
    <ViewportPortal>
      {frames
        .filter(({ shape }) => shape !== 'ring')
        .map((frame) => (
          <div key={frame.group} className={styles.frame} style={styleOfBox(frame)}>
            <Zones members={frame.nodes} />
            {frame.shape === 'open' && (
              <button
                type="button"
                className={classes(styles.collapseButton, 'nopan')}
                aria-label={`Collapse ${frame.group} ×${frame.nodes.length}`}
                title="Collapse the group"
                onClick={() => {
                  select(null);
                }}
              >
                <strong>{frame.group}</strong> ×{frame.nodes.length}
                <Minimize2 size={14} aria-hidden="true" />
              </button>
            )}
          </div>
        ))}
      {headings.map((heading) => (
        <p key={heading.title} className={styles.heading} style={styleOfBox(heading)}>
          <strong>{heading.title}</strong> <span>{heading.says}</span>
        </p>
      ))}
    </ViewportPortal>
  );
}
