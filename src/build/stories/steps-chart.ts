/** The story chart of a step, by the code that paints it on the page. */
import { beatAxis, clientsAmong, ghostAsk, storyAsk } from '../../app/charts/story-chart/ask';
import { axisFor, type Axis } from '../../app/charts/story-chart/axis';
import { askedPerSec } from '../../app/charts/story-chart/columns';
import { cachesOf } from '../../app/charts/story-chart/lanes';
import { laneBox, LOW, TALL } from '../../app/charts/story-chart/layout';
import { paint } from '../../app/charts/story-chart/paint';
import { pictureOf, type Picture } from '../../app/charts/story-chart/picture';
import {
  figureReading,
  keyReading,
  rateReading,
  timeReading,
  toneOf,
  totalReading,
} from '../../app/charts/story-chart/readings';
import type { StoryShot } from '../../app/charts/story-chart/shot';
import { subjectOf } from '../../app/charts/story-chart/subject';
import { pixelOf } from '../../app/charts/time-axis';
import { box, line, text, type Ink, type Mark, type Type } from '../../app/diagram/instruments/marks';
import { drawMarks } from '../../app/diagram/instruments/paint';
import { broken, fitted } from '../../app/diagram/instruments/type';
import type { StagedBeat } from '../../run/beats/stage';
import { clipsOf } from '../../run/history/log';
import type { Beats } from '../../scenario/beats';
import { paletteOf } from '../../ui/colours';
import { formatSince } from '../../ui/format';
import { widthOf } from '../../ui/text-width';
import { ghostOf } from '../../worker/beats';
import { storyOf } from '../../worker/glances';
import { openedOf } from '../../worker/opened';
import type { StepRun } from './steps-runs';
import type { Drawing } from './steps-svg';

/** The width of the numbers left of the plot, and the gap behind them. */
const SIDE = { wide: { width: 242, gap: 14 }, phone: { width: 92, gap: 10 } };
const TONES: Readonly<Record<ReturnType<typeof toneOf>, Ink>> = { usual: 'ink3', cost: 'warn', harm: 'bad' };

interface Shown {
  picture: Picture;
  shot: StoryShot;
  /** The right edge of the numbers, and the left edge of the plot. */
  right: number;
  left: number;
  isPhone: boolean;
}

export function storyChart(
  run: StepRun,
  beats: Beats | null,
  staged: StagedBeat | null,
  width: number,
  isPhone: boolean,
): Drawing {
  const { branch, marks, playheadUs } = run.session;
  const side = SIDE[isPhone ? 'phone' : 'wide'];
  const left = side.width + side.gap;
  const shot = shotOf(run, beats, staged, width - left);
  const heights = isPhone ? LOW : TALL;
  const picture = pictureOf({
    shot,
    width: width - left,
    heights,
    clips: clipsOf(branch.inputs, marks),
    headUs: playheadUs,
    shownUs: playheadUs,
    told: null,
    showsLosses: false,
  });
  const shown = { picture, shot, right: side.width, left, isPhone };
  const x = left + pixelOf(shot.axis, picture.width, playheadUs);
  const playhead = line(
    [
      [x, heights.band],
      [x, heights.foot],
    ],
    { stroke: 'ink' },
  );
  const [rate, total] = [rateReading(picture, shot, playheadUs), totalReading(picture, shot, playheadUs)];
  return {
    width,
    height: heights.all,
    alt: `The chart at ${formatSince(playheadUs)}: ${rate.number} ${rate.says}, ${total.number} ${total.says}.`,
    draw(pen, tokens) {
      pen.within({ x: left, y: 0, width: picture.width, height: heights.all }, () => {
        paint(pen, picture, { ...paletteOf(tokens), you2: tokens('youbg') });
      });
      drawMarks(pen, [playhead, ...countMarks(shown), ...laneMarks(shown), ...keyMarks(shown)], tokens);
    },
  };
}

function shotOf(
  { lab, session }: StepRun,
  beats: Beats | null,
  staged: StagedBeat | null,
  width: number,
): StoryShot {
  const { playheadUs, model } = session;
  const opened = openedOf(model, []);
  const subject = subjectOf(lab, cachesOf(opened), beats, staged);
  const askFor = (axis: Axis) => storyAsk(axis, subject, clientsAmong(opened.nodes, lab.opening?.cards));
  const plainAxis = (perSec: number | null): Axis =>
    axisFor({ playheadUs, headUs: playheadUs, width, speed: lab.scenario.pace, perSec }, null);
  // The right width of columns is known only when their requests are.
  const axis =
    beatAxis(subject, { playheadUs, width }) ??
    plainAxis(askedPerSec(storyOf(session, askFor(plainAxis(null))).columns));
  const ask = askFor(axis);
  const other = subject.ghost && ghostOf(session, subject.ghost.ask, () => undefined);
  const ghost = other && storyOf(other, ghostAsk(ask, subject));
  return { axis, subject, story: storyOf(session, ask), ghost, atUs: playheadUs, ahead: null };
}

