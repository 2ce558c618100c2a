/** The story chart of a step. The page's code paints its bricks and curves, and each plot has its own legend. */
import { bandsFor, layoutBands } from '../../app/charts/bands';
import { beatAxis, clientsAmong, ghostAsk, storyAsk } from '../../app/charts/story-chart/ask';
import { axisFor, type Axis } from '../../app/charts/story-chart/axis';
import { askedPerSec } from '../../app/charts/story-chart/columns';
import { cachesOf, highest, laneAt, type Lane } from '../../app/charts/story-chart/lanes';
import { squares, TALL } from '../../app/charts/story-chart/layout';
import { paintCurves, paintRuns } from '../../app/charts/story-chart/paint';
import { depthOf } from '../../app/charts/story-chart/paint-squares';
import { pictureOf, type Picture } from '../../app/charts/story-chart/picture';
import type { StoryShot } from '../../app/charts/story-chart/shot';
import { subjectOf } from '../../app/charts/model/subject';
import { pixelOf } from '../../app/charts/time-axis';
import { box, type Mark } from '../../app/diagram/instruments/marks';
import { drawMarks } from '../../app/diagram/instruments/paint';
import { namesOf } from '../../app/state/beats/line';
import type { StagedBeat } from '../../run/beats/stage';
import { clipsOf } from '../../run/history/log';
import { beatsOf, type Beats } from '../../scenario/beats';
import { paletteOf } from '../../ui/colours';
import { formatSince } from '../../ui/format';
import { ghostOf } from '../../worker/beats';
import { storyOf } from '../../worker/glances';
import { openedOf } from '../../worker/opened';
import { flagsOf, legendOf, STEM, stroke, timesOf, type Chart } from './steps-labels';
import { isNarrow, laneLegend, lowerLegend, upperLegend } from './steps-legends';
import type { StepRun } from './steps-runs';

/** Both widths have the columns of a live chart of this width, and so the same numbers. */
const COLUMNS_OF = 432;
const LANE = 26;
const GAP = 4;

/** What the chart of a step shows, at any width. */
interface StepShot extends StoryShot {
  clips: Picture['clips'];
  /** The name of the other run. */
  other: string;
}

/** The axis of the live chart, without its room for the future. */
function until({ fromUs, columnUs }: Axis, us: number): Axis {
  return { fromUs, toUs: Math.ceil((us - 1) / columnUs) * columnUs, columnUs };
}

export function shotOfStep(
  { lab, session }: StepRun,
  beats: Beats | null,
  staged: StagedBeat | null,
): StepShot {
  const { playheadUs, model, branch, marks } = session;
  const opened = openedOf(model, []);
  const subject = subjectOf(lab, cachesOf(opened), beats, staged);
  const askFor = (axis: Axis) => storyAsk(axis, subject, clientsAmong(opened.nodes, lab.opening?.cards));
  const where = { playheadUs, width: COLUMNS_OF };
  const plainAxis = (perSec: number | null): Axis =>
    axisFor({ ...where, headUs: playheadUs, speed: lab.scenario.pace, perSec }, null);
  // The right width of columns is known only when their requests are.
  const axis = until(
    beatAxis(subject, where) ?? plainAxis(askedPerSec(storyOf(session, askFor(plainAxis(null))).columns)),
    playheadUs,
  );
  // Before the trouble the total counts all that is asked for, which must be what is drawn.
  const ask = { ...askFor(axis), ...(!staged && { fromUs: axis.fromUs }) };
  const other = subject.ghost && ghostOf(session, subject.ghost.ask, () => undefined);
  return {
    axis,
    subject,
    story: storyOf(session, ask),
    ghost: other && storyOf(other, ghostAsk(ask, subject)),
    atUs: playheadUs,
    ahead: null,
    clips: clipsOf(branch.inputs, marks),
    other: beats && staged ? namesOf(beats, beatsOf(beats)[staged.index]).before : '',
  };
}

/** A dashed line is left out where it is close to its curve, and on a phone that of the response time. */
function stillPicture(shot: StepShot, width: number): Picture {
  const { clips, atUs, axis } = shot;
  const moment = { clips, headUs: atUs, shownUs: atUs, told: null, showsLosses: false };
  const picture = pictureOf({ shot, width, heights: TALL, ...moment });
  const differs = ({ line, edge, top }: Lane, ghost: Lane): boolean =>
    ghost.line.filter(({ sec, value }) => {
      const own = laneAt(edge.length > 0 ? edge : line, sec)?.value ?? 0;
      return Math.abs(value - own) > Math.max(top, ghost.top) / 5;
    }).length >
    ghost.line.length / 5;
  const lanes = picture.lanes.map((lane, i) =>
    lane.ghost && (i > 0 || !isNarrow(picture)) && differs(lane.now, lane.ghost)
      ? lane
      : { ...lane, ghost: null },
  );
  // The last column is drawn whole.
  return { ...picture, lanes, playheadUs: axis.toUs };
}

