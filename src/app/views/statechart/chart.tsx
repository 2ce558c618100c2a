/** Renders a laid-out state machine as SVG, and highlights its current state and its trail. */
import type { MachineView, StateChart } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { formatCount } from '../../../drawing/text/format';
import styles from './chart.module.css';
import { itemAt } from '../../../drawing/views/statechart/item-at';
import { COUNT_PX, PILL_HEIGHT_PX, TITLE_PX } from '../../../drawing/views/statechart/fit';
import type { Box, Route } from '../../../drawing/views/statechart/geometry';
import { LABEL_PX, PAD_PX, ROW_PX, type LabelRow } from '../../../drawing/views/statechart/labels';
import { stateLabel, describeEdge, type EdgeHighlights } from '../../../drawing/views/statechart/last-change';
import type { ChartLayout, DrawnArrow } from '../../../drawing/views/statechart/layout';
import { edgeKey } from '../../../drawing/views/statechart/arrows';
import { formatStay, statesOf, type TrailState } from './trail';
import { TrailNumber } from './trail-number';

interface ChartProps {
  chart: StateChart;
  layout: ChartLayout;
  /** The current state and its duration in words; null when the machine is not running. */
  now: { mode: string; since: string } | null;
  highlights: EdgeHighlights;
  label: string;
  /** How many other operations are in each state. */
  others?: MachineView['others'];
}

/** Draws states as cards and transitions as arrows. `ChartInWords` is its text alternative. */
export function Chart({ chart, layout, now, highlights, label, others }: ChartProps) {
  const { view, cards, parts: arrows } = layout;
  const visited = now ? statesOf(highlights.trail, now.mode) : [];
  return (
    <svg
      className={classes(styles.chart, !now && styles.stopped)}
      viewBox={[view.x, view.y, view.w, view.h].map((n) => n.toFixed(1)).join(' ')}
      role="img"
      aria-label={label}
    >
      {arrows.map((arrow) => (
        <Arrow key={keyOf(arrow)} arrow={arrow} chart={chart} highlights={highlights} />
      ))}
      {arrows.map((arrow) => (
        <Label key={keyOf(arrow)} arrow={arrow} chart={chart} highlights={highlights} />
      ))}
      {cards.map(({ id, box }) => {
        const mode = chart.modes.find((one) => one.id === id);
        const State = box.h === PILL_HEIGHT_PX ? StatePill : StateCard;
        const since = now?.mode === id ? now.since : null;
        const visit = visited.findLast(({ state }) => state === id);
        const count = others && (others[id] ?? 0);
        return mode && <State key={id} {...{ box, mode, since, visit, count }} />;
      })}
      {arrows.map((arrow) => {
        const number = numberOf(arrow, highlights);
        return number > 0 && <TrailNumber key={keyOf(arrow)} {...{ layout, arrow, number }} />;
      })}
    </svg>
  );
}

function keyOf({ kind, from, to }: DrawnArrow): string {
  return `${kind} ${from} ${to}`;
}

interface StateProps {
  box: Box;
  mode: StateChart['modes'][number];
  /** Null unless this is the current state. */
  since: string | null;
  /** Set for a state of the trail. */
  visit: TrailState | undefined;
  /** The number of other operations in this state, for a machine that has many. */
  count: number | undefined;
}

function classOf({ since, visit }: Pick<StateProps, 'since' | 'visit'>): string {
  return classes(styles.card, since === null ? visit && styles.visited : styles.current);
}

function StateCard({ box, mode, since, visit, count }: StateProps) {
  const x = box.x + box.w / 2;
  const middle = box.y + box.h / 2;
  const lastedUs = visit?.lastedUs ?? null;
  const stay = since ?? (lastedUs === null ? null : `for ${formatStay(lastedUs)}`);
  // A card has room for one line below its title.
  const detail = count === undefined ? stay : `${formatCount(count)} ${count === 1 ? 'other' : 'others'}`;
  return (
    <g className={classOf({ since, visit })} data-state={mode.id} data-current={since !== null || undefined}>
      <title>{`${mode.title}: ${mode.help}`}</title>
      <rect x={box.x} y={box.y} width={box.w} height={box.h} rx="9" />
      <text
        x={x}
        y={detail === null ? middle + 4.5 : middle - 4}
        fontSize={TITLE_PX}
        className={styles.title}
      >
        {mode.title}
      </text>
      {detail !== null && (
        <text x={x} y={middle + 13} fontSize={LABEL_PX} className={styles.since}>
          {detail}
        </text>
      )}
    </g>
  );
}

function StatePill({ box, mode, since, visit, count }: StateProps) {
  const y = box.y + box.h / 2 + 4.5;
  const titleWidth = count === undefined ? box.w : box.w - COUNT_PX;
  return (
    <g className={classOf({ since, visit })} data-state={mode.id} data-current={since !== null || undefined}>
      <title>{`${mode.title}: ${mode.help}`}</title>
      <rect x={box.x} y={box.y} width={box.w} height={box.h} rx={box.h / 2} />
      <text
        x={box.x + titleWidth / 2}
        y={y}
        fontSize={count === undefined ? TITLE_PX : LABEL_PX}
        className={styles.title}
      >
        {mode.title}
      </text>
      {count !== undefined && (
        <text
          x={box.x + box.w - COUNT_PX / 2 - 4}
          y={y}
          fontSize={LABEL_PX}
          className={classes(styles.count, count === 0 && styles.none)}
        >
          {formatCount(count)}
        </text>
      )}
    </g>
  );
}

