/** Opens a slide, for the page and for `check`: its lab, the start of its run, and whether both are as they were saved. */
import { loadLesson } from '../../labs/lessons';
import type { Lesson } from '../../scenario/lab/lesson';
import { labRevision } from '../../scenario/formats/revision';
import { slideSetup, slideUs, type RunSlide } from '../../scenario/formats/talks/talk';
import type { Lab, Opening } from '../../scenario/lab/types';
import { savedVariantId } from '../../scenario/lab/variants';
import type { RunSpec } from '../session';
import { createLog } from './log';
import { isSameRun, labAtRevision, labNamedIn } from './saved-moment';

export interface SlideLab {
  /** The lab as it is today. */
  home: { id: string; lab: Lab; revision: string };
  /** The lab with the scenario for which the slide was made. */
  lab: Lab;
  lesson: Lesson | null;
  /** That scenario still exists. */
  isKnown: boolean;
}

/** Null when there is no such lab. @throws Error when it cannot be loaded now */
export async function findSlideLab({
  lab: id,
  scenario: own,
  revision,
}: Pick<RunSlide, 'lab' | 'scenario' | 'revision'>): Promise<SlideLab | null> {
  const scenario = own ?? null;
  const [today, lesson] = await Promise.all([labNamedIn({ lab: id, scenario }), loadLesson(id)]);
  if (!today) return null;
  const home = { id, lab: today, revision: labRevision(today) };
  const made = await labAtRevision({ lab: id, scenario, revision: revision ?? home.revision }, today);
  return { home, lab: made ?? today, lesson, isKnown: made !== null };
}

/** The run of a slide, and its position in that run. */
export function slideStart(
  lab: Lab,
  slide: RunSlide,
): { spec: RunSpec; at: { branch: string; us: number; events: number } } {
  const { inputs, ...setup } = slideSetup(lab, slide);
  const log = createLog(inputs);
  return {
    spec: {
      ...setup,
      log,
      variant: savedVariantId(lab, slide.variant, slide.lesson?.step),
      numbers: slide.numbers,
    },
    at: { branch: log.current, us: slideUs(slide), events: slide.events ?? Number.MAX_SAFE_INTEGER },
  };
}

/** Whether a run has reached the state in which the slide was added. A hand-written slide has nothing to compare. */
export function isAsSaved(slide: RunSlide, reached: { us: number; events: number; hash: string }): boolean {
  const { hash = null, events } = slide;
  return events === undefined || isSameRun({ hash, us: slideUs(slide), events }, reached);
}

/** The nodes and groups that a lab must have to show a layout. */
export function cardsNeededBy({ cards = [], rows = [], crowd = [], opened = [] }: Opening): string[] {
  return [...cards, ...rows.flat(), ...crowd, ...opened.map(({ id }) => id)];
}
