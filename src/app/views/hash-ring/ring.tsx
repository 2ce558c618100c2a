/** The SVG drawing of the hash ring. */
import { memo, useMemo } from 'react';
import type { RingPicture } from '../../../nodes/placement/view';
import { counted } from '../../../scenario/text/wording';
import { selectSpot } from '../../diagram/canvas/anchor';
import {
  arcPath,
  arcsOf,
  INNER_RADIUS,
  keyCoordinates,
  OUTER_RADIUS,
  coordinatesAt,
} from '../../../drawing/views/hash-ring/geometry';
import styles from './hash-ring.module.css';
import type { LookupStep } from './lookup-steps';
import { hashTitle, movedFrom, ownerOf, type NodeStyle } from '../../../drawing/views/hash-ring/model';

/** The radius around a dot within which a click selects it. */
const HIT_RADIUS = 6;

export type NodeStyles = ReadonlyMap<string, NodeStyle>;

/** The ring with each node's hash ranges, and the keys around it. */
export function Ring({
  picture,
  nodeStyles,
  chosen,
  step,
  onChoose,
}: {
  picture: RingPicture;
  nodeStyles: NodeStyles;
  /** The key whose lookup is shown; −1 for none. */
  chosen: number;
  step: LookupStep | null;
  onChoose: (key: number) => void;
}) {
  const { ids, members, title, hash, last } = picture;
  return (
    <svg className={styles.ring} viewBox="-238 -238 476 476" role="img" aria-label={describeRing(picture)}>
      <circle
        className={styles.ringTrack}
        r={(INNER_RADIUS + OUTER_RADIUS) / 2}
        strokeWidth={OUTER_RADIUS - INNER_RADIUS}
      />
      <Arcs picture={picture} nodeStyles={nodeStyles} />
      <SearchOverlay picture={picture} chosen={chosen} step={step} />
      <KeyDots
        key={last?.atUs ?? -1}
        picture={picture}
        nodeStyles={nodeStyles}
        chosen={chosen}
        onChoose={onChoose}
      />
      <text className={styles.title} y={-14}>
        {title}
      </text>
      <text className={styles.centreText} y={12}>
        {ids.length === members.length
          ? counted(ids.length, 'node')
          : `${ids.length} of ${counted(members.length, 'node')}`}
      </text>
      <text className={styles.centreText} y={36}>
        {picture.points === null
          ? hashTitle(hash)
          : `${counted(picture.points.length, 'point')}, ${hashTitle(hash)}`}
      </text>
    </svg>
  );
}

function describeRing({ title, ids, keys, shares }: RingPicture): string {
  const parts = ids.map((id, nodeIndex) => `${id} ${shares.counts[nodeIndex] ?? 0}`);
  return `${title}: ${counted(keys, 'key')} on ${counted(ids.length, 'node')}. ${parts.join(', ')}.`;
}

/** The hash ranges, as one SVG path per node. */
export const Arcs = memo(function Arcs({
  picture,
  nodeStyles,
}: {
  picture: RingPicture;
  nodeStyles: NodeStyles;
}) {
  // Each poll returns new arrays. Joined into strings they compare by value, so the paths are rebuilt only on a change.
  const points = picture.points?.join() ?? '';
  const owners = picture.pointOwners?.join() ?? '';
  const names = picture.ids.join();
  const shapes = useMemo(() => {
    if (points === '') return [];
    const arcs = arcsOf(
      Float64Array.from(points.split(','), Number),
      Int32Array.from(owners.split(','), Number),
    );
    return names.split(',').map((id, nodeIndex) => {
      const inner = nodeStyles.get(id)?.second === true ? INNER_RADIUS + 9 : INNER_RADIUS;
      const ownArcs = arcs.filter(({ owner }) => owner === nodeIndex);
      return { id, d: ownArcs.map((arc) => arcPath(arc, inner, OUTER_RADIUS)).join('') };
    });
  }, [points, owners, names, nodeStyles]);
  return shapes.map(({ id, d }) => (
    <path
      key={id}
      d={d}
      className={styles.arc}
      data-draws={id}
      style={{ fill: nodeStyles.get(id)?.colour }}
      onClick={(event) => {
        selectSpot({ kind: 'node', id }, event.currentTarget.ownerSVGElement ?? event.currentTarget, event);
      }}
    >
      <title>{id}</title>
    </path>
  ));
});

