/** Draws the links on the builder's canvas, their buttons, and the preview during a drag. */
import { callFacts } from '../../../builder/link-settings';
import { keyOf, type DrawnLink } from '../../../builder/links';
import { routeWords } from '../../../builder/routes';
import type { Scenario } from '../../../scenario/types';
import { formatPercent } from '../../../ui/format';
import styles from './canvas.module.css';
import { resetInteraction, useBuilder, useInteraction } from './context';
import { usePointer } from './dragging';
import { kinds } from '../../state/kinds';
import { pathThrough, pointOf, spotAt, type Layout } from './layout';

/** Short labels for the link's non-default settings, the most important first. */
function labelsOf(scenario: Scenario, link: DrawnLink): string[] {
  const facts = callFacts(kinds, scenario, link);
  const { share, timeoutMs, attempts, connections, optional, sideBySide } = facts?.settings ?? {};
  return [
    routeWords(scenario, link)?.replace(/( of|,) /g, '$1\n'),
    facts?.carries !== 'all' && facts?.carries,
    share !== undefined && formatPercent(share),
    timeoutMs && `timeout ${timeoutMs} ms`,
    attempts && `${attempts} ×`,
    optional && 'optional',
    sideBySide && 'parallel',
    connections && `max ${connections}`,
  ].filter((word) => typeof word === 'string');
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
    const labels = labelsOf(scenario, link);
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
        {/* Two lines fit between two cards. */}
        <span>{labels.at(0)?.replace('timeout ', 'timeout\n')}</span>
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
  return (
    <svg className={styles.pendingLink} aria-hidden="true">
      <path
        d={pathThrough(
          port ? [pointOf(card, port), point] : [point, pointOf(card, card.inlet)],
          layout.isTurned,
        )}
      />
    </svg>
  );
}
