/** The legends of a step's story chart. Each names what is drawn, with its value and the period of that value. */
import { highest, laneAt, timeWords, type LanePoint } from '../../app/charts/story-chart/lanes';
import { ghostPath, harmInk, levelInk } from '../../app/charts/story-chart/paint-squares';
import type { Picture } from '../../app/charts/story-chart/picture';
import { figureReading, rateReading, timeReading, totalReading } from '../../app/charts/story-chart/readings';
import type { StoryShot } from '../../app/charts/story-chart/shot';
import { recoveryAt } from '../../app/charts/model/subject';
import { formatTimeTick } from '../../app/charts/time-axis';
import type { Ink } from '../../app/diagram/instruments/marks';
import { numberAt, written } from '../../app/state/beats/line';
import { US_PER_S } from '../../kernel/time';
import { LATELY_US } from '../../run/metrics/harm-columns';
import { paletteOf } from '../../ui/colours';
import { afterNumber } from '../../ui/format';
import type { Entry } from './steps-labels';

const INKS = paletteOf((name) => name);
const DASHED = { stroke: 'ink', thick: 1, dash: [2, 3] } as const;
const LARGE = 17;
/** An earlier value is named when it is so many times the last one. It gives its lane a scale. */
const PEAK = 1.5;

export const isNarrow = ({ width }: Picture): boolean => width < 500;

function brickOf(count: number, says = ''): Entry {
  return { words: `1 brick = ${written(count)} ${afterNumber(written(count), says)}`.trim(), ink: 'ink3' };
}

/** What stands above the axis. */
export function upperLegend(picture: Picture, shot: StoryShot): Entry[] {
  const { now, beside, subject, stack } = picture;
  const { number, says } = rateReading(picture, shot, shot.atUs);
  const opposite = picture.isOwn ? subject.counted?.opposite?.says : undefined;
  const entries: (Entry | false)[] = [
    { swatch: { fill: 'acc', tint: 0.7 }, number, size: LARGE, words: says, ink: 'acc', isBold: true },
    { words: 'now', isJoined: true },
    beside !== '' && { swatch: { fill: 'warn' }, words: beside },
    now.some(({ undecided }) => undecided > 0) && {
      swatch: { stroke: 'ink3', thick: 1 },
      words: 'no answer yet',
    },
    subject.ghost?.counted === null &&
      ghostPath(picture) !== null && { swatch: DASHED, words: subject.ghost.name },
    now.some((bar) => bar.up + bar.beside + bar.undecided > 0) &&
      brickOf(stack.up, opposite?.replace(/^answered$/, 'answers') ?? 'requests'),
  ];
  return entries.filter((entry) => entry !== false);
}

/** The time that the total covers, in words. */
function periodOf({ subject: { counted, staged }, axis }: Picture, { atUs }: StoryShot, isCounted: boolean) {
  const since = (us: number): string =>
    `in the last ${formatTimeTick((atUs - Math.max(0, us)) / US_PER_S).replace(/^1 s$/, 'second')}`;
  if (!isCounted || !counted) return since(axis.fromUs);
  if (counted.stat === 'last') return 'now';
  if (staged) return since(staged.now.atUs + (counted.fromSec ?? 0) * US_PER_S);
  return since(counted.stat === 'count' ? axis.fromUs : atUs - LATELY_US);
}

/** What stands below the axis: the harm, and that of the other run. */
export function lowerLegend(picture: Picture, shot: StoryShot): Entry[] {
  const { subject, level, now, stack } = picture;
  const { number, says, isSome, isCounted } = totalReading(picture, shot, shot.atUs);
  const fill = (level ? levelInk : harmInk)(picture, INKS) as Ink;
  const period = periodOf(picture, shot, isCounted);
  const recovery = recoveryAt(subject, shot.atUs);
  const hasBricks = !level && now.some(({ down }) => down > 0);
  const isDrawn = hasBricks || level?.now.some(({ value }) => value > 0);
  const total = { number, size: LARGE, words: says, isBold: true };
  const whole = { number: written(shot.story.harm.total), words: `${subject.counted?.says ?? ''} ${period}` };
  const swatch = isDrawn ? { fill } : undefined;
  // The figure of a recovery covers only the end of what is drawn.
  const hasWhole = recovery !== undefined && hasBricks;
  return [
    { ...total, swatch: hasWhole ? undefined : swatch, ink: isSome ? fill : 'ink' },
    ...(recovery ? [] : [{ words: period, isJoined: true }]),
    ...ghostEntry(picture, shot),
    ...(hasWhole ? [{ ...whole, swatch }] : []),
    ...(hasBricks && stack.down !== stack.up ? [brickOf(stack.down)] : []),
  ];
}

function ghostEntry(picture: Picture, { atUs }: StoryShot): Entry[] {
  const { ghost, staged } = picture.subject;
  if (!ghost?.counted || !staged) return [];
  const total = numberAt(staged, staged.before, recoveryAt(picture.subject, atUs) ? 'figure' : 'total', atUs);
  const number = Number.isNaN(total) ? '' : written(total);
  const words = ghost.name === ghost.counted.says ? afterNumber(number, ghost.name) : ghost.name;
  if (ghostPath(picture)) return [{ swatch: DASHED, number, words }];
  return number === '' ? [] : [{ number, words }];
}

/** @param other the name of the run of the dashed line */
export function laneLegend(picture: Picture, shot: StoryShot, index: number, other: string): Entry[] {
  const { spec, now, ghost } = picture.lanes[index];
  const lastOf = (points: readonly LanePoint[]) => laneAt(points, shot.atUs / US_PER_S)?.value ?? null;
  const wordsOf = (value: number | null): string => {
    if (value === null) return '';
    if (index === 0) return Object.values(timeWords(value, now.unit)).join(' ');
    const reading = figureReading(spec, { ...now, line: [{ sec: 0, value }] }, 0);
    return `${reading?.number ?? ''} ${reading?.unit ?? ''}`.trim();
  };
  const [last, slowest] = [lastOf(now.line), lastOf(now.edge)];
  const time = index === 0 ? timeReading(picture, shot, now, shot.atUs) : null;
  const none = time === 'all fail' ? 'all fail now' : 'none now';
  const hasBand = now.edge.some(({ value }) => value > 0);
  const peak = highest([...now.line, ...now.edge].filter(({ sec }) => sec * US_PER_S >= picture.axis.fromUs));
  const swatch = { isLine: true, stroke: 'acc', thick: 2 } as const;
  const entries: (Entry | false)[] = [
    { words: spec.title, isBold: true, ink: 'ink' },
    last !== null && {
      swatch,
      number: wordsOf(last),
      words: index === 0 && !isNarrow(picture) ? 'median now' : 'now',
    },
    last === null && slowest === null && { words: none },
    hasBand &&
      slowest !== null && {
        swatch: { fill: 'acc', tint: 0.2, stroke: 'acc', thick: 0.75 },
        number: wordsOf(slowest),
        words: last === null ? 'longest wait now' : 'slowest',
      },
    !(isNarrow(picture) && (hasBand || ghost)) &&
      peak > PEAK * Math.max(last ?? 0, slowest ?? 0) && { words: `peak: ${wordsOf(peak)}`, ink: 'ink3' },
    ghost !== null && {
      swatch: { ...DASHED, isLine: true, stroke: 'ink2' },
      number: wordsOf(lastOf(ghost.line)),
      words: hasBand ? `slowest ${other}` : other,
    },
  ];
  return entries.filter((entry) => entry !== false);
}
