/** Opens and runs a slide as the page does. Each fault says what is wrong, and what to do. */
import { YOUR_FAULTS } from '../../compare/shared/comparison';
import { curvePlanOf } from '../../compare/shared/curve';
import { numberProblem } from '../../compare/shared/numbers';
import { planOf } from '../../compare/shared/plan';
import { inputProblem } from '../../kernel/faults/input-check';
import { finalSettings } from '../../library/variant';
import { alarmIn } from '../../library/watchdog';
import { factHolds } from '../../run/grading/facts';
import { seekStored } from '../../run/stored-position';
import { GoalJudge } from '../../run/grading/goal';
import { createSessionFor, HEADLESS, runToCompletion } from '../../run/grading/run-guide';
import { findSlideLab, isAsSaved, slideStart, type SlideLab } from '../../run/shared/saved-slide';
import { Session } from '../../run/session';
import { applyKnobs, buildModel } from '../../scenario/model/build';
import { stopSetup, stopUs, type Guide } from '../../scenario/formats/guides/guide';
import type { OwnGuide } from '../../scenario/formats/guides/guide-file';
import { builtIn, loadParts } from '../../scenario/model/parts';
import { slideSetup, slideUs, type RunSlide } from '../../scenario/formats/talks/talk';
import { onNodes } from '../../scenario/model/targets';
import type { Lab } from '../../scenario/lab/types';
import { savedVariantProblem } from '../../scenario/lab/variant-id';
import { omissionsOf, variantLessonOf } from '../../scenario/lab/variants';
import { namingOfModel } from '../../scenario/text/input-label';
import { formatInput } from '../../scenario/text/words';
import { describeUnknownLab, findLookFaults, findUnknownNames } from './names';

/** The faults that `find` returns, or the error that it throws. */
function orError(advice: string, find: () => string[]): string[] {
  try {
    return find();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return [`${alarmIn(error)?.message ?? error.message} ${advice}`];
  }
}

/** The page hides the views that the variant on screen does not use. */
function findHiddenViews(slide: RunSlide, { lab, home, lesson: today }: SlideLab): string[] {
  const lesson = variantLessonOf(lab, home.lab, today);
  if (!lesson?.variants) return [];
  const settings = finalSettings(builtIn, { ...slideSetup(lab, slide), untilUs: slideUs(slide) });
  const { unused } = omissionsOf(lesson, settings, slide.variant);
  return (slide.look?.views ?? [])
    .filter((id) => unused?.views.includes(id))
    .map(
      (id) =>
        `The view ${id} is hidden with these settings (look.views). Choose another view, or other settings.`,
    );
}

function findRunFaults(slide: RunSlide, found: SlideLab): string[] {
  const { lab, isKnown } = found;
  const { spec, at } = slideStart(lab, slide);
  const session = new Session(builtIn, spec, HEADLESS);
  seekStored(session, at.us, at.events);
  const isSame = isAsSaved(slide, {
    us: session.playheadUs,
    events: session.sim.world.events,
    hash: session.sim.hashHex(),
  });
  // The author of a recorded slide has seen what its inputs do.
  const isRecorded = isSame && slide.events !== undefined;
  const faults = session.branch.inputs.flatMap((input) => {
    const reason =
      inputProblem(session.model, input) ?? (isRecorded ? undefined : session.refusals.reasonFor(input.id));
    const advice =
      onNodes(session.model, [input])[0].target === input.target
        ? 'Correct it, or remove it.'
        : 'In a slide, name single nodes in place of a group or zone.';
    return reason === undefined || input.muted
      ? []
      : `The input "${formatInput(input)}" has no effect: ${reason} ${advice}`;
  });
  if (isKnown && !isSame)
    faults.push(
      'The run differs from the one that was saved. Add the slide again, or remove its events and hash.',
    );
  return [...faults, ...findLookFaults(slide, lab, session.model), ...findHiddenViews(slide, found)];
}

