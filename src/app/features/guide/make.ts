/** Makes the slides of a guide from the bookmarks and inputs of a run, without changing the run. Pure. */
import { US_PER_S } from '../../../kernel/shared/time';
import type { SuggestedQuestion, Bookmark, Clip, InputLog } from '../../../protocol/messages';
import { currentBranch, sharedUntilUs } from '../../../run/shared/log';
import type { Fact, Goal, Stop } from '../../../scenario/formats/guides/guide';
import type { Moment } from '../../../scenario/formats/links/moment';
import { inputLabel } from '../../../scenario/text/input-label';
import { formatInput } from '../../../scenario/text/words';
import { formatSince } from '../../../drawing/text/format';
import { describeGoal } from './goals';

type Input = Clip['input'];
export type Question = NonNullable<Stop['question']>;

/** A time at which a guide can pause: at a bookmark, right before an input, or both. */
export interface SlideCandidate {
  us: number;
  bookmark?: Bookmark;
  input?: Input;
}

/** What the author has entered for a candidate slide. */
export interface SlideChoice {
  caption?: string;
  /** The text of the task, if the user is to perform the input. */
  task?: string;
  question?: Question;
  /** The answer that the run gave when the question was chosen. */
  right?: number;
  /** If its text is empty, one is generated from its aims. */
  goal?: Omit<Goal, 'fromSec'>;
  notes?: string;
}

/** Choices by the time of their candidate slide, in microseconds. */
export type SlideChoices = Readonly<Record<number, SlideChoice>>;

/** The user waits at most this many real seconds for the next slide. */
const MAX_WAIT_SEC = 12;

export function activeInputsOf(log: InputLog): Input[] {
  return currentBranch(log).inputs.filter(({ muted }) => !muted);
}

/** The candidate slides of the current branch, up to its last bookmark. */
export function slideCandidatesOf(log: InputLog): SlideCandidate[] {
  const bookmarks = (log.bookmarks ?? []).filter(
    ({ branch, us }) => us <= sharedUntilUs(log, branch, log.current),
  );
  const candidates = new Map<number, SlideCandidate>(
    bookmarks.map((bookmark) => [bookmark.us, { us: bookmark.us, bookmark }]),
  );
  const lastUs = Math.max(...candidates.keys());
  const inputs = activeInputsOf(log);
  for (const input of inputs) {
    const us = input.atUs - 1;
    // A task cannot express an end time, except for a spike. Simultaneous inputs are excluded: a task would reorder
    // them.
    const canBeTask =
      (input.untilUs === null || input.action === 'spike') &&
      inputs.every((one) => one === input || one.atUs !== input.atUs);
    if (canBeTask && us >= 0 && us < lastUs) candidates.set(us, { ...candidates.get(us), us, input });
  }
  return [...candidates.values()].sort((a, b) => a.us - b.us);
}

/** The candidates that become slides: those with a bookmark or a task. */
export function chosenSlides(log: InputLog, choices: SlideChoices): SlideCandidate[] {
  return slideCandidatesOf(log).filter(
    ({ us, bookmark }) => bookmark !== undefined || choices[us]?.task !== undefined,
  );
}

function taskOf(input: Input, says: string): Stop['task'] {
  const duration = input.untilUs === null ? '' : ` ${input.untilUs - input.atUs}us`;
  return {
    says: says.trim() || inputLabel(input),
    does: formatInput(input).replace(/^\S+ /, '') + duration,
  };
}

