/** Grades the user's predictions, tasks and goals in a guide, and formats the result as text. */
import { triedWords, type Guide, type OnCall } from '../../../scenario/formats/guides/guide';
import { ENDING, verdictWords } from '../../../scenario/formats/guides/guide-goal';
import type { GuideState } from '../../state/guide';
import { describeKnobs } from './knob-specs';

type GradedWork = Pick<GuideState, 'guesses' | 'done' | 'tries' | 'right' | 'judged' | 'acts'>;

export interface GuideVerdict {
  /** The question or the task. */
  about: string;
  outcome: 'good' | 'bad' | 'skipped';
  /** The feedback sentence. */
  says: string;
  /** The same in several lines, where each has an outcome of its own. */
  lines?: readonly GuideVerdict[];
}

/** The verdict on the question of a slide; null until the run has given one. */
export function verdictOf(
  { stops }: Guide,
  index: number,
  { guesses, right: correctAnswers }: GradedWork,
): GuideVerdict | null {
  const [question, correct, guess] = [stops[index]?.question, correctAnswers[index], guesses[index]];
  if (!question || !correct) return null;
  const about = question.asks;
  const quoted = (i: number): string => `“${question.answers[i]?.text ?? ''}”`;
  const isSetByAuthor = question.answers.some(({ when }) => when.some((fact) => 'isRight' in fact));
  const answerText =
    correct.length > 0
      ? `${isSetByAuthor ? 'The right answer is' : 'The run shows'} ${correct.map(quoted).join(' and ')}.`
      : 'No answer came true.';
  if (guess === undefined) return { about, outcome: 'skipped', says: `No guess. ${answerText}` };
  if (correct.includes(guess)) return { about, outcome: 'good', says: `You were right: ${quoted(guess)}.` };
  return { about, outcome: 'bad', says: `You guessed ${quoted(guess)}. ${answerText}` };
}

function responsesVerdict({ acts }: OnCall, { acts: tried = [], right }: GradedWork): GuideVerdict {
  const [about, effectiveActs] = ['End the outage.', right[ENDING] ?? []];
  if (tried.length === 0) return { about, outcome: 'skipped', says: 'Not tried.' };
  const outcome = tried.some((i) => effectiveActs.includes(i)) ? 'good' : 'bad';
  const lines = tried.map((i): GuideVerdict => ({
    about,
    outcome: effectiveActs.includes(i) ? 'good' : 'bad',
    says: triedWords(acts, [i], effectiveActs),
  }));
  return { about, outcome, says: `${triedWords(acts, tried, effectiveActs)}.`, lines };
}

/** A verdict for each question, task and goal, and for the responses to an outage. */
export function verdictsOf(guide: Guide, work: GradedWork): GuideVerdict[] {
  return guide.stops.flatMap(({ question, task, goal, onCall }, i) => {
    const verdicts: GuideVerdict[] = [];
    if (question)
      verdicts.push(
        verdictOf(guide, i, work) ?? { about: question.asks, outcome: 'skipped', says: 'Skipped.' },
      );
    if (task && work.done.includes(i)) verdicts.push({ about: task.says, outcome: 'good', says: 'Done.' });
    else if (task) verdicts.push({ about: task.says, outcome: 'skipped', says: 'Left to the guide.' });
    const [judged, knobs = {}] = [work.judged[i], work.tries[i]];
    if (goal && judged) {
      const says = `${verdictWords(goal, judged)} Settings: ${describeKnobs(knobs) || 'none'}.`;
      verdicts.push({ about: goal.says, outcome: judged.isMet ? 'good' : 'bad', says });
    } else if (goal) verdicts.push({ about: goal.says, outcome: 'skipped', says: 'Not tried.' });
    return onCall ? [...verdicts, responsesVerdict(onCall, work)] : verdicts;
  });
}

/** `1 of 2 predictions right, 1 of 1 task done`; empty for a guide that asks for nothing. */
export function scoreOf(guide: Guide, work: GradedWork): string {
  const scorePhrase = (successCount: number, all: number, noun: string, outcomeWord: string): string[] =>
    all === 0 ? [] : [`${successCount} of ${all} ${noun}${all === 1 ? '' : 's'} ${outcomeWord}`];
  const { stops } = guide;
  const correctSlides = stops.filter((_, i) => verdictOf(guide, i, work)?.outcome === 'good');
  const onCallSlides = stops.flatMap(({ onCall }) => onCall ?? []);
  const causesFound = correctSlides.filter(({ onCall }) => onCall).length;
  const outagesEnded = onCallSlides.filter(
    (onCall) => responsesVerdict(onCall, work).outcome === 'good',
  ).length;
  const predictions = stops.filter(({ question, onCall }) => question && !onCall).length;
  return [
    ...scorePhrase(correctSlides.length - causesFound, predictions, 'prediction', 'right'),
    ...scorePhrase(causesFound, onCallSlides.length, 'cause', 'found'),
    ...scorePhrase(outagesEnded, onCallSlides.length, 'outage', 'ended'),
    ...scorePhrase(work.done.length, stops.filter(({ task }) => task).length, 'task', 'done'),
    ...scorePhrase(
      Object.values(work.judged).filter(({ isMet }) => isMet).length,
      stops.filter(({ goal }) => goal).length,
      'goal',
      'met',
    ),
  ].join(', ');
}

/** The result as text for an email. The link follows the score, where the class results page looks for it. */
export function resultText(
  guide: Guide,
  work: GradedWork,
  senderLines: readonly string[] = [],
  link: readonly string[] = [],
): string {
  const lines = verdictsOf(guide, work).map(({ about, says }) => `- ${about}\n  ${says}`);
  return [guide.title, ...senderLines, scoreOf(guide, work), ...link, ...lines].join('\n');
}
