/** The lanes of the operation timeline, with their ruler, playhead and keyboard navigation. */
import { useEffect, useRef, useState, type KeyboardEvent, type MouseEvent } from 'react';
import type { OperationView } from '../../../protocol/messages';
import { useSize } from '../../../ui/use-size';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { useStyledNodeButton } from '../../diagram/canvas/node-button';
import { useLab } from '../../state/run/store';
import { tickText, ticksIn, type TimeWindow } from '../role-timeline/window';
import { Bar } from './bar';
import styles from './operation-timeline.module.css';
import { fractionOfWindow } from './window-fraction';
import { adjacentOperation, isArrowKey, describeOperation } from './describe';

/** The width of a lane's name and the height of a lane, the same as in the style sheet. */
const NAME_W = 64;
const LANE_H = 30;
const TICK_EVERY_PX = 90;

export interface LaneHead {
  /** The id of the client session. */
  id: string;
  node: string;
}

/**
 * A lane for each session. Each bar runs from an operation's invocation to its response, with a mark at its
 * linearization point.
 */
export function Lanes({
  lanes,
  operations,
  window,
  chosen,
  onChoose,
  showsOrder,
  hasViolation,
  says = describeOperation,
}: {
  lanes: readonly LaneHead[];
  operations: readonly OperationView[];
  window: TimeWindow;
  /** The selected operation. */
  chosen: OperationView | null;
  onChoose: (one: OperationView, shouldSeek: boolean) => void;
  /** Only one key is shown, and a line shows the order of its operations. */
  showsOrder: boolean;
  /** A violation is shown. */
  hasViolation: boolean;
  /** Describes an operation in one sentence, for screen readers. */
  says?: (one: OperationView) => string;
}) {
  const box = useRef<HTMLDivElement>(null);
  const width = Math.max(1, (useSize(box)?.width ?? 1) - NAME_W);
  const nowUs = useLab((state) => state.position.us);
  const headUs = useLab((state) => state.headUs);
  const [hoverUs, setHoverUs] = useState<number | null>(null);
  const ids = lanes.map(({ id }) => id);
  const focusTarget = chosen ?? operations.at(-1) ?? null;
  const timeAt = (event: MouseEvent): number => {
    const { left } = event.currentTarget.getBoundingClientRect();
    return window.fromUs + ((event.clientX - left - NAME_W) * (window.toUs - window.fromUs)) / width;
  };
  const onKey = (event: KeyboardEvent): void => {
    if (!isArrowKey(event.key) || focusTarget === null) return;
    event.preventDefault();
    event.stopPropagation();
    const next = adjacentOperation(operations, ids, focusTarget, event.key);
    if (next === null) return;
    onChoose(next, false);
    box.current?.querySelector<HTMLElement>(`[data-request='${next.request}']`)?.focus();
  };
  return (
    <div
      ref={box}
      className={styles.lanes}
      data-broken={hasViolation || undefined}
      onPointerMove={(event) => {
        const at = timeAt(event);
        setHoverUs(at >= window.fromUs && at <= headUs ? at : null);
      }}
      onPointerLeave={() => {
        setHoverUs(null);
      }}
      onClick={(event) => {
        if ((event.target as Element).closest('button')) return;
        const at = timeAt(event);
        if (at >= window.fromUs) void controller.seek(Math.min(headUs, at));
      }}
      onKeyDown={onKey}
    >
      <Ruler window={window} width={width} />
      <div className={styles.rows}>
        {lanes.map(({ id, node }) => (
          <div key={id} className={styles.lane} role="group" aria-label={`Operations of ${id}`}>
            <LaneName id={id} node={node} />
            <div className={styles.track}>
              {operations
                .filter(({ client }) => client === id)
                .map((one) => (
                  <Bar
                    key={one.request}
                    one={one}
                    window={window}
                    width={width}
                    nowUs={nowUs}
                    chosen={chosen?.request === one.request}
                    isTabStop={focusTarget?.request === one.request}
                    says={says(one)}
                    onChoose={onChoose}
                  />
                ))}
            </div>
          </div>
        ))}
        {showsOrder && <OrderLine operations={operations} lanes={ids} window={window} width={width} />}
      </div>
      <Playhead window={window} />
      {hoverUs !== null && (
        <div
          className={styles.hover}
          style={{ left: NAME_W + fractionOfWindow(hoverUs, window) * width }}
          aria-hidden="true"
        >
          <span>{formatMoment(hoverUs)}</span>
        </div>
      )}
    </div>
  );
}

function LaneName({ id, node }: LaneHead) {
  return (
    <button
      type="button"
      className={styles.name}

      title={`A session of ${node}`}
      {...useStyledNodeButton(node)}
    >
      {id}
    </button>
  );
}

/** The widths of a character of a tick's label, and of the gap before the label. */
const [TICK_CHAR_PX, TICK_PADDING_PX] = [7.2, 5];

function Ruler({ window, width }: { window: TimeWindow; width: number }) {
  const hasRoomForLabel = (us: number): boolean =>
    (1 - fractionOfWindow(us, window)) * width >=
    TICK_PADDING_PX + tickText(us, window).length * TICK_CHAR_PX;
  return (
    <div className={styles.ruler} aria-hidden="true">
      {ticksIn(window, width / TICK_EVERY_PX)
        .filter(hasRoomForLabel)
        .map((us) => (
          <span
            key={us}
            className={styles.tick}
            style={{ left: `${(fractionOfWindow(us, window) * 100).toFixed(3)}%` }}
          >
            {tickText(us, window)}
          </span>
        ))}
    </div>
  );
}

/** Connects the linearization points of the operations in the order that the checker has found. */
function OrderLine({
  operations,
  lanes,
  window,
  width,
}: {
  operations: readonly OperationView[];
  lanes: readonly string[];
  window: TimeWindow;
  width: number;
}) {
  const points = operations
    .flatMap(({ client, effectUs, place }) => {
      const lane = lanes.indexOf(client);
      if (effectUs === null || place === null || lane < 0) return [];
      return [{ place, x: fractionOfWindow(effectUs, window) * width, y: (lane + 0.5) * LANE_H }];
    })
    .sort((a, b) => a.place - b.place);
  const text = points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
  return (
    <svg className={styles.orderLine} width={width} height={lanes.length * LANE_H} aria-hidden="true">
      <polyline points={text} />
    </svg>
  );
}

/** The playhead. It is updated with every frame without a React render. */
function Playhead({ window: { fromUs, toUs } }: { window: TimeWindow }) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      controller.frames.subscribe(({ position }) => {
        if (!line.current) return;
        const at = fractionOfWindow(position.us, { fromUs, toUs });
        line.current.style.opacity = at >= 0 && at <= 1 ? '1' : '0';
        line.current.style.left = `calc(var(--name-w) + (100% - var(--name-w)) * ${at.toFixed(5)})`;
      }),
    [fromUs, toUs],
  );
  return <div ref={line} className={styles.playhead} aria-hidden="true" />;
}
