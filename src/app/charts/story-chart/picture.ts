/** Everything that is drawn, with its place. */
import type { Clip, Mark, Story, Told } from '../../../protocol/messages';
import type { ChartSpec } from '../../../scenario/types';
import { numberAt } from '../../state/beats/line';
import type { Range } from '../time-axis';
import type { Axis } from './axis';
import { columnsOf } from './columns';
import {
  FAILED,
  failedLane,
  figureLane,
  highest,
  MOST_LANES,
  pointsOf,
  timeLane,
  type Lane,
  type LanePoint,
} from './lanes';
import { stackFor, type Heights, type Stack } from './layout';
import { endOf, type StoryShot } from './shot';
import type { Subject } from './subject';

/** One column as it is drawn. */
export interface Bar {
  atUs: number;
  up: number;
  down: number;
  undecided: number;
  /** Fallbacks, or what the lab counts beside its harm. */
  beside: number;
  /** Failed requests, where the harm is something else. They get a lane. */
  failed: number;
}

/** A harm that is a level or a duration. */
export interface Level {
  top: number;
  /** The band tells only whether a state lasts, and has no scale. */
  isDuration: boolean;
  now: readonly LanePoint[];
  ahead: readonly LanePoint[];
  ghost: readonly LanePoint[];
}

export interface Picture {
  width: number;
  heights: Heights;
  axis: Axis;
  /** Width of a column. */
  pitch: number;
  stack: Stack;
  subject: Subject;
  /** The harm is the lab's own, and not the failed requests. */
  isOwn: boolean;
  level: Level | null;
  /** The name of the amber squares on the answers; empty while there are none. */
  beside: string;
  /** The moments at which the trouble has acted, where that is after the press. */
  acts: Story['harm']['acts'];
  /** While somebody steps: what has happened to the nodes. */
  marks?: readonly Mark[];
  /** The count of the harm begins here. Before any fault it is Infinity, and all that is counted is usual. */
  sinceUs: number;
  now: readonly Bar[];
  /** Columns after the playhead, as they were seen before. */
  ahead: readonly Bar[];
  /** Columns of the other run of a beat, from the press to the end. */
  ghost: readonly Bar[];
  lanes: readonly { spec: ChartSpec; now: Lane; ahead: Lane | null; ghost: Lane | null }[];
  clips: readonly Clip[];
  headUs: number;
  playheadUs: number;
  /** The time of the line, which may be newer than the columns. */
  shownUs: number;
  /** The end of the column in which the playhead stands. */
  endUs: number;
  /** The newest deed and the first answer of the system, in words. */
  told: Told | null;
  /** Somebody points at the lost requests in the line: all others are pale. */
  showsLosses: boolean;
  /** A moment that is named among the times. */
  flag?: { atUs: number; text: string };
}

interface Around extends Pick<
  Picture,
  'width' | 'heights' | 'clips' | 'headUs' | 'told' | 'showsLosses' | 'shownUs' | 'flag' | 'marks'
> {
  shot: StoryShot;
}