export function slidesOf(
  { log, knobs, seed, views, speed }: Pick<Moment, 'log' | 'knobs' | 'seed' | 'views' | 'speed'>,
  choices: SlideChoices,
): Stop[] {
  const candidates = chosenSlides(log, choices);
  const tasks = new Set(candidates.map(({ us, input }) => choices[us]?.task !== undefined && input));
  const lastUs = candidates.at(-1)?.us ?? 0;
  const inputs = activeInputsOf(log)
    .filter((input) => !tasks.has(input) && input.atUs <= lastUs)
    .map(formatInput);
  return candidates.map(({ us, bookmark, input }, i) => {
    const next = candidates[i + 1];
    const { caption = bookmark?.note ?? '', task, question, goal, notes = '' } = choices[us] ?? {};
    const hasPrompt = (input && task !== undefined) === true || (next && question) !== undefined;
    const minPace = ((next?.us ?? us) - us) / US_PER_S / MAX_WAIT_SEC;
    return {
      ...(i === 0 && { run: { knobs, seed, inputs } }),
      atSec: us / US_PER_S,
      caption: caption.trim() || `The run at ${formatSince(us)}.`,
      ...(views.length > 0 && { look: { views } }),
      ...(next && { pace: Number(Math.max(speed, minPace).toPrecision(2)) }),
      ...(input && task !== undefined && { task: taskOf(input, task) }),
      ...(next && question && { question: measuredFrom(us, question) }),
      ...(goal &&
        !hasPrompt && {
          goal: {
            ...goal,
            says: goal.says.trim() || describeGoal(goal.aims),
            fromSec: goalStartUs(log, candidates, us) / US_PER_S,
          },
        }),
      ...(notes.trim() !== '' && { notes }),
    };
  });
}

/** Identifies a question by the conditions of its answers, ignoring its text and the time of its slide. */
export function questionKey({ answers }: Question): string {
  return JSON.stringify(
    answers.map(({ when }) => when),
    (name, value: unknown) => (name === 'fromSec' ? undefined : value),
  );
}

/** Tells whether the author has marked the right answer, instead of the run deciding it. */
export function isAuthorGraded({ answers }: Question): boolean {
  return answers.some(({ when }) => when.some((fact) => 'isRight' in fact));
}

/** The question with its metrics measured from this slide on. */
function measuredFrom(us: number, { asks, answers }: Question): Question {
  const from = (fact: Fact): Fact => ('fromSec' in fact ? { ...fact, fromSec: us / US_PER_S } : fact);
  return { asks, answers: answers.map((answer) => ({ ...answer, when: answer.when.map(from) })) };
}

/**
 * Turns a task on or off, which can add or remove a slide. A question is judged at the next slide, so it is moved to
 * stay just before that slide, and its answer does not change.
 * @param task its text; undefined for no task
 */
export function withTask(
  log: InputLog,
  choices: SlideChoices,
  us: number,
  task: string | undefined,
): SlideChoices {
  const changed = { ...choices, [us]: { ...choices[us], task } };
  const [oldSlides, newSlides] = [chosenSlides(log, choices), chosenSlides(log, changed)];
  const previousUs = newSlides.findLast((candidate) => candidate.us < us)?.us;
  if (oldSlides.length === newSlides.length || previousUs === undefined) return changed;
  const [from, to] = task === undefined ? [us, previousUs] : [previousUs, us];
  const { question, right, ...rest } = changed[from] ?? {};
  if (!question || changed[to]?.question || changed[to]?.goal) return changed;
  return { ...changed, [from]: rest, [to]: { ...changed[to], question, right } };
}

/** A goal is measured from the first slide, or from just before the first input if that is earlier. */
export function goalStartUs(log: InputLog, candidates: readonly SlideCandidate[], us: number): number {
  const times = [
    ...candidates.map((candidate) => candidate.us),
    ...activeInputsOf(log).map(({ atUs }) => Math.max(0, atUs - 1)),
  ];
  const first = Math.min(...times);
  return first < us ? first : 0;
}

/**
 * Why a slide is not ready to be shared, if it is not.
 * @param suggestions the questions that have exactly one right answer at this slide
 */
export function slideProblem(
  { question, goal }: Partial<Stop> = {},
  suggestions: readonly SuggestedQuestion[] | undefined,
  number: number,
): string | undefined {
  const slideName = `slide ${number}`;
  if (goal?.aims.length === 0) return `Choose the goal of ${slideName}.`;
  if (goal?.knobs?.length === 0) return `Tick at least one setting for the goal of ${slideName}.`;
  if (!question) return undefined;
  if ([question.asks, ...question.answers.map(({ text }) => text)].some((text) => text.trim() === ''))
    return `Write the question of ${slideName}, and each of its answers.`;
  const hasClearAnswer =
    isAuthorGraded(question) ||
    !suggestions ||
    suggestions.some((one) => questionKey(one) === questionKey(question));
  return hasClearAnswer
    ? undefined
    : `The question of ${slideName} has no clear answer any more. Choose another.`;
}
