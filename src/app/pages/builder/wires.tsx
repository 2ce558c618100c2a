/** Draws the links on the builder's canvas, their buttons, and the preview during a drag. */
import { keyOf, type DrawnLink } from '../../../builder/links';
import type { Point } from '../../../drawing/geometry';
import styles from './canvas.module.css';
import { resetInteraction, useBuilder, useInteraction } from './context';
import { usePointer } from './dragging';
import { kinds } from '../../state/kinds';
import { pointOf, spotAt, type Layout } from './layout';
import { labelsOf, linesOf } from './link-labels';
import { formatPath } from './link-paths';

/** The curve of a link that is being drawn. */
function pendingPath(from: Point, to: Point, isTurned: boolean): string {
  const pull = Math.max(Math.abs(isTurned ? to.y - from.y : to.x - from.x) / 2, 26);
  const [x, y] = isTurned ? [0, pull] : [pull, 0];
  return formatPath([[from], [{ x: from.x + x, y: from.y + y }, { x: to.x - x, y: to.y - y }, to]]);
}

const selectLink = (link: DrawnLink) => (): void => {
  resetInteraction({ link });
};

interface Props {
  layout: Layout;
  selected: DrawnLink | undefined;
}

export function Wires({ layout, selected }: Props) {
  return (
    <svg className={styles.wires} aria-hidden="true">
      {layout.links.map(({ link, path }) => (
        <g
          key={keyOf(link)}
          data-type={link.type}
          data-chosen={link === selected || undefined}
          onClick={selectLink(link)}
        >
          <path d={path} />
          <path d={path} />
        </g>
      ))}
    </svg>
  );
}

/** A button on each link, which opens its bar. */
export function Handles({ layout, selected }: Props) {
  const { scenario } = useBuilder();
  return layout.links.map(({ link, middle }) => {
    const labels = labelsOf(kinds, scenario, link);
    return (
      <button
        key={keyOf(link)}
        type="button"
        className={styles.handle}
        style={{ left: middle.x, top: middle.y }}
        title={labels.join(', ') || 'Settings of this link'}
        aria-label={[`Link from ${link.from} to ${link.to}`, ...labels].join(', ')}
        aria-expanded={link === selected}
        onClick={selectLink(link)}
      >
        <span>{linesOf(labels).join('\n')}</span>
      </button>
    );
  });
}

/** What follows the pointer: the link that is being drawn, or the place where a card would go. */
export function Preview({ layout }: { layout: Layout }) {
  const { point, dragged } = usePointer();
  const linking = useInteraction((interaction) => interaction.linking);
  const dropIndicator = point && dragged && spotAt(layout, point).mark;
  if (dropIndicator)
    return (
      <div
        className={styles.dropIndicator}
        style={{
          translate: `${dropIndicator.x}px ${dropIndicator.y}px`,
          width: dropIndicator.width,
          height: dropIndicator.height,
        }}
      />
    );
  const card = layout.cards.find((one) => one.card.name === linking?.card);
  if (!card || !point) return null;
  const port = card.ports.find(({ id }) => id === linking?.port);
  const [from, to] = port ? [pointOf(card, port), point] : [point, pointOf(card, card.inlet)];
  return (
    <svg className={styles.pendingLink} aria-hidden="true">
      <path d={pendingPath(from, to, layout.isTurned)} />
    </svg>
  );
}
