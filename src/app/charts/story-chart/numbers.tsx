import { laneBox } from './layout';
import type { Picture } from './picture';
import { figureReading, keyReading, rateReading, timeReading, toneOf, totalReading } from './readings';
import type { StoryShot } from './shot';
import styles from './story-chart.module.css';

interface NumbersProps {
  picture: Picture;
  shot: StoryShot;
  playheadUs: number;
  /** The playhead, or the time that is pointed at. */
  atUs: number;
}

const TEXT_ABOVE_FOOT = 19;

/** Names and numbers left of the axis, always at the same place. */
export function Numbers({ picture, shot, playheadUs, atUs }: NumbersProps) {
  const { heights, lanes } = picture;
  const rate = rateReading(picture, shot, atUs);
  return (
    <div className={styles.numbers} data-tone={toneOf(picture)} style={{ height: heights.all }}>
      <div className={styles.rate} style={{ bottom: heights.all - heights.axis + 6 }}>
        <b>{rate.number}</b>
        <span>{rate.says}</span>
      </div>
      <Total picture={picture} shot={shot} playheadUs={playheadUs} />
      {lanes.map(({ spec, now: lane }, i) => (
        <div
          key={i > 0 ? spec.id : i}
          className={styles.lane}
          style={{ top: laneBox(i, lanes.length, heights).foot - TEXT_ABOVE_FOOT }}
          title={spec.help}
        >
          <span className={styles.title}>{spec.title}</span>
          {i > 0 ? (
            <FigureNumber reading={figureReading(spec, lane, atUs)} />
          ) : (
            <TimeNumber reading={timeReading(picture, shot, lane, atUs)} />
          )}
        </div>
      ))}
      <Key picture={picture} />
    </div>
  );
}

function Total({ picture, shot, playheadUs }: Omit<NumbersProps, 'atUs'>) {
  const { number, says, isSome, isLately } = totalReading(picture, shot, playheadUs);
  return (
    <div
      className={styles.total}
      style={{ top: picture.heights.axis + 1 }}
      data-some={isSome}
      data-beat={picture.subject.beat}
      role="group"
      aria-label="Harm"
    >
      <b>{number}</b>{' '}
      <span>
        {says}
        {isLately && (
          <span className={styles.unit} data-long>
            , lately
          </span>
        )}
      </span>
    </div>
  );
}

function Key({ picture }: Pick<NumbersProps, 'picture'>) {
  const { isBare, up, down } = keyReading(picture);
  return (
    <div className={styles.key} style={{ top: picture.heights.times - 13 }}>
      {isBare && <span>one brick: </span>}
      <i aria-label="One square" role="img" /> = {up.number}
      {!isBare && <span> {up.says}</span>}
      {down && (
        <>
          <i data-is="harm" aria-label="One square of harm" role="img" /> = {down.number}
          {!isBare && <span> {down.says}</span>}
        </>
      )}
    </div>
  );
}

function TimeNumber({ reading }: { reading: ReturnType<typeof timeReading> }) {
  if (typeof reading === 'string') return <span>{reading}</span>;
  return (
    <span data-hurts={reading.isHurting}>
      {reading.name} <b>{reading.value}</b> {reading.unit}
    </span>
  );
}

function FigureNumber({ reading }: { reading: ReturnType<typeof figureReading> }) {
  if (!reading) return <b title="unknown">–</b>;
  return (
    <>
      <b>{reading.number}</b>
      <span className={styles.unit} data-long={reading.isLong}>
        {reading.unit}
      </span>
    </>
  );
}
