/** Loads the labs of a talk's slides, and fits each slide to its lab. */
import { loadLesson } from '../../../labs/lessons';
import type { Checked } from '../../../patterns/reading/checked';
import { labAtRevision, labNamedIn } from '../../../run/history/saved-moment';
import type { Guide } from '../../../scenario/guide';
import type { Lesson } from '../../../scenario/lesson';
import { labRevision } from '../../../scenario/revision';
import { guideOfTalk, isRunSlide, type RunSlide, type Talk } from '../../../scenario/talk';
import type { Lab, Opening } from '../../../scenario/types';
import { needsId } from '../../../scenario/variants';
import { lessonLayout } from '../../state/lesson/layout';
import type { OriginalLab } from '../../state/run/start';
import { defaultViews, TOPOLOGY } from '../../state/view-choice';

export interface SlideLab {
  home: OriginalLab;
  /** The lab with the scenario for which the slide was made. */
  lab: Lab;
  lesson: Lesson | null;
  /** That scenario still exists. */
  isKnown: boolean;
}

export interface LoadedTalk {
  guide: Guide;
  /** By the index of the slide; null for a title slide. Slides of one lab share one object. */
  labs: readonly (Checked<SlideLab> | null)[];
}

export const LAB_NOT_LOADED = 'Its lab could not be loaded: check the network, and reload the page.';

async function loadSlideLab({ lab: id, scenario: own, revision }: RunSlide): Promise<Checked<SlideLab>> {
  const scenario = own ?? null;
  try {
    const [today, lesson] = await Promise.all([labNamedIn({ lab: id, scenario }), loadLesson(id)]);
    if (!today) return { ok: false, problem: `There is no lab called ${id}.` };
    const home = { id, lab: today, revision: labRevision(today) };
    const made = await labAtRevision({ lab: id, scenario, revision: revision ?? home.revision }, today);
    return { ok: true, value: { home, lab: made ?? today, lesson, isKnown: made !== null } };
  } catch {
    return { ok: false, problem: LAB_NOT_LOADED };
  }
}

/** Tells whether the lab has all that a picture names. It may have changed since the slide was made. */
function fits(picture: Opening, { scenario, views }: Lab): boolean {
  const { cards = [], rows = [], crowd = [], opened = [] } = picture;
  const names = new Set(scenario.nodes.flatMap(({ id, group }) => [id, group]));
  return (
    [...cards, ...rows.flat(), ...crowd, ...opened.map(({ id }) => id)].every((id) => names.has(id)) &&
    defaultViews(picture).every((id) => id === TOPOLOGY || views.includes(id))
  );
}

function withPicture(slide: RunSlide, { lab, lesson }: SlideLab): RunSlide {
  const ofLesson = lesson && slide.lesson ? lessonLayout(lesson, slide.lesson.step) : undefined;
  const ofVariant = lesson?.variants?.list.find((one) => needsId(one) && one.id === slide.variant)?.diagram;
  const picture = [slide.look?.picture, ofVariant, ofLesson].find((one) => one && fits(one, lab));
  return { ...slide, look: { ...slide.look, picture } };
}

export async function loadSlideLabs({ title, slides }: Talk): Promise<LoadedTalk> {
  const loads = new Map<string, Promise<Checked<SlideLab>>>();
  const labs = await Promise.all(
    slides.map(async (slide) => {
      if (!isRunSlide(slide)) return null;
      const key = JSON.stringify([slide.lab, slide.revision, slide.scenario]);
      const load = loads.get(key) ?? loadSlideLab(slide);
      loads.set(key, load);
      return load;
    }),
  );
  const fitted = slides.map((slide, index) => {
    const lab = labs[index];
    return isRunSlide(slide) && lab?.ok ? withPicture(slide, lab.value) : slide;
  });
  return { guide: guideOfTalk({ title, slides: fitted }), labs };
}