export function pictureOf({ shot, ...around }: Around): Picture {
  const { axis, story, subject, ahead: later } = shot;
  const isOwn = countsOwn(story, subject);
  // The lanes begin before the axis, so that their lines come in from its edge; and with them the columns.
  const between = (of: Story | null | undefined, fromUs: number, toUs: number): Bar[] =>
    (of ? barsOf(of, isOwn, subject) : []).filter(
      ({ atUs }) => atUs >= Math.max(fromUs, axis.fromUs) && atUs < Math.min(toUs, axis.toUs),
    );
  const endUs = endOf(story);
  const future = later?.story === story ? null : later?.story;
  const [now, ahead] = [between(story, 0, Infinity), between(future, endUs, Infinity)];
  const { counted } = subject;
  const ghostSpan = ghostSpanOf(shot);
  const level = isOwn ? levelOf(shot, future, ghostSpan) : null;
  const other = ghostSpan ? between(shot.ghost, ghostSpan.fromUs, ghostSpan.toUs - axis.columnUs / 2) : [];
  const ghost = upToTotal(other, subject, ghostSpan?.toUs ?? 0);
  const all = [...now, ...ahead];
  const most = {
    // All requests of a column set the scale, however they end, so that break and cure have the same.
    up: Math.max(
      0,
      ...[...all, ...ghost].map((bar) => bar.up + bar.beside + bar.undecided + (isOwn ? 0 : bar.down)),
    ),
    down: Math.max(0, ...[...all, ...ghost].map(({ down }) => down)),
  };
  const pitch = (around.width * story.columns.columnUs) / (axis.toUs - axis.fromUs);
  const sinceUs = isOwn ? story.harm.sinceUs : 0;
  return {
    ...around,
    axis,
    pitch,
    stack: stackFor(level ? { ...most, down: 0 } : most, pitch, around.heights, isOwn),
    subject,
    isOwn,
    level,
    beside: all.some(({ beside }) => beside > 0) ? (counted?.beside?.says ?? 'fallbacks') : '',
    acts: story.harm.acts,
    sinceUs,
    now,
    ahead,
    ghost,
    playheadUs: shot.atUs,
    endUs,
    lanes: shownLanes(shot, { future, ghostSpan, isOwn }),
  };
}

/**
 * The ghost has run on, and knows of failures that its number does not count yet. Its outline ends before them, unless
 * the step compares the recovery.
 */
function upToTotal(bars: Bar[], { staged, ghost, recovery }: Subject, us: number): Bar[] {
  if (!staged || recovery || ghost?.counted?.stat !== 'count' || ghost.counted.fromSec) return bars;
  let left = numberAt(staged, staged.before, 'total', us);
  const beyond = bars.findIndex(({ down }) => (left -= down) < -down / 2 && down >= 1);
  return beyond > 0 ? bars.slice(0, beyond) : bars;
}

function ghostSpanOf({ subject: { staged, unmended }, atUs }: StoryShot): Range | null {
  if (staged) return { fromUs: staged.now.atUs, toUs: Math.min(staged.endUs, Math.max(staged.toldUs, atUs)) };
  return unmended ? { fromUs: unmended.fromUs, toUs: Math.min(unmended.toUs, atUs) } : null;
}

/** Before any fault a level takes a small part of the room. */
function levelOf(shot: StoryShot, future: Story | null | undefined, ghostSpan: Range | null): Level | null {
  const { story, axis, subject, atUs } = shot;
  const { level, sinceUs } = story.harm;
  if (!level) return null;
  // One point lies before the axis, so that the band comes in from its edge.
  const between = (of: Story | null | undefined, fromUs: number, toUs: number): LanePoint[] =>
    pointsOf([{ points: of?.harm.level ?? [] }])
      .filter(({ sec }) => sec * 1e6 > fromUs - axis.columnUs && sec * 1e6 <= toUs + 1)
      .map(({ sec, value }) => ({ sec, value: value || 0 }));
  const [now, ahead] = [between(story, axis.fromUs, Infinity), between(future, atUs, Infinity)];
  const ghost = ghostSpan ? between(shot.ghost, axis.fromUs, ghostSpan.toUs) : [];
  if (subject.counted?.stat === 'count') return { top: 1, isDuration: true, now, ahead, ghost };
  const top = highest([...now, ...ahead, ...ghost]) * (sinceUs <= atUs ? 1 : 4);
  return { top, isDuration: false, now, ahead, ghost };
}

interface LaneNeeds extends Pick<Picture, 'isOwn'> {
  future: Story | null | undefined;
  ghostSpan: Range | null;
}

