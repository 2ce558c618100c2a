/** What the chart is about: the harm that it counts, its lanes, and the run with which a beat compares it. */
import type { BeatAsk, StagedBeat } from '../../../protocol/messages';
import {
  beatsOf,
  countedOf,
  isCost,
  WATCHED_SEC,
  type Beat,
  type Beats,
  type Counted,
} from '../../../scenario/beats';
import type { LaneSpec } from '../../../scenario/chart-spec';
import type { Lab } from '../../../scenario/types';
import { namesOf, troubleOf } from '../../state/beats/line';
import type { WatchedMend } from '../../state/resilience/opened';
import { lanesOf } from './lanes';

export interface Subject {
  /** The lab's own harm; null for failed requests. */
  counted: Counted | null;
  /** What is counted is a cost, and no harm. */
  isCost: boolean;
  /** The lab's harm, or what this step counts, is the time of slow answers. */
  isAboutTime?: boolean;
  lanes: readonly LaneSpec[];
  /** The steps have the axis of the longest, so that they can be compared. */
  longestUs: number;
  /** The beat on screen, and the label of its band. */
  staged: StagedBeat | null;
  trouble: string;
  /** Which beat of a cure it is; null for those of a protocol. */
  beat: Beat['id'] | null;
  /** The words for the figure that the outcome of a cure compares in place of the totals. */
  recovery?: string;
  ghost: {
    ask: BeatAsk;
    /** Null where the chart does not count what the beat compares. */
    counted: Counted | null;
    name: string;
  } | null;
  /** The same run without the mend that is being watched. */
  unmended?: WatchedMend['ghost'];
}

/** The time from the press to the pause, in the longest step. A far longer third step would squeeze the other two. */
function longestUsOf(beats: Beats, pace: number, index: number): number {
  const secs = beatsOf(beats).map(({ words, now }) =>
    Math.min(words?.atSec ?? Infinity, now.figure.toSec ?? WATCHED_SEC * pace),
  );
  const [first, all] = [Math.max(...secs.slice(0, 2)), Math.max(...secs)];
  return Math.round((index < 2 && all > 2 * first ? first : all) * 1e6);
}

/** @param left the beat that an act has left. Its picture stays, so a rival or a broken rule stays what is counted. */
export function subjectOf(
  lab: Lab | null,
  caches: readonly string[],
  beats: Beats | null,
  staged: StagedBeat | null,
  left = 0,
): Subject {
  const stays = beats !== null && (!('harm' in beats) || beats.cure.rival !== undefined);
  const beat = beats && beatsOf(beats)[staged?.index ?? (stays ? left : 0)];
  const counted = beat ? countedOf(beats, beat.id, beat.now.figure) : null;
  const cured = beats && 'harm' in beats ? beats : null;
  const row = beat?.id === 'price' ? cured?.price.row : undefined;
  const lanes = lab ? lanesOf({ ...lab, figure: row ?? lab.figure }, caches) : [];
  const isAboutTime = [counted, cured?.harm].some((one) => one?.metric === 'responseTimeMs');
  const rows = { counted, isAboutTime, lanes };
  if (!beat || !staged)
    return { ...rows, isCost: false, longestUs: 0, staged, trouble: '', beat: null, ghost: null };
  const other = countedOf(beats, beat.id, beat.before.figure);
  const { before } = namesOf(beats, beat);
  const ghost = {
    ask: { beats, index: staged.index, press: staged.press },
    counted: other,
    // Without a harm to count, the outline is that of the answers.
    name: !other ? `answers ${before}` : other.says !== counted?.says ? other.says : before,
  };
  return {
    ...rows,
    isCost: isCost(beats, beat.id),
    longestUs: longestUsOf(beats, lab?.scenario.pace ?? 1, staged.index),
    staged,
    trouble: troubleOf(beats, staged),
    beat: 'harm' in beats ? beat.id : null,
    recovery: beat.id === 'cure' ? cured?.cure.recovery : undefined,
    ghost: beat.id === 'break' ? null : ghost,
  };
}

/** The words for the figure of a recovery while the line tells it; else the totals are compared. */
export function recoveryAt({ staged, recovery }: Subject, us: number): string | undefined {
  return staged && us >= staged.toldUs && us <= staged.endUs ? recovery : undefined;
}
