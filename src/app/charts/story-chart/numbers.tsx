import type { ChartSpec } from '../../../scenario/types';
import { numberAt, written } from '../../state/beats/line';
import { afterNumber, formatNumber } from '../../../ui/format';
import { answeredPerSec } from './columns';
import { hurts, inLargerUnit, laneAt, timeWords, type Lane } from './lanes';
import { laneBox } from './layout';
import type { Picture } from './picture';
import type { StoryShot } from './shot';
import styles from './story-chart.module.css';
import { recoveryAt } from './subject';

interface NumbersProps {
  picture: Picture;
  shot: StoryShot;
  playheadUs: number;
  /** The playhead, or the time that is pointed at. */
  atUs: number;
}

const LATELY_COLUMNS = 10;

/** Names and numbers left of the axis, always at the same place. */
export function Numbers({ picture, shot, playheadUs, atUs }: NumbersProps) {
  const { heights, lanes, clips, subject, isOwn } = picture;
  const sinceUs = subject.staged?.now.atUs;
  const rate = answeredPerSec(shot.story.columns, atUs, sinceUs);
  const opposite = isOwn ? subject.counted?.opposite : undefined;
  const { columns, harm } = shot.story;
  const counts = opposite && harm.opposite;
  const above = counts
    ? answeredPerSec({ ...columns, asked: counts, answered: counts, givenUp: [] }, atUs, sinceUs)
    : rate;
  const answered = shot.story.fallbacks.some(Boolean) ? 'real answers' : 'answered';
  const isFailing = columns.givenUp.slice(-LATELY_COLUMNS).some(Boolean);
  // In a cure nothing stands out: its times are read against the ghost.
  const faults = clips
    .filter(({ lasts }) => lasts && subject.beat !== 'cure')
    .map(({ input }) => input.atUs / 1e6)
    .sort((a, b) => a - b);
  return (
    <div className={styles.numbers} data-tone={toneOf(picture)} style={{ height: heights.all }}>
      <div className={styles.rate} style={{ bottom: heights.all - heights.axis + 6 }}>
        <b>{above === null ? '–' : formatNumber(Number(above.toPrecision(2)))} /s</b>
        <span>{opposite?.says ?? subject.counted?.answered ?? answered}</span>
      </div>
      <Total picture={picture} shot={shot} playheadUs={playheadUs} />
      {lanes.map(({ spec, now: lane }, i) => {
        const { foot } = laneBox(i, lanes.length, heights);
        return i > 0 ? (
          <FigureNumber key={spec.id} lane={lane} spec={spec} atUs={atUs} foot={foot} />
        ) : (
          <TimeNumbers
            key={i}
            spec={spec}
            lane={lane}
            atUs={atUs}
            foot={foot}
            faults={faults}
            isFailing={isFailing}
          />
        );
      })}
      <Key picture={picture} />
    </div>
  );
}

function toneOf({ sinceUs, subject }: Picture): string {
  return sinceUs === Infinity ? 'usual' : subject.isCost ? 'cost' : 'harm';
}

/** The harm since the press. While a beat plays, it is the number of its line. */
function Total({ picture, shot, playheadUs }: Omit<NumbersProps, 'atUs'>) {
  const { subject, isOwn, now, heights } = picture;
  const { counted, staged } = subject;
  const { harm } = shot.story;
  const isCounted = counted !== null && (isOwn || (harm.own === null && staged !== null));
  const isInBeat = staged !== null && playheadUs >= staged.now.atUs && playheadUs <= staged.endUs;
  const recovery = recoveryAt(subject, playheadUs);
  const ofBeat = isInBeat ? numberAt(staged, staged.now, recovery ? 'figure' : 'total', playheadUs) : NaN;
  const inView = now.reduce((sum, { down }) => sum + down, 0);
  const total = !isCounted ? inView : Number.isNaN(ofBeat) ? harm.total : ofBeat;
  // Before a trouble the slowest is that of the last seconds, and the chart may show a slower one earlier.
  const isLately = isOwn && counted?.stat === 'max' && harm.sinceUs > playheadUs;
  const says = recovery ?? (counted && (isOwn || harm.own === null) ? counted.says : 'failed');
  return (
    <div
      className={styles.total}
      style={{ top: heights.axis + 1 }}
      data-some={total > 0 && subject.beat !== 'cure' && (!isOwn || harm.sinceUs <= playheadUs)}
      data-beat={subject.beat}
      role="group"
      aria-label="Harm"
    >
      <b>{total < 1e6 ? written(total) : formatNumber(total)}</b>{' '}
      <span>
        {afterNumber(written(total), says)}
        {isLately && (
          <span className={styles.unit} data-long>
            , lately
          </span>
        )}
      </span>
    </div>
  );
}