/** The rate above the axis, and the harm below it. */
function countMarks({ picture, shot, right: x, isPhone }: Shown): Mark[] {
  const { axis } = picture.heights;
  const [rate, total] = [rateReading(picture, shot, shot.atUs), totalReading(picture, shot, shot.atUs)];
  const ink = total.isSome ? TONES[toneOf(picture)] : picture.subject.beat === 'cure' ? 'ink' : 'ink2';
  const bold: Type = { align: 'end', isBold: true, size: 12 };
  const [above, below] = [rate.says, total.says + (total.isLately && !isPhone ? ', lately' : '')].map(
    (words) => broken(words, x, bold),
  );
  const [size, top] = [isPhone ? 20 : 28, axis - 12 - 13 * (above.length - 1)];
  return [
    ...(isPhone ? [] : [text(`at ${formatSince(shot.atUs)}`, { x: 0, y: 16 }, { ink: 'ink3' })]),
    text(rate.number, { x, y: top - 16 }, { ...bold, size: 15, ink: 'ink' }),
    ...above.map((row, i) => text(row, { x, y: top + 13 * i }, { ...bold, ink: 'acc' })),
    text(total.number, { x, y: axis + 2 + size / 2 }, { ...bold, size, ink }),
    ...below.map((row, i) => text(row, { x, y: axis + size + 9 + 12 * i }, { ...bold, ink })),
  ];
}

type Piece = readonly [words: string, type?: Type];
const SPACE = 4;

/** Pieces of text in a row that ends at `right`. @returns them, and where they begin */
function rowUntil(pieces: readonly Piece[], right: number, y: number): { marks: Mark[]; left: number } {
  let x = right;
  const marks = pieces.toReversed().flatMap(([words, type = { size: 12 }]) => {
    if (words === '') return [];
    x -= widthOf(words, type) + SPACE;
    return [text(words, { x: x + SPACE, y }, type)];
  });
  return { marks, left: x };
}

function laneMarks({ picture, shot, right, left, isPhone }: Shown): Mark[] {
  const { lanes, heights } = picture;
  const large: Type = { size: 15, isBold: true, ink: 'ink' };
  const piecesOf = ({ spec, now }: Picture['lanes'][number], i: number): Piece[] => {
    if (i > 0) {
      const figure = figureReading(spec, now, shot.atUs);
      return figure
        ? [[figure.number, large], [isPhone && figure.isLong ? '' : figure.unit]]
        : [['–', large]];
    }
    const time = timeReading(picture, shot, now, shot.atUs);
    if (typeof time === 'string') return [[time]];
    return [
      [isPhone ? '' : time.name],
      [time.value, { ...large, ink: time.isHurting ? 'warn' : 'ink' }],
      [time.unit],
    ];
  };
  return lanes.flatMap((lane, i) => {
    const y = laneBox(i, lanes.length, heights).foot - 9;
    const row = rowUntil(piecesOf(lane, i), right, y);
    const { title } = lane.spec;
    const beside = isPhone ? [] : fitted([title], { x: 0, y }, row.left, { size: 12 });
    if (beside.length > 0) return [...row.marks, ...beside];
    // There is no room beside the number, so the name stands on its lane.
    const ground = { x: left, y: y - 7, width: widthOf(title, { size: 12 }) + SPACE, height: 14 };
    return [
      ...row.marks,
      box(ground, 0, { fill: 'panel', tint: 0.85 }),
      text(title, { x: left, y }, { size: 12 }),
    ];
  });
}

function keyMarks({ picture, right, isPhone }: Shown): Mark[] {
  const { isBare, up, down } = keyReading(picture);
  const y = picture.heights.times - 4;
  const type: Type = { size: 12, ink: 'ink3' };
  const keys = [{ ...up, fill: 'acc' as Ink }, ...(down ? [{ ...down, fill: TONES[toneOf(picture)] }] : [])];
  const widthWith = (words: string): number => widthOf(words, type) + 20;
  const whole = keys.reduce((sum, { number, says }) => sum + widthWith(`= ${number} ${says}`), 0);
  const hasWords = !isPhone && !isBare && whole <= right + 20;
  const lead = hasWords || isPhone ? [] : [text('one brick:', { x: 0, y }, type)];
  let x = lead.length > 0 ? widthOf(lead[0].text, type) + SPACE : 0;
  const entries = keys.flatMap(({ number, says, fill }) => {
    const words = hasWords ? `= ${number} ${says}` : `= ${number}`;
    const marks = [
      box({ x, y: y - 4, width: 8, height: 8 }, 0, { fill }),
      text(words, { x: x + 12, y }, type),
    ];
    x += widthWith(words);
    return marks;
  });
  return [...lead, ...entries];
}
