import type { ChartSpec } from '../../../scenario/types';
import { numberAt, written } from '../../state/beats/line';
import { afterNumber, formatNumber } from '../../../ui/format';
import { answeredPerSec } from './columns';
import { hurts, inLargerUnit, laneAt, type Lane, type LanePoint } from './lanes';
import { laneBox } from './layout';
import type { Picture } from './picture';
import type { StoryShot } from './shot';
import styles from './story-chart.module.css';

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
  const isFailing = columns.givenUp.slice(-LATELY_COLUMNS).some(Boolean);
  // In a cure nothing stands out: its times are read against the ghost.
  const faults = clips
    .filter(({ lasts }) => lasts && subject.beat !== 'cure')
    .map(({ input }) => input.atUs / 1e6)
    .sort((a, b) => a - b);
  return (
    <div className={styles.numbers} data-tone={toneOf(picture)} style={{ height: heights.all }}>
      <div className={styles.rate} style={{ bottom: heights.all - heights.axis + 2 }}>
        <b>{above === null ? '–' : formatNumber(Number(above.toPrecision(2)))} /s</b>
        <span>{opposite?.says ?? (shot.story.fallbacks.some(Boolean) ? 'real answers' : 'answered')}</span>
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
  const ofBeat = isInBeat ? numberAt(staged, staged.now, 'total', playheadUs) : NaN;
  const inView = now.reduce((sum, { down }) => sum + down, 0);
  const total = !isCounted ? inView : Number.isNaN(ofBeat) ? harm.total : ofBeat;
  const says = counted && (isOwn || harm.own === null) ? counted.says : 'failed';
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
      <span>{afterNumber(written(total), says)}</span>
    </div>
  );
}

const KEY_LETTERS = 20;

/** The words behind a count: all, or where they are too many, those up to the first plural. */
function nounOf(count: number, says: string): string {
  const noun = /^(\w+ ){0,2}?\w{3,}s\b/.exec(says)?.[0];
  const short = says.length <= KEY_LETTERS && (noun || !says.includes(' ')) ? says : noun;
  return afterNumber(written(count), short ?? 'cases');
}

/** What one square is. */
function Key({ picture: { stack, heights, isOwn, subject, level, sinceUs } }: Pick<NumbersProps, 'picture'>) {
  const { says = '', opposite } = subject.counted ?? {};
  return (
    <div className={styles.key} style={{ top: heights.times - 13 }}>
      <i aria-label="One square" role="img" /> = {written(stack.up)}
      {!isOwn && (
        <span>
          {stack.up === 1 ? ' request, at the time it was sent' : ' requests, at the time they were sent'}
        </span>
      )}
      {isOwn && <span> {nounOf(stack.up, opposite?.says.replace('answered', 'answers') ?? 'answers')}</span>}
      {level && (
        <span>
          {level.usual > 0 && (
            <>
              <i data-is="usual" /> usual
            </>
          )}
          {sinceUs < Infinity && (
            <>
              <i data-is="band" />{' '}
              {level.isDuration ? says.replace(/^m?s /, '') : level.usual > 0 ? 'more' : 'how many'}
            </>
          )}
        </span>
      )}
      {isOwn && !level && (
        <>
          <i data-is="harm" aria-label="One square of harm" role="img" /> = {written(stack.down)}
          <span> {nounOf(stack.down, says)}</span>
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
  const [half, most] = [lane.line, lane.edge].map((points) => laneAt(points, atUs / 1e6));
  const { unit } = inLargerUnit(most?.value ?? 0, 'ms');
  const time = (point: LanePoint | null | undefined): string =>
    point
      ? unit === 's'
        ? formatNumber(Number((point.value / 1000).toPrecision(2)))
        : formatNumber(Math.round(point.value))
      : '–';
  return (
    <div className={styles.lane} style={{ top: foot - TEXT_ABOVE_FOOT }} title={spec.help}>
      <span className={styles.title}>{spec.title}</span>
      {!most ? (
        <span>{isFailing ? 'no good answer' : '–'}</span>
      ) : (
        <>
          {half && (
            <span className={styles.second} data-hurts={hurts(lane.line, atUs / 1e6, faults)}>
              p50 <b>{time(half)}</b>
            </span>
          )}
          <span data-hurts={hurts(lane.edge, atUs / 1e6, faults)}>
            {half ? 'max' : 'waiting'} <b>{time(most)}</b> {unit}
          </span>
        </>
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
            {afterNumber(reading, unit)}
          </span>
        </>
      ) : (
        <b title="unknown">–</b>
      )}
    </div>
  );
}