function shownLanes(shot: StoryShot, { future, ghostSpan, isOwn }: LaneNeeds): Picture['lanes'] {
  const { story, subject, axis } = shot;
  const lanesOf = (of: Story | null | undefined): Lane[] => {
    if (!of) return [];
    const lanes = of.lanes.map((data, i) => {
      const spec = subject.lanes[i];
      if (spec && i > 0) return figureLane(spec, data);
      // Where the slow answers are the harm, the row has only the median: two measures of the slow end would differ.
      const isHarm = isOwn && subject.isAboutTime;
      return timeLane(isHarm ? { ...data, lines: data.lines.slice(0, 1) } : data, spec?.unit);
    });
    return [...lanes, failedLane(barsOf(of, isOwn, subject), of.columns.columnUs)];
  };
  const [nows, aheads, ghosts] = [
    lanesOf(story),
    lanesOf(future),
    lanesOf(subject.unmended ? null : shot.ghost),
  ];
  const lanes = [...subject.lanes, FAILED].flatMap((spec, i) => {
    const [now, ahead] = [nows[i], after(aheads[i], endOf(story))];
    const ghost = ghostSpan && until(after(ghosts[i], ghostSpan.fromUs), ghostSpan.toUs);
    return now ? [{ spec, now, ahead, ghost }] : [];
  });
  // The steps of a lab are compared, so they keep their lanes.
  const hasFailed =
    !subject.staged &&
    barsOf(story, isOwn, subject).some(({ atUs, failed }) => failed > 0 && atUs >= axis.fromUs);
  const isRepeated = ({ spec }: (typeof lanes)[number]): boolean =>
    hasFailed && spec.series[0]?.metric === 'errorsPerSec';
  const [others, failed] = [lanes.slice(0, -1).filter((lane) => !isRepeated(lane)), lanes.slice(-1)];
  // Where room is short, failures take the place of the lab's own figure, and of nothing else.
  const hasRoom = others.length < MOST_LANES || others.at(-1)?.spec.id !== 'hit-ratio';
  return hasFailed && hasRoom ? [...others.slice(0, MOST_LANES - 1), ...failed] : others;
}

/** Outside the beats, failed requests are the harm when the user's fault has done no other. */
function countsOwn({ harm }: Story, { staged }: Subject): boolean {
  const isFailing = harm.sinceUs < Infinity && harm.failed.some((count) => count > 0);
  return harm.own !== null && (staged !== null || harm.total > 0 || !isFailing);
}

function barsOf({ columns, harm, fallbacks }: Story, isOwn: boolean, { counted }: Subject): Bar[] {
  const amber = !isOwn
    ? fallbacks
    : (harm.beside ?? (counted?.metric === 'requests.degraded' ? [] : fallbacks));
  return columnsOf(columns).map(({ atUs, answered, undecided }, i) => {
    const [failed, beside] = [harm.failed[i] ?? 0, amber[i] ?? 0];
    if (!isOwn) return { atUs, up: answered, down: failed, undecided, beside, failed: 0 };
    // The squares are those of the total, which counts from the fault on.
    const isEarly = !harm.level && harm.sinceUs < Infinity && atUs < harm.sinceUs;
    const down = isEarly ? 0 : (harm.own?.[i] ?? 0);
    const up = harm.opposite ? { up: harm.opposite[i] ?? 0, undecided: 0 } : { up: answered, undecided };
    return { atUs, ...up, down, beside, failed: harm.beside ? 0 : failed };
  });
}

/** The part of a lane after a time, from the last value before it on. */
function after(lane: Lane | undefined, us: number): Lane | null {
  if (!lane) return null;
  const cut = (points: Lane['line']): Lane['line'] =>
    points.slice(Math.max(0, points.findIndex(({ sec }) => sec * 1e6 >= us) - 1));
  return { ...lane, line: cut(lane.line), edge: cut(lane.edge) };
}

/** A lane up to a time, as one line. Of a band that is its upper edge, where two runs differ most. */
function until(lane: Lane | null, us: number): Lane | null {
  const line = (lane?.edge.length ? lane.edge : (lane?.line ?? [])).filter(({ sec }) => sec * 1e6 <= us);
  return lane && { ...lane, line, edge: [], top: Math.max(0, ...line.map(({ value }) => value || 0)) };
}