/** The place of an arrow in the trail, from 1; 0 for none. */
function numberOf({ edges }: DrawnArrow, { trail }: EdgeHighlights): number {
  return (
    trail.findLastIndex(({ from, to }) => edges.some((edge) => edge.from === from && edge.to === to)) + 1
  );
}

/** Whether an arrow was just taken, is in the trail, or its guard rejected the last event; null for none of these. */
function toneOf(arrow: DrawnArrow, highlights: EdgeHighlights): 'taken' | 'earlier' | 'refused' | null {
  const { taken, refused } = highlights;
  const keys = arrow.edges.map(edgeKey);
  if (taken && keys.includes(edgeKey(taken))) return 'taken';
  if (numberOf(arrow, highlights) > 0) return 'earlier';
  return keys.some((key) => refused.has(key)) ? 'refused' : null;
}

function Arrow({
  arrow,
  chart,
  highlights,
}: {
  arrow: DrawnArrow;
  chart: StateChart;
  highlights: EdgeHighlights;
}) {
  const tone = toneOf(arrow, highlights);
  const { route, kind } = arrow;
  const [from] = route.points;
  return (
    <g className={classes(styles.arrow, tone && styles[tone])}>
      <title>{tooltipOf(arrow, chart)}</title>
      <path d={route.d} className={styles.hitArea} />
      <path d={route.d} className={styles.line} />
      {kind === 'anywhere' && from && <circle cx={from.x} cy={from.y} r="3" className={styles.source} />}
      <Arrowhead route={route} />
    </g>
  );
}

const ARROWHEAD_PATH = 'M0 0-8.5-4-6.8 0-8.5 4z';

function Arrowhead({ route: { tip, angle } }: { route: Route }) {
  return (
    <path
      d={ARROWHEAD_PATH}
      className={styles.arrowhead}
      transform={`translate(${tip.x.toFixed(1)} ${tip.y.toFixed(1)}) rotate(${angle.toFixed(1)})`}
    />
  );
}

function tooltipOf(arrow: DrawnArrow, chart: StateChart): string {
  const says = arrow.edges.map((edge) => `${stateLabel(chart, edge.from)}: ${describeEdge(chart, edge)}`);
  return says.join('\n');
}

function Label({
  arrow,
  chart,
  highlights,
}: {
  arrow: DrawnArrow;
  chart: StateChart;
  highlights: EdgeHighlights;
}) {
  const { label, form } = arrow;
  return (
    <g className={classes(styles.label, arrow.align === 'across' && styles.across)}>
      <title>{tooltipOf(arrow, chart)}</title>
      <rect x={label.x} y={label.y} width={label.w} height={label.h} rx="3" />
      {(form.rows.some(({ isInline }) => isInline) ? [form.rows] : form.rows.map((row) => [row])).map(
        (rows, index) => (
          <Line
            key={index}
            arrow={arrow}
            rows={rows}
            y={label.y + 1 + ROW_PX * index}
            highlights={highlights}
          />
        ),
      )}
    </g>
  );
}

/** The x coordinate of a row. Stacked rows are aligned to the left, others to the side of the arrow. */
function rowXOf({ label, form, align }: DrawnArrow, row: LabelRow): number {
  const stacked = form.rows.some(({ indentPx }) => indentPx > 0);
  if ((align === 'middle' || align === 'across') && !stacked) return label.x + (label.w - row.w) / 2;
  return label.x + (align === 'start' || stacked ? PAD_PX : label.w - PAD_PX - row.w);
}

interface LineProps {
  arrow: DrawnArrow;
  rows: readonly LabelRow[];
  y: number;
  highlights: EdgeHighlights;
}

/** Rows that share a line flow as one text, because their widths are measured in bold and would leave gaps. */
function Line({ arrow, rows, y, highlights }: LineProps) {
  const [first, last] = [itemAt(rows, 0), itemAt(rows, -1)];
  const x = rowXOf(arrow, last);
  const isRejected = ({ keys }: LabelRow): boolean => keys.some((key) => highlights.refused.has(key));
  const markPx = rows.some(isRejected) ? last.markPx : null;
  return (
    <g>
      {rows.some(isRejected) && <title>The guard is false, so this transition was not taken.</title>}
      <text x={x + first.indentPx} y={y + 11.5} fontSize={LABEL_PX}>
        {rows.map((row, index) => {
          const isTaken = highlights.taken !== null && row.keys.includes(edgeKey(highlights.taken));
          const isEarlier = highlights.trail.some((change) => row.keys.includes(edgeKey(change)));
          const tone = isTaken
            ? styles.taken
            : isEarlier
              ? styles.earlier
              : isRejected(row) && styles.refused;
          return (
            <tspan
              key={index}
              className={classes(row.caption && styles.caption, tone)}
              data-taken={isTaken || undefined}
            >
              {index > 0 && ' '}
              {row.text}
            </tspan>
          );
        })}
      </text>
      {markPx !== null && (
        <path
          className={styles.rejectedIcon}
          transform={`translate(${x + markPx + 5} ${y + 7.5})`}
          d={REJECTED_ICON_PATH}
        />
      )}
    </g>
  );
}

/** The SVG path of the icon for a guard that rejected the event: a circle with a bar. */
const REJECTED_ICON_PATH = 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0M-2.8-2.8 2.8 2.8';