/** Only a declared column can be checked here. The page makes the others from the slide's run. */
function findCurveFaults(
  { compare, curve, numbers }: RunSlide,
  { home: { lab }, lesson }: SlideLab,
): string[] {
  if (!curve) return [];
  if (!compare)
    return ['Only a slide with “compare” has a curve. Add that field, or remove the field curve.'];
  if (!lesson?.variants || curve.situation === YOUR_FAULTS) return [];
  const naming = namingOfModel(buildModel(builtIn, lab.scenario));
  const checked = curvePlanOf(planOf({ lab, lesson, variants: lesson.variants, naming }, { numbers }), curve);
  return checked.ok ? [] : [`${checked.problem} Correct the field curve, or remove it.`];
}

async function findFaultsIn(found: SlideLab, slide: RunSlide): Promise<string[]> {
  const { lab, home, lesson, isKnown } = found;
  await loadParts(lab.scenario, lab.invariants);
  const variantProblem = savedVariantProblem(slide, lesson);
  const ofSettings = Object.entries(slide.knobs ?? {}).flatMap(([target, value]) =>
    orError('Correct it in knobs, or remove it.', () => {
      applyKnobs(builtIn, lab.scenario, { [target]: value });
      return [];
    }),
  );
  return [
    isKnown
      ? []
      : `There is no revision ${slide.revision ?? ''} of ${home.id}. Write ${home.revision} for the lab of today.`,
    variantProblem === null ? [] : `${variantProblem} Correct the field, or remove it.`,
    findCurveFaults(slide, found),
    Object.entries(slide.numbers ?? {}).flatMap(([id, value]) => {
      const problem = slide.compare
        ? numberProblem(lesson ?? {}, id, value)
        : 'Only a slide with “compare” has numbers.';
      return problem === null ? [] : `${problem} Correct the field numbers, or remove it.`;
    }),
    ofSettings,
    orError('The slide cannot run until that is corrected.', () =>
      ofSettings.length > 0
        ? findLookFaults(slide, lab, buildModel(builtIn, lab.scenario))
        : findRunFaults(slide, found),
    ),
  ].flat();
}

export async function findSlideFaults(slide: RunSlide): Promise<string[]> {
  const found = await findSlideLab(slide);
  return found ? findFaultsIn(found, slide) : [describeUnknownLab(slide.lab)];
}

/** The run judges a question at the next slide. */
function findQuestionFaults(lab: Lab, guide: Guide, index: number): string[] {
  const { answers } = guide.stops[index].question ?? {};
  if (!answers) return [];
  const session = createSessionFor(builtIn, lab, guide, index + 1);
  session.advance(stopUs(guide.stops[index + 1]));
  // Every fact is read, so that a wrong name shows in a wrong answer too.
  const right = answers.filter(({ when }) => when.map((fact) => factHolds(session, fact)).every(Boolean));
  const nodes = answers.flatMap(({ node }) => node ?? []);
  return [
    ...findUnknownNames('node', 'question', nodes, [...session.model.groups.keys()]),
    ...(right.length > 0
      ? []
      : ['No answer of its question is right in this run. Correct their facts, or add an answer.']),
  ];
}

export async function findGuideSlideFaults(own: OwnGuide, index: number): Promise<string[]> {
  const source = { lab: own.lab, revision: own.revision, scenario: own.scenario ?? undefined };
  const found = await findSlideLab(source);
  if (!found) return [describeUnknownLab(own.lab)];
  const guide = { ...own, id: 'own' };
  const { atSec, caption, look, goal } = own.stops[index];
  const { knobs, seed, inputs } = stopSetup(found.lab, guide, index);
  const faults = await findFaultsIn(found, { ...source, knobs, seed, inputs, atSec, caption, look });
  if (faults.length > 0) return faults;
  return orError(`Correct its ${goal ? 'goal' : 'question'}.`, () => {
    if (goal) runToCompletion(new GoalJudge(builtIn, found.lab, guide, index).judge({}));
    return findQuestionFaults(found.lab, guide, index);
  });
}