/** The part of the ring that the search still considers, the point it reads, and the position of the key. */
function SearchOverlay({
  picture,
  chosen,
  step,
}: {
  picture: RingPicture;
  chosen: number;
  step: LookupStep | null;
}) {
  const { points, positions } = picture;
  if (chosen < 0) return null;
  const position = positions[chosen] ?? 0;
  const [from, to] = [points?.[step?.low ?? 0] ?? 0, points?.[(step?.high ?? 0) - 1] ?? 0];
  const at = step && step.point >= 0 ? points?.[step.point] : undefined;
  return (
    <g className={styles.search}>
      {step && step.high - step.low > 1 && (
        <path d={arcPath({ from, to }, INNER_RADIUS - 12, INNER_RADIUS - 7)} />
      )}
      {at !== undefined && (
        <Spoke position={at} from={INNER_RADIUS - 24} to={OUTER_RADIUS + 4} kind="point" />
      )}
      <Spoke position={position} from={60} to={OUTER_RADIUS + 6} kind="key" />
    </g>
  );
}

function Spoke({ position, from, to, kind }: { position: number; from: number; to: number; kind: string }) {
  const [a, b] = [coordinatesAt(position, from), coordinatesAt(position, to)];
  return <line data-kind={kind} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />;
}

/** A dot for each key in its owner's colour. It is hollow while the key is cold: not yet read from that owner. */
function KeyDots({
  picture,
  nodeStyles,
  chosen,
  onChoose,
}: {
  picture: RingPicture;
  nodeStyles: NodeStyles;
  chosen: number;
  onChoose: (key: number) => void;
}) {
  const text = picture.positions.join();
  const coordinates = useMemo(() => keyCoordinates(Float64Array.from(text.split(','), Number)), [text]);
  return (
    <g className={styles.keys}>
      {coordinates.map(({ x, y }, key) => {
        const owner = ownerOf(picture, key);
        return (
          <Dot
            key={key}
            name={key}
            x={x}
            y={y}
            colour={nodeStyles.get(owner)?.colour ?? 'var(--ink3)'}
            square={nodeStyles.get(owner)?.second === true}
            cold={picture.cold[key] === 1}
            owner={owner}
            from={movedFrom(picture, key)}
            chosen={key === chosen}
            onChoose={onChoose}
          />
        );
      })}
    </g>
  );
}

const Dot = memo(function Dot(props: {
  /** The number of the key. */
  name: number;
  x: number;
  y: number;
  colour: string;
  square: boolean;
  /** The key has not been read from its current owner yet. */
  cold: boolean;
  owner: string;
  /** The previous owner, if the last change moved the key; otherwise empty. */
  from: string;
  chosen: boolean;
  onChoose: (key: number) => void;
}) {
  const { name, x, y, colour, square, cold, owner, from, chosen, onChoose } = props;
  const size = chosen ? 5.5 : 3.6;
  const paint = { fill: cold ? 'var(--ground)' : colour, stroke: colour };
  return (
    <g
      transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`}
      onClick={() => {
        onChoose(name);
      }}
    >
      <circle r={HIT_RADIUS} className={styles.hitArea} />
      <g className={styles.dot} data-moved={from !== '' || undefined} data-chosen={chosen || undefined}>
        {from !== '' && <circle r={size + 2.2} className={styles.halo} />}
        {square ? (
          <rect x={-size} y={-size} width={2 * size} height={2 * size} style={paint} />
        ) : (
          <circle r={size} style={paint} />
        )}
      </g>
      <title>{`key-${name}: ${from === '' ? '' : `from ${from} to `}${owner}${cold ? ', not read there yet' : ''}`}</title>
    </g>
  );
});
