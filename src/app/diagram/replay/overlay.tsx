/** The overlay of a *Why?* replay: numbered captions, and the request moving along its links. */
import { useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Leg, Replay } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { pointOnTrack, type Box, type Point } from '../../../drawing/geometry';
import type { DiagramOverlayProps } from '../canvas/letter/props';
import { centreOf, nearestPointIn } from '../canvas/place-card';
import { useSize } from '../../../ui/use-size';
import { WIDE_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import { useDetails } from '../detail/feed';
import { CAPTION_PX, gapBetween, nodesNamedBy, placeCaptions } from './layout';
import { showCaptionsOnDiagram, usePlayer } from '../../state/why/player';
import styles from './replay.module.css';
import { CaptionText } from './caption-text';

/** Keeps the request's label inside the diagram. */
const LABEL_TOP_PX = 12;
const SEGMENTS = 40;
const IDENTITY_TRANSFORM = [0, 0, 1] as const;

interface LegPath extends Leg {
  points: Point[];
}

/** Dims the diagram, highlights the nodes that the captions name, and shows the request with its trail. */
export function Overlay({
  replay,
  scene,
  boxes: unscaledBoxes,
  avoid,
  transform = IDENTITY_TRANSFORM,
}: DiagramOverlayProps & { replay: Replay }) {
  const { captions, legs, result } = replay;
  const layer = useRef<HTMLDivElement>(null);
  const room = useSize(layer);
  const isWide = useMedia(WIDE_SCREEN);
  const index = usePlayer((state) => state.index);
  const mask = useId();
  const { boxes, keepClear, legPaths } = useMemo(() => {
    const [dx, dy, zoom] = transform;
    const point = ({ x, y }: Point): Point => ({ x: dx + x * zoom, y: dy + y * zoom });
    const box = (one: Box): Box => ({ ...point(one), width: one.width * zoom, height: one.height * zoom });
    const legPathOf = (leg: Leg): LegPath => {
      const track = scene.tracks[leg.link];
      const length = track ? (leg.isLost ? SEGMENTS / 2 : SEGMENTS) + 1 : 0;
      const points = Array.from({ length }, (_, i) =>
        track ? point(pointOnTrack(track, i / SEGMENTS, { x: 0, y: 0 })) : [],
      );
      return { ...leg, points: points.flat() };
    };
    return {
      boxes: new Map([...unscaledBoxes].map(([id, one]) => [id, box(one)])),
      keepClear: (avoid ?? []).map(box),
      legPaths: legs.map(legPathOf),
    };
  }, [unscaledBoxes, avoid, scene, legs, transform]);
  const [heights, setHeights] = useState<number[]>([]);
  useLayoutEffect(() => {
    setHeights([...(layer.current?.querySelectorAll('p') ?? [])].map(({ offsetHeight }) => offsetHeight));
  }, [captions]);
  const captionBoxes = useMemo(() => {
    if (!room || !isWide || result) return null;
    const wires = new Map(legPaths.map(({ link, points }) => [link, points.filter((_, i) => i % 5 === 0)]));
    return placeCaptions(captions, heights, { room, boxes, keepClear, trail: [...wires.values()].flat() });
  }, [captions, result, heights, room, isWide, boxes, keepClear, legPaths]);
  const isOnDiagram = captionBoxes !== null;
  useEffect(() => {
    showCaptionsOnDiagram(isOnDiagram);
    return () => {
      showCaptionsOnDiagram(false);
    };
  }, [isOnDiagram]);
  const shownCaptions = captions.slice(0, index + 1);
  const named = [...new Set(shownCaptions.flatMap(nodesNamedBy))].flatMap((id) => boxes.get(id) ?? []);
  // Expanded cards draw a followed request as labelled arrows, which must stay readable.
  const arrows = useDetails(({ details }) => result && details?.arrows) ?? [];
  const gaps = arrows.flatMap(({ from, to }) => gapBetween(boxes.get(from), boxes.get(to)) ?? []);
  const lit = [...named, ...gaps];
  return (
    <div ref={layer} className={classes(styles.layer, result && styles.live)} aria-hidden="true" data-replay>
      <svg>
        <mask id={mask}>
          <rect width="100%" height="100%" fill="white" />
          {lit.map(({ x, y, width, height }, i) => (
            <rect key={i} x={x - 2} y={y - 2} width={width + 4} height={height + 4} rx={12} fill="black" />
          ))}
        </mask>
        <rect className={styles.dimmer} width="100%" height="100%" mask={`url(#${mask})`} />
        {shownCaptions.map(({ node }, i) => {
          const [captionBox, anchor] = [captionBoxes?.[i], boxes.get(node)];
          const from = captionBox && anchor && nearestPointIn(anchor, centreOf(captionBox));
          return (
            from && (
              <path
                key={i}
                className={styles.leaderLine}
                d={pathOf([from, nearestPointIn(captionBox, from)])}
              />
            )
          );
        })}
      </svg>
      {replay.request && (
        <Request replay={replay} legPaths={legPaths} boxes={boxes} hasTrail={gaps.length === 0} />
      )}
      {!result &&
        captions.map(({ says }, i) => (
          <p
            key={i}
            className={classes(styles.caption, styles.placed)}
            aria-current={i === index ? 'step' : undefined}
            style={{
              width: CAPTION_PX,
              left: captionBoxes?.[i]?.x,
              top: captionBoxes?.[i]?.y,
              visibility: captionBoxes && i <= index ? undefined : 'hidden',
            }}
          >
            <CaptionText says={says} index={i} />
          </p>
        ))}
    </div>
  );
}

/** The request at the replay's current time: on a link, or on the top edge of the node that holds it. */
function Request({
  replay,
  legPaths,
  boxes,
  hasTrail,
}: {
  hasTrail: boolean;
  replay: Replay;
  legPaths: LegPath[];
  boxes: ReadonlyMap<string, Box>;
}) {
  const { atUs, index } = usePlayer();
  const { captions, request, result } = replay;
  const startedLegs = legPaths.filter(({ fromUs, toUs }) => fromUs < atUs || (toUs <= atUs && index > 0));
  const travelled = ({ points, fromUs, toUs }: LegPath): Point[] =>
    atUs >= toUs ? points : points.slice(0, Math.ceil((points.length * (atUs - fromUs)) / (toUs - fromUs)));
  // Of parallel messages, the label goes with the one that the next caption is about.
  const nextNode = captions[index + 1]?.node;
  const currentLeg =
    startedLegs.findLast(({ to, toUs }) => toUs > atUs && to === nextNode) ?? startedLegs.at(-1);
  const isAtNode = result
    ? atUs === captions[index]?.atUs && captions[index].label !== 'lost'
    : index === captions.length - 1 && request?.fate !== 'open';
  const isOnWire = currentLeg !== undefined && !isAtNode && (atUs < currentLeg.toUs || currentLeg.isLost);
  const card = boxes.get((isAtNode ? captions[index]?.node : currentLeg?.to) ?? captions[0]?.node ?? '');
  const at = isOnWire
    ? travelled(currentLeg).at(-1)
    : card && { x: card.x + card.width / 2, y: Math.max(LABEL_TOP_PX, card.y - 3) };
  // The card of the clients can be too small for the label.
  const isAtClient = result && !isOnWire && card === boxes.get(captions[0]?.node ?? '');
  const lossPoints = startedLegs.flatMap(({ isLost, toUs, points }) =>
    isLost && toUs <= atUs ? points.slice(-1) : [],
  );
  // A link that is travelled again keeps the trail of the first time.
  const trail = new Map(startedLegs.toReversed().map((one) => [one.link, travelled(one)]));
  return (
    <>
      <svg>
        {hasTrail && <path className={styles.trail} d={[...trail.values()].map(pathOf).join('')} />}
        <path
          className={styles.lost}
          d={lossPoints.map((point) => `${pathOf([point])}m-7,-7l14,14m0,-14l-14,14`).join('')}
        />
      </svg>
      {at && !isAtClient && (
        <span
          className={classes(styles.request, isOnWire && styles.onWire)}
          style={{ left: at.x, top: at.y }}
        >
          {result?.isOwn ? 'your request' : `request #${request?.number}`}
        </span>
      )}
    </>
  );
}

function pathOf(points: readonly Point[]): string {
  return points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x.toFixed(1)},${y.toFixed(1)}`).join('');
}
