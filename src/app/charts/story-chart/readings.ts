/** The names and numbers that stand left of the chart, as texts. Pure. */
import type { ChartSpec } from '../../../scenario/types';
import { afterNumber, formatNumber } from '../../../ui/format';
import { numberAt, written } from '../../state/beats/line';
import { answeredPerSec } from './columns';
import { hurts, inLargerUnit, laneAt, timeWords, type Lane } from './lanes';
import type { Picture } from './picture';
import type { StoryShot } from './shot';
import { recoveryAt } from './subject';

export function toneOf({ sinceUs, subject }: Picture): 'usual' | 'cost' | 'harm' {
  return sinceUs === Infinity ? 'usual' : subject.isCost ? 'cost' : 'harm';
}

/** The rate of what stands above the axis. */
export function rateReading({ subject, isOwn }: Picture, { story }: StoryShot, atUs: number) {
  const { columns, harm, fallbacks } = story;
  const opposite = isOwn ? subject.counted?.opposite : undefined;
  const counts = opposite && harm.opposite;
  const above = counts ? { ...columns, asked: counts, answered: counts, givenUp: [] } : columns;
  const rate = answeredPerSec(above, atUs, subject.staged?.now.atUs);
  return {
    number: `${rate === null ? '–' : formatNumber(Number(rate.toPrecision(2)))} /s`,
    says:
      opposite?.says ?? subject.counted?.answered ?? (fallbacks.some(Boolean) ? 'real answers' : 'answered'),
  };
}

/** The harm since the press. While a beat plays, it is the number of its line. */
export function totalReading({ subject, isOwn, now }: Picture, shot: StoryShot, playheadUs: number) {
  const { counted, staged } = subject;
  const { harm } = shot.story;
  const isCounted = counted !== null && (isOwn || (harm.own === null && staged !== null));
  const isInBeat = staged !== null && playheadUs >= staged.now.atUs && playheadUs <= staged.endUs;
  const recovery = recoveryAt(subject, playheadUs);
  const ofBeat = isInBeat ? numberAt(staged, staged.now, recovery ? 'figure' : 'total', playheadUs) : NaN;
  const inView = now.reduce((sum, { down }) => sum + down, 0);
  const total = !isCounted ? inView : Number.isNaN(ofBeat) ? harm.total : ofBeat;
  const says = recovery ?? (counted && (isOwn || harm.own === null) ? counted.says : 'failed');
  return {
    number: total < 1e6 ? written(total) : formatNumber(total),
    says: afterNumber(written(total), says),
    /** Otherwise the number is the sum of the columns in view. */
    isCounted,
    isSome: total > 0 && subject.beat !== 'cure' && (!isOwn || harm.sinceUs <= playheadUs),
    // Before a trouble the slowest is that of the last seconds, and the chart may show a slower one earlier.
    isLately: isOwn && counted?.stat === 'max' && harm.sinceUs > playheadUs,
  };
}

/** The words of both keys together have room up to this length. */
const KEY_LETTERS = 25;

/** What one square is. A level needs no key: its number stands beside it, in its colour. */
export function keyReading({ stack, isOwn, subject, level }: Picture) {
  const { says = '', opposite } = subject.counted ?? {};
  const [up, down] = [written(stack.up), written(stack.down)];
  const good = afterNumber(up, opposite?.says.replace(/^answered$/, 'answers') ?? 'answers');
  const bad = afterNumber(down, says);
  const isBare = isOwn && level === null && good.length + bad.length > KEY_LETTERS;
  const sent = stack.up === 1 ? 'request, at the time it was sent' : 'requests, at the time they were sent';
  return {
    /** The words have no room. */
    isBare,
    up: { number: up, says: isOwn ? good : sent },
    down: isOwn && !level ? { number: down, says: bad } : null,
  };
}

const LATELY_COLUMNS = 10;

/** The response time, or the words for none. */
export function timeReading({ clips, subject }: Picture, { story }: StoryShot, lane: Lane, atUs: number) {
  // While no wait ends there is no median, but those who wait have a time.
  const points = laneAt(lane.line, atUs / 1e6) ? lane.line : lane.edge;
  const point = laneAt(points, atUs / 1e6);
  if (!point) return story.columns.givenUp.slice(-LATELY_COLUMNS).some(Boolean) ? 'all fail' : '–';
  // In a cure nothing stands out: its times are read against the ghost.
  const faults = clips
    .filter(({ lasts }) => lasts && subject.beat !== 'cure')
    .map(({ input }) => input.atUs / 1e6)
    .sort((a, b) => a - b);
  return {
    name: points === lane.line ? 'median' : 'waiting',
    ...timeWords(point.value, lane.unit),
    isHurting: hurts(points, atUs / 1e6, faults),
  };
}

/** The value of a further lane; null when it has none. */
export function figureReading(spec: ChartSpec, lane: Lane, atUs: number) {
  const point = laneAt(lane.line, atUs / 1e6);
  if (!point) return null;
  const { value, unit } = inLargerUnit(point.value, lane.unit);
  const number = value < 1e6 ? written(value < 10 ? Number(value.toFixed(1)) : value) : formatNumber(value);
  const isLong = unit.length > 2;
  return {
    number,
    unit: isLong && spec.title.toLowerCase().includes(unit) ? '' : afterNumber(number, unit),
    isLong,
  };
}
