/** The compact form of the hash ring view, shown when a lab opens. */
import type { RingPicture } from '../../../nodes/placement/view';
import { Button } from '../../../ui/button';
import { formatNumber } from '../../../drawing/text/format';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { Drawing } from '../../diagram/detail/drawing';
import { useUnreachableNodes } from '../cluster/use-unreachable-nodes';
import { Aside } from '../frame';
import { showBeside } from '../../state/open-views';
import { useLab } from '../../state/run/store';
import { FORMULA_SIZE, formulaMarks } from '../../../drawing/views/hash-ring/formula';
import {
  arcsOf,
  INNER_RADIUS,
  OUTER_RADIUS,
  keyCoordinates,
  coordinatesAt,
} from '../../../drawing/views/hash-ring/geometry';
import styles from './overview.module.css';
import {
  movedFrom,
  newNodes,
  ownerOf,
  describeFormula,
  describeScheme,
  pickHighlight,
  type Highlight,
} from '../../../drawing/views/hash-ring/model';
import { Arcs, type NodeStyles } from './ring';

interface Props {
  picture: RingPicture;
  nodeStyles: NodeStyles;
}

/** Draws the ring with the nodes of interest highlighted. For a scheme without a ring, it shows the formula instead. */
export function Overview({ picture, nodeStyles, router }: Props & { router: string }) {
  const summaries = useLab((state) => state.summaries);
  // The picture can name a node that has just joined before its summary does.
  const unreachable = useUnreachableNodes(router).filter((id) => summaries[id]?.life !== 'absent');
  const highlight = pickHighlight(picture, unreachable);
  const showsFormula = !picture.points && highlight.tone !== 'bad';
  const formula = formulaMarks(picture);
  return (
    <Aside label="Hash ring" title={describeScheme(picture)}>
      <div className={styles.ring} style={{ color: `var(--${showsFormula ? 'ink' : highlight.tone})` }}>
        {picture.points && (
          <svg viewBox="-234 -234 468 468" aria-hidden="true">
            <Arcs
              picture={picture}
              nodeStyles={highlightedStyles(nodeStyles, highlight, newNodes(picture))}
            />
            <Points points={picture.points} />
            <OwnerLabels picture={picture} />
            <KeyDots picture={picture} highlight={highlight} />
          </svg>
        )}
        {formula.length > 0 && (
          <svg
            className={styles.formula}
            viewBox={`0 0 ${FORMULA_SIZE.width} ${FORMULA_SIZE.height}`}
            aria-hidden="true"
          >
            <Drawing marks={formula} />
          </svg>
        )}
        {showsFormula ? (
          <p>{describeFormula(picture)}</p>
        ) : (
          <p>
            <b>{formatNumber(highlight.count)}</b> {highlight.lines.join('\n')}
          </p>
        )}
      </div>
      <p className={styles.foot}>
        {picture.points && <span>Dots: keys. Grey arcs: {highlight.nodes.length > 0 && 'other '}nodes.</span>}
        <Button
          look="ghost"
          onClick={() => {
            showBeside('hash-ring');
          }}
        >
          Look up a key
        </Button>
      </p>
    </Aside>
  );
}

/** Colours the highlighted nodes by the highlight's tone, a new one like its moved keys, and all others in shades of grey. */
function highlightedStyles(
  nodeStyles: NodeStyles,
  { nodes, tone }: Highlight,
  added: readonly string[],
): NodeStyles {
  const colourOf = (id: string, index: number): string =>
    nodes.includes(id)
      ? `var(--${tone})`
      : tone === 'warn' && added.includes(id)
        ? 'var(--bad)'
        : `color-mix(in srgb, var(--ink2) ${22 + ((index * 3) % 7) * 7}%, var(--ground))`;
  return new Map([...nodeStyles].map(([id, look], index) => [id, { ...look, colour: colourOf(id, index) }]));
}

/** More points than this would hide the arcs. */
const MAX_POINTS = 240;

/** A tick for each point of a node. The fewer there are, the thicker they are. */
function Points({ points }: { points: Float64Array }) {
  if (points.length > MAX_POINTS) return null;
  const ticks = Array.from(points, (position) => {
    const [from, to] = [coordinatesAt(position, INNER_RADIUS - 8), coordinatesAt(position, OUTER_RADIUS + 2)];
    return `M${from.x} ${from.y}L${to.x} ${to.y}`;
  });
  return (
    <path
      d={ticks.join('')}
      stroke="var(--ink)"
      strokeWidth={Math.min(6, 120 / points.length)}
      pointerEvents="none"
    />
  );
}

/** The smallest hash range with enough space for its owner's name. */
const MIN_LABELLED_RANGE = 2 ** 32 / 16;

function OwnerLabels({ picture }: { picture: RingPicture }) {
  const { points, pointOwners, ids } = picture;
  // With one point each, a new node is named however short its arc is.
  const named = points?.length === ids.length ? newNodes(picture).at(0) : undefined;
  const arcs = points && pointOwners ? arcsOf(points, pointOwners) : [];
  return arcs
    .filter(({ from, to, owner }) => to - from >= MIN_LABELLED_RANGE || ids[owner] === named)
    .map(({ from, to, owner }) => {
      const { x, y } = coordinatesAt((from + to) / 2, INNER_RADIUS - 19);
      // Names in the lower half are turned over, so that none is upside down.
      const rotation = (180 * (from + to)) / 2 ** 32 + (y > 0 ? 180 : 0);
      return (
        <text
          key={from}
          className={styles.owner}
          {...nodeButtonProps(ids[owner] ?? '')}
          transform={`translate(${x} ${y}) rotate(${rotation})`}
        >
          {ids[owner]}
        </text>
      );
    });
}

function KeyDots({ picture, highlight }: { picture: RingPicture; highlight: Highlight }) {
  return keyCoordinates(picture.positions).map(({ x, y }, key) => {
    const ownerTone =
      highlight.tone === 'bad' && highlight.nodes.includes(ownerOf(picture, key)) ? highlight.tone : 'acc';
    const fill = `var(--${movedFrom(picture, key) === '' ? ownerTone : 'bad'})`;
    return <circle key={key} cx={x} cy={y} r="4.2" style={{ fill }} />;
  });
}