/** The words of both keys together have room up to this length. */
const KEY_LETTERS = 25;

/** What one square is. A level needs no key: its number stands beside it, in its colour. */
function Key({ picture: { stack, heights, isOwn, subject, level } }: Pick<NumbersProps, 'picture'>) {
  const { says = '', opposite } = subject.counted ?? {};
  const good = afterNumber(written(stack.up), opposite?.says.replace(/^answered$/, 'answers') ?? 'answers');
  const bad = afterNumber(written(stack.down), says);
  const fits = level !== null || good.length + bad.length <= KEY_LETTERS;
  const sent = stack.up === 1 ? 'request, at the time it was sent' : 'requests, at the time they were sent';
  return (
    <div className={styles.key} style={{ top: heights.times - 13 }}>
      {isOwn && !fits && <span>one brick: </span>}
      <i aria-label="One square" role="img" /> = {written(stack.up)}
      {(!isOwn || fits) && <span> {isOwn ? good : sent}</span>}
      {isOwn && !level && (
        <>
          <i data-is="harm" aria-label="One square of harm" role="img" /> = {written(stack.down)}
          {fits && <span> {bad}</span>}
        </>
      )}
    </div>
  );
}

interface LaneProps {
  lane: Lane;
  spec: ChartSpec;
  atUs: number;
  foot: number;
}

const TEXT_ABOVE_FOOT = 19;

function TimeNumbers({
  lane,
  spec,
  atUs,
  foot,
  faults,
  isFailing,
}: LaneProps & { faults: readonly number[]; isFailing: boolean }) {
  // While no wait ends there is no median, but those who wait have a time.
  const points = laneAt(lane.line, atUs / 1e6) ? lane.line : lane.edge;
  const point = laneAt(points, atUs / 1e6);
  const { value, unit } = timeWords(point?.value ?? 0, lane.unit);
  return (
    <div className={styles.lane} style={{ top: foot - TEXT_ABOVE_FOOT }} title={spec.help}>
      <span className={styles.title}>{spec.title}</span>
      {point ? (
        <span data-hurts={hurts(points, atUs / 1e6, faults)}>
          {points === lane.line ? 'median' : 'waiting'} <b>{value}</b> {unit}
        </span>
      ) : (
        <span>{isFailing ? 'all fail' : '–'}</span>
      )}
    </div>
  );
}

function FigureNumber({ lane, spec, atUs, foot }: LaneProps) {
  const point = laneAt(lane.line, atUs / 1e6);
  const { value, unit } = inLargerUnit(point?.value ?? 0, lane.unit);
  const reading =
    point && (value < 1e6 ? written(value < 10 ? Number(value.toFixed(1)) : value) : formatNumber(value));
  return (
    <div className={styles.lane} style={{ top: foot - TEXT_ABOVE_FOOT }} title={spec.help}>
      <span className={styles.title}>{spec.title}</span>
      {reading ? (
        <>
          <b>{reading}</b>
          <span className={styles.unit} data-long={unit.length > 2}>
            {unit.length > 2 && spec.title.toLowerCase().includes(unit) ? '' : afterNumber(reading, unit)}
          </span>
        </>
      ) : (
        <b title="unknown">–</b>
      )}
    </div>
  );
}
