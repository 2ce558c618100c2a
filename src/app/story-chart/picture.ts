/** Everything that is drawn, with its place. */
import type { Clip, Story, Told } from '../../protocol/messages';
import type { Axis } from './axis';
import { columnsOf } from './columns';
import { figureLane, timeLane, whileAnswered, type Lane } from './lanes';
import { stackFor, type Heights, type Stack } from './layout';
import { endOf, type StoryShot } from './shot';
import type { Subject } from './subject';

/** One column as it is drawn. */
export interface Bar {
  atUs: number;
  up: number;
  down: number;
  undecided: number;
  /** Failed requests, where the harm is something else. They stand on the answers. */
  failed: number;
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
  /** What is counted before this time is usual, and no harm. */
  sinceUs: number;
  now: readonly Bar[];
  /** Columns after the playhead, as they were seen before. */
  ahead: readonly Bar[];
  /** Columns of the other run of a beat, from the press to the end. */
  ghost: readonly Bar[];
  lanes: readonly { now: Lane; ahead: Lane | null; ghost: Lane | null }[];
  clips: readonly Clip[];
  headUs: number;
  playheadUs: number;
  /** The end of the column in which the playhead stands. */
  endUs: number;
  /** The newest deed and the first answer of the system, in words. */
  told: Told | null;
  /** Somebody points at the lost requests in the line: all others are pale. */
  showsLosses: boolean;
}

interface Around extends Pick<Picture, 'width' | 'heights' | 'clips' | 'headUs' | 'told' | 'showsLosses'> {
  shot: StoryShot;
}

export function pictureOf({ shot, ...around }: Around): Picture {
  const { axis, story, subject, ahead: later } = shot;
  const isOwn = countsOwn(story, subject);
  // The lanes begin before the axis, so that their lines come in from its edge; and with them the columns.
  const between = (of: Story | null | undefined, fromUs: number, toUs: number): Bar[] =>
    (of ? barsOf(of, isOwn) : []).filter(
      ({ atUs }) => atUs >= Math.max(fromUs, axis.fromUs) && atUs < Math.min(toUs, axis.toUs),
    );
  const endUs = endOf(story);
  const future = later?.story === story ? null : later?.story;
  const [now, ahead] = [between(story, 0, Infinity), between(future, endUs, Infinity)];
  const { staged } = subject;
  const ghost = staged ? between(shot.ghost, staged.now.atUs, staged.endUs) : [];
  const lanesOf = (of: Story | null | undefined): Lane[] =>
    (of?.lanes ?? []).map((data, i) => {
      const spec = subject.lanes[i];
      return spec && i > 0
        ? figureLane(spec, data)
        : whileAnswered(timeLane(data), of ? columnsOf(of.columns) : []);
    });
  const [lanesAhead, ghosts] = [lanesOf(future), lanesOf(shot.ghost)];
  const all = [...now, ...ahead];
  const most = {
    up: Math.max(0, ...all.map(({ up, undecided, failed }) => up + failed + undecided / (isOwn ? 1 : 2))),
    down: Math.max(0, ...[...all, ...ghost].map(({ down, undecided }) => down + (isOwn ? 0 : undecided / 2))),
  };
  const pitch = (around.width * story.columns.columnUs) / (axis.toUs - axis.fromUs);
  const isWhole = subject.counted?.stat === 'count' || all.every(({ down }) => Number.isInteger(down));
  return {
    ...around,
    axis,
    pitch,
    stack: stackFor(most, pitch, around.heights, isOwn ? (isWhole ? 1 : 0.01) : null),
    subject,
    isOwn,
    sinceUs: isOwn ? story.harm.sinceUs : 0,
    now,
    ahead,
    ghost,
    playheadUs: shot.atUs,
    endUs,
    lanes: lanesOf(story).map((lane, i) => ({
      now: lane,
      ahead: after(lanesAhead[i], endUs),
      ghost: staged && until(after(ghosts[i], staged.now.atUs), staged.endUs),
    })),
  };
}

/** Outside the beats, failed requests are the harm when the user's fault has done no other. */
function countsOwn({ harm }: Story, { staged }: Subject): boolean {
  const isFailing = harm.sinceUs < Infinity && harm.failed.some((count) => count > 0);
  return harm.own !== null && (staged !== null || harm.total > 0 || !isFailing);
}

function barsOf({ columns, harm }: Story, isOwn: boolean): Bar[] {
  return columnsOf(columns).map(({ atUs, answered, undecided }, i) => {
    const failed = harm.failed[i] ?? 0;
    const down = (isOwn ? harm.own?.[i] : undefined) ?? failed;
    if (isOwn && harm.opposite) return { atUs, up: harm.opposite[i] ?? 0, down, undecided: 0, failed: 0 };
    return { atUs, up: answered, down, undecided, failed: isOwn ? failed : 0 };
  });
}

/** The part of a lane after a time, from the last value before it on. */
function after(lane: Lane | undefined, us: number): Lane | null {
  if (!lane) return null;
  const cut = (points: Lane['line']): Lane['line'] =>
    points.slice(Math.max(0, points.findIndex(({ sec }) => sec * 1e6 >= us) - 1));
  return { ...lane, line: cut(lane.line), edge: cut(lane.edge) };
}

/** The line of a lane up to a time, without its band. */
function until(lane: Lane | null, us: number): Lane | null {
  const line = lane?.line.filter(({ sec }) => sec * 1e6 <= us) ?? [];
  return lane && { ...lane, line, edge: [], top: Math.max(0, ...line.map(({ value }) => value || 0)) };
}
