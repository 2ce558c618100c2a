/** Everything that is drawn, with its place. */
import type { Clip, Told } from '../../protocol/messages';
import type { ChartSpec } from '../../scenario/types';
import type { Axis } from './axis';
import { columnsOf, type Column } from './columns';
import { figureLane, timeLane, whileAnswered, type Lane } from './lanes';
import { stackFor, type Heights, type Stack } from './layout';
import { endOf, type StoryShot } from './shot';

export interface Picture {
  width: number;
  heights: Heights;
  axis: Axis;
  /** Width of a column. */
  pitch: number;
  stack: Stack;
  now: readonly Column[];
  /** Columns after the playhead, as they were seen before. */
  ahead: readonly Column[];
  lanes: readonly { now: Lane; ahead: Lane | null }[];
  clips: readonly Clip[];
  headUs: number;
  /** The end of the column in which the playhead stands. */
  endUs: number;
  /** The newest deed and the first answer of the system, in words. */
  told: Told | null;
  /** Somebody points at the lost requests in the line: all others are pale. */
  showsLosses: boolean;
}

interface Around extends Pick<Picture, 'width' | 'heights' | 'clips' | 'headUs' | 'told' | 'showsLosses'> {
  shot: StoryShot;
  /** The chart of the lab's own figure. */
  figure: ChartSpec | null;
}

export function pictureOf({ shot, figure, ...around }: Around): Picture {
  const { axis, story, ahead: later } = shot;
  // The lanes begin before the axis, so that their lines come in from its edge; and with them the columns.
  const now = columnsOf(story.columns).filter(({ atUs }) => atUs >= axis.fromUs);
  const endUs = endOf(story);
  const isAhead = later !== null && later.story !== story;
  const inside = ({ atUs }: Column): boolean => atUs >= endUs && atUs < axis.toUs;
  const ahead = isAhead ? columnsOf(later.story.columns).filter(inside) : [];
  const lanesOf = ({ lanes, columns }: typeof story): Lane[] =>
    lanes.map((data, i) =>
      i === 0 || figure === null
        ? whileAnswered(timeLane(data), columnsOf(columns))
        : figureLane(figure, data),
    );
  const lanesAhead = isAhead ? lanesOf(later.story) : [];
  const all = [...now, ...ahead];
  const up = Math.max(0, ...all.map(({ answered, undecided }) => answered + undecided));
  const down = Math.max(0, ...all.map(({ givenUp }) => givenUp));
  const pitch = (around.width * story.columns.columnUs) / (axis.toUs - axis.fromUs);
  return {
    ...around,
    axis,
    pitch,
    stack: stackFor(up, down, pitch, around.heights),
    now,
    ahead,
    endUs,
    lanes: lanesOf(story).map((lane, i) => ({ now: lane, ahead: after(lanesAhead[i], endUs) })),
  };
}

/** The part of a lane after a time, from the last value before it on. */
function after(lane: Lane | undefined, us: number): Lane | null {
  if (!lane) return null;
  const cut = (points: Lane['line']): Lane['line'] =>
    points.slice(Math.max(0, points.findIndex(({ sec }) => sec * 1e6 >= us) - 1));
  return { ...lane, line: cut(lane.line), edge: cut(lane.edge) };
}
