/** Shows the next message to be delivered as a card on its link, while the user steps through events. */
import { useMemo, useRef } from 'react';
import type { MessageLabel } from '../../../../protocol/messages';
import { useSize } from '../../../../ui/use-size';
import { pointOnTrack, type Box, type Point } from '../../../../drawing/geometry';
import { selectMessage } from './select-message';
import styles from './letter.module.css';
import { centreOf, placeCard } from '../place-card';
import type { DiagramOverlayProps } from './props';
import { MessageFields } from './message-fields';

const SAMPLE_FRACTIONS = Array.from({ length: 41 }, (_, i) => i / 40);
const IDENTITY_TRANSFORM = [0, 0, 1] as const;
const NO_BOXES: readonly Box[] = [];

/** The card and its highlighted link. Pan and zoom move the card but do not scale it. */
export function OnWire({ letter: message, ...overlay }: DiagramOverlayProps & { letter: MessageLabel }) {
  const { scene, boxes, avoid = NO_BOXES, transform = IDENTITY_TRANSFORM } = overlay;
  const layer = useRef<HTMLDivElement>(null);
  const card = useRef<HTMLDivElement>(null);
  const [layerSize, size] = [useSize(layer), useSize(card)];
  const { from, to, link } = message;
  const { wire, placed } = useMemo(() => {
    const [dx, dy, zoom] = transform;
    const toScreen = ({ x, y }: Point): Point => ({ x: dx + x * zoom, y: dy + y * zoom });
    const boxToScreen = (one: Box): Box => ({
      ...toScreen(one),
      width: one.width * zoom,
      height: one.height * zoom,
    });
    const ends = [to, from].flatMap((id) => boxes.get(id) ?? []).map(boxToScreen);
    const track = scene.tracks[link];
    const points = track
      ? SAMPLE_FRACTIONS.map((share) => toScreen(pointOnTrack(track, share, { x: 0, y: 0 })))
      : [];
    if (!layerSize || !size || ends.length === 0) return { wire: points, placed: null };
    const others = [...new Set(boxes.values()), ...avoid].map(boxToScreen);
    const at = track ? points : ends.slice(0, 1).map(centreOf);
    const placement = placeCard(size, { room: layerSize, wire: at, ends, others });
    return { wire: points, placed: track ? placement : { ...placement, tie: null } };
  }, [scene, boxes, avoid, transform, from, to, link, layerSize, size]);
  return (
    <div ref={layer} className={styles.layer}>
      <svg aria-hidden="true">
        {placed?.tie && <path className={styles.leaderLine} d={pathOf(placed.tie)} />}
        <path className={styles.wire} d={`${pathOf(wire)} ${pathOf(arrowhead(wire))}`} />
      </svg>
      <div
        ref={card}
        className={styles.anchor}
        style={placed ? { left: placed.x, top: placed.y } : { visibility: 'hidden' }}
      >
        <span className={styles.tag} aria-hidden="true">
          Next
        </span>
        <button
          type="button"
          className={styles.messageCard}
          data-letter
          onClick={(event) => {
            event.stopPropagation();
            void selectMessage(message);
          }}
        >
          <span className="visually-hidden">Next message: </span>
          <MessageFields letter={message} />
        </button>
      </div>
    </div>
  );
}

function pathOf(points: readonly Point[]): string {
  return points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x.toFixed(1)},${y.toFixed(1)}`).join('');
}

function arrowhead(wire: readonly Point[]): Point[] {
  const [before, tip] = [wire.at(-2), wire.at(-1)];
  if (!before || !tip) return [];
  const heading = Math.atan2(tip.y - before.y, tip.x - before.x);
  const barb = (turn: number): Point => ({
    x: tip.x - 11 * Math.cos(heading + turn),
    y: tip.y - 11 * Math.sin(heading + turn),
  });
  return [barb(0.55), tip, barb(-0.55)];
}
