/** What a visitor has predicted and done in a guide: in words, and as a part of an address. Pure. */
import type { Guide } from '../../scenario/guide';
import { guideRevision } from '../../scenario/revision';
import type { GuideState } from './store';

type Work = Pick<GuideState, 'guesses' | 'done'>;
type Judged = Work & Pick<GuideState, 'right'>;

export interface Verdict {
  /** The question or the task. */
  about: string;
  outcome: 'good' | 'bad' | 'skipped';
  says: string;
}

/** The verdict on the question of a stop; null until the run has given one. */
export function verdictOf({ stops }: Guide, index: number, { guesses, right }: Judged): Verdict | null {
  const [question, held, guess] = [stops[index]?.question, right[index], guesses[index]];
  if (!question || !held) return null;
  const about = question.asks;
  const quoted = (i: number): string => `“${question.answers[i]?.text ?? ''}”`;
  const truth = held.length > 0 ? `The run shows ${held.map(quoted).join(' and ')}.` : 'No answer came true.';
  if (guess === undefined) return { about, outcome: 'skipped', says: `No guess. ${truth}` };
  if (held.includes(guess)) return { about, outcome: 'good', says: `You were right: ${quoted(guess)}.` };
  return { about, outcome: 'bad', says: `You guessed ${quoted(guess)}. ${truth}` };
}

/** A verdict for each question and each task. */
export function verdictsOf(guide: Guide, work: Judged): Verdict[] {
  return guide.stops.flatMap(({ question, task }, i) => {
    const verdicts: Verdict[] = [];
    if (question)
      verdicts.push(
        verdictOf(guide, i, work) ?? { about: question.asks, outcome: 'skipped', says: 'Skipped.' },
      );
    if (task && work.done.includes(i)) verdicts.push({ about: task.says, outcome: 'good', says: 'Done.' });
    else if (task) verdicts.push({ about: task.says, outcome: 'skipped', says: 'Left to the guide.' });
    return verdicts;
  });
}

/** `1 of 2 predictions right, 1 of 1 task done`; empty for a guide that asks for nothing. */
export function scoreOf(guide: Guide, work: Judged): string {
  const part = (good: number, all: number, thing: string, how: string): string[] =>
    all === 0 ? [] : [`${String(good)} of ${String(all)} ${thing}${all === 1 ? '' : 's'} ${how}`];
  const { stops } = guide;
  const right = stops.filter((_, i) => verdictOf(guide, i, work)?.outcome === 'good');
  return [
    ...part(right.length, stops.filter(({ question }) => question).length, 'prediction', 'right'),
    ...part(work.done.length, stops.filter(({ task }) => task).length, 'task', 'done'),
  ].join(', ');
}

export function resultText(guide: Guide, work: Judged): string {
  const lines = verdictsOf(guide, work).map(({ about, says }) => `- ${about}\n  ${says}`);
  return [guide.title, scoreOf(guide, work), ...lines].join('\n');
}

/** For each stop the number of the guess, or 0, and `y` or `n` for the task. It holds no verdict: the run gives that. */
export function workCode({ stops }: Guide, { guesses, done }: Work): string {
  return stops.map((_, i) => `${String((guesses[i] ?? -1) + 1)}${done.includes(i) ? 'y' : 'n'}`).join('');
}

/** What follows the work in a link. A lab's guide may be rewritten; an own one is in the link itself. */
export function revisionCode(guide: Guide): string {
  return guide.id === 'own' ? '' : `.${guideRevision(guide)}`;
}

/** @returns null when the code does not fit the guide */
export function readWork({ stops }: Guide, code: string): Work | null {
  if (code.length !== 2 * stops.length || !/^(\d[yn])+$/.test(code)) return null;
  const guesses: Record<number, number> = {};
  const done: number[] = [];
  for (const [i, { question, task }] of stops.entries()) {
    const [number, isDone] = [Number(code[2 * i]), code[2 * i + 1] === 'y'];
    if (number > (question?.answers.length ?? 0) || (isDone && !task)) return null;
    if (number > 0) guesses[i] = number - 1;
    if (isDone) done.push(i);
  }
  return { guesses, done };
}