/** How far bricks, level and ghost reach above and below the axis. */
function reachOf(picture: Picture): { up: number; down: number } {
  const { now, ghost, stack, level, subject, heights } = picture;
  const isGhostUp = subject.ghost?.counted === null;
  const above = [
    ...now.map((bar) => [bar.up, bar.beside, bar.undecided]),
    ...(isGhostUp ? ghost.map(({ up }) => [up]) : []),
  ].map((counts) => counts.reduce((sum, count) => sum + squares(count, stack.up), 0));
  const below = [...now, ...(isGhostUp ? [] : ghost)].map(({ down }) => squares(down, stack.down));
  return {
    up: Math.max(1, ...above) * stack.unit + GAP,
    down:
      GAP +
      (level
        ? depthOf(highest([...level.now, ...level.ghost]), picture) - heights.axis
        : Math.max(0, ...below) * stack.deep),
  };
}

/** The bands of the trouble, and the moments that have a name. */
function troubleOf({ acts, clips, axis, width, subject, level, sinceUs }: Picture) {
  const xOf = (us: number): number => Math.max(1, pixelOf(axis, width, us));
  if (acts.length > 0)
    return { bands: [], names: acts.map(({ atUs, text }) => ({ x: xOf(atUs), words: text })) };
  const bands = layoutBands(bandsFor(clips), axis, width, axis.toUs, 0).map((band) =>
    // A knob that a beat turns is its trouble, and lasts.
    clips.some(({ input, endsAtUs }) => input.id === band.id && endsAtUs === null)
      ? { ...band, width: width - band.x }
      : band,
  );
  const first = bands.at(0);
  if (first) return { bands, names: [{ x: Math.max(1, first.x), words: subject.trouble || first.words }] };
  return { bands, names: subject.staged && !level ? [{ x: xOf(sinceUs), words: 'counted from here' }] : [] };
}

export function storyChart(shot: StepShot, width: number): Chart {
  const picture = stillPicture(shot, width);
  const { bands, names } = troubleOf(picture);
  const groundOf = (y: number, height: number, axisY: number): Mark[] => [
    ...bands.map(({ x, width: wide }, i) => {
      // The tint is translucent, so no two bands may overlap.
      const from = Math.max(x, ...bands.slice(0, i).map((other) => other.x + other.width));
      return box({ x: from, y, width: Math.max(0, x + wide - from), height }, 0, { fill: 'youbg' });
    }),
    ...[...new Set([...names, ...bands].map(({ x }) => Math.max(1, x)))].map((x) =>
      stroke({ x, y }, { x, y: y + height }, STEM),
    ),
    stroke({ x: 0, y: axisY + 0.5 }, { x: width, y: axisY + 0.5 }, { stroke: 'line2', thick: 1 }),
  ];
  const [above, below] = [upperLegend(picture, shot), lowerLegend(picture, shot)];
  const upper = legendOf(above, 0, width);
  const flags = flagsOf(names, upper.bottom + GAP, width);
  const { up, down } = reachOf(picture);
  const axisY = Math.round(flags.bottom + up);
  const lower = legendOf(below, axisY + down + 2, width);
  const marks = [...upper.marks, ...flags.marks, ...groundOf(flags.bottom, up + down, axisY), ...lower.marks];
  let bottom = lower.bottom;
  const lanes = picture.lanes.flatMap((lane, i) => {
    if (![...lane.now.line, ...lane.now.edge].some(({ value }) => value >= 0)) return [];
    const legend = legendOf(laneLegend(picture, shot, i, shot.other), bottom + 2 * GAP, width);
    bottom = Math.round(legend.bottom + 2 + LANE);
    marks.push(...legend.marks, ...groundOf(bottom - LANE, LANE, bottom));
    return [{ lane, foot: bottom }];
  });
  const times = timesOf(shot.axis, shot.atUs, bottom, width);
  marks.push(...times.marks);
  const readings = [above, below].map(([{ number, words }, ...rest]) =>
    [number, words, ...rest.filter(({ isJoined }) => isJoined).map((period) => period.words)].join(' '),
  );
  return {
    width,
    height: times.bottom,
    marks,
    alt: `The chart at ${formatSince(shot.atUs)}: ${readings.join(', ')}.`,
    draw(pen, tokens) {
      const ink = { ...paletteOf(tokens), you2: tokens('youbg') };
      drawMarks(pen, marks, tokens);
      pen.at({ x: 0, y: axisY - TALL.axis }, () => {
        paintRuns(pen, picture, ink);
      });
      for (const { lane, foot } of lanes) paintCurves(pen, lane, { foot, rise: LANE }, picture, ink);
    },
  };
}
