/** What the chart is about: the harm that it counts, its lanes, and the run with which a beat compares it. */
import type { BeatAsk, StagedBeat } from '../../../protocol/messages';
import { beatsOf, countedOf, type Beat, type Beats, type Counted } from '../../../scenario/beats';
import type { ChartSpec, Lab } from '../../../scenario/types';
import { namesOf, troubleOf } from '../../state/beats/line';
import type { WatchedMend } from '../../state/resilience/opened';
import { lanesOf } from './lanes';

export interface Subject {
  /** The lab's own harm; null for failed requests. */
  counted: Counted | null;
  lanes: readonly ChartSpec[];
  /** The beat on screen, and the label of its band. */
  staged: StagedBeat | null;
  trouble: string;
  /** Which beat of a cure it is; null for those of a protocol. */
  beat: Beat['id'] | null;
  ghost: {
    ask: BeatAsk;
    /** Null where the chart does not count what the beat compares. */
    counted: Counted | null;
    name: string;
  } | null;
  /** The same run without the mend that is being watched. */
  unmended?: WatchedMend['ghost'];
}

/** In one of the steps, the columns above the axis are not the answers. All steps have the same lanes. */
const lacksAnswers = (beats: Beats): boolean =>
  beatsOf(beats).some(
    ({ id, now }) => (countedOf(beats, id, now.figure)?.opposite?.says ?? 'answered') !== 'answered',
  );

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
  const lanes = lab ? lanesOf(lab, caches, beats !== null && lacksAnswers(beats)) : [];
  if (!beat || !staged) return { counted, lanes, staged, trouble: '', beat: null, ghost: null };
  const other = countedOf(beats, beat.id, beat.before.figure);
  const ghost = {
    ask: { beats, index: staged.index, press: staged.press },
    counted: other,
    name: other && other.says !== counted?.says ? other.says : namesOf(beats, beat).before,
  };
  return {
    counted,
    lanes,
    staged,
    trouble: troubleOf(beats, staged),
    beat: 'harm' in beats ? beat.id : null,
    ghost: beat.id === 'break' ? null : ghost,
  };
}
