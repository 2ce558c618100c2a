/** A server's answers in an election, in the lines that its row has. Pure. */
import type { ElectionPicture, VoteAnswer, VoteCount } from '../../../nodes/serving/view';

export interface AnswerLine {
  marks: { isYes: boolean; text: string }[];
  why: string;
}

/** More candidates are counted instead of named. */
const MOST_NAMES = 2;

/**
 * Each answer has a line. Where lines are short, the first answers share one, which has the reason of the last of them.
 * @param candidates their number; with one, a refusal needs no name
 */
export function linesOf(answers: readonly VoteAnswer[], lines: number, candidates: number): AnswerLine[] {
  const sharing = Math.max(1, answers.length - lines + 1);
  const groups = [answers.slice(0, sharing), ...answers.slice(sharing).map((answer) => [answer])];
  const markOf = (isYes: boolean, to: readonly string[]): AnswerLine['marks'] => {
    const names = to.length > MOST_NAMES ? `${to.length} ${isYes ? 'servers' : 'others'}` : to.join(' ');
    return to.length === 0 ? [] : [{ isYes, text: isYes ? names : candidates === 1 ? 'no' : `not ${names}` }];
  };
  return groups.map((group) => {
    const named = (isYes: boolean): string[] => group.flatMap((one) => (one.isYes === isYes ? one.to : []));
    const last = group.at(-1);
    // A reason that is not the same for all names says whom it is for.
    const isShared = last !== undefined && named(last.isYes).length === last.to.length;
    const why = isShared || !last ? (last?.why ?? '') : `${last.to[0]}: ${last.why}`;
    return { marks: [...markOf(true, named(true)), ...markOf(false, named(false))], why };
  });
}

/** A line that has only a vote says whom it is for. A vote for oneself needs no reason. */
export function spelledOut(line: AnswerLine, voter: string): AnswerLine {
  const mark = line.marks.at(0);
  if (!mark?.isYes || line.marks.length > 1) return line;
  const isOwn = mark.text === voter && line.why.endsWith('for itself');
  return {
    marks: [{ isYes: true, text: `for ${isOwn ? 'itself' : mark.text}` }],
    why: isOwn ? '' : line.why,
  };
}

export function votesOf({ seats }: VoteCount): number {
  return seats.filter(({ state }) => state === 'counted').length;
}

/**
 * The counts with seats, and the others. The candidate at which the next step happens always has its seats.
 * @param isTight a second count would take the place of the words beside the first
 */
export function talliesOf(
  { counts, note }: Pick<ElectionPicture, 'counts' | 'note'>,
  next: string | null | undefined,
  isTight: boolean,
) {
  const sorted = counts.toSorted((a, b) => votesOf(b) - votesOf(a));
  const most = isTight && (note.isAlarm || counts.length > 2) ? 1 : 2;
  const wanted = sorted.findIndex(({ candidate }) => candidate === next);
  if (wanted >= most) sorted.splice(most - 1, 0, ...sorted.splice(wanted, 1));
  return { shown: sorted.slice(0, most), rest: sorted.slice(most) };
}

/** All answers in a sentence. */
export function sayAnswers(id: string, answers: readonly VoteAnswer[]): string {
  const parts = answers.map(
    ({ isYes, to, why }) => `${isYes ? 'votes for' : 'refuses'} ${to.join(', ')}${why && ` (${why})`}`,
  );
  return `${id} ${parts.join(', and ')}`;
}
