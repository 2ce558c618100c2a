/** The results of exercises in the table of a class. It makes no runs: the host brings the check. */
import type { CollectedResults } from '../../run/shared/class-results';
import { tableBy, type Cell, type ClassTable, type Sender } from '../../scenario/formats/results/class-table';
import { oneLine } from '../../scenario/formats/results/guide-result';
import { isAlarm } from '../../nodes/own-code/shared/watchdog';
import { codeResultPath, readCodeResult, type CodeResult } from './result';
import { withTerms } from './terms';
import { TITLES } from './titles';
import type { Checking, CheckOptions, CheckPlan } from './types';

type Handed = Sender & CodeResult;
type Mark = Omit<Cell, 'knobs'>;
type Check = (plan: CheckPlan, options: CheckOptions) => Promise<Checking>;

async function handedIn({
  exercises,
  unread,
}: CollectedResults): Promise<{ handed: Handed[]; copies: Handed[] }> {
  const [handed, copies]: Handed[][] = [[], []];
  for (const { result, place, isQuoted } of exercises) {
    const read = result && (await readCodeResult(result));
    if (!read) {
      if (!isQuoted)
        unread.push(
          `${place}: a link to an exercise, without a result. If a student has sent it, ask for the link under “Hand in”.`,
        );
    } else if (!read.ok) unread.push(`${place}: the result was not read: ${read.problem}`);
    else if (!TITLES.some(({ id }) => id === read.value.exercise))
      unread.push(oneLine(`${place}: there is no exercise called ${read.value.exercise}.`));
    else {
      const path = await codeResultPath(read.value);
      (handed.some((one) => one.path === path) ? copies : handed).push({ ...read.value, place, path });
    }
  }
  return { handed, copies };
}

/** A table shows no faults, so the check ends before it shrinks them. */
async function markOf({ exercise, program }: CheckPlan, check: Check): Promise<Mark> {
  let isShrinking = false;
  const onChange = ({ phase }: Checking): void => {
    isShrinking ||= phase === 'shrinking';
  };
  try {
    const { verdict, says, failure } = await check(
      // Whoever hands in does not set the terms.
      { exercise, program: withTerms(program, {}) },
      { onChange, isStopped: () => isShrinking },
    );
    if (verdict === 'passed') return { outcome: 'good', says: `passed: ${says}` };
    return {
      outcome: 'bad',
      says: failure ? `not passed with seed ${failure.seed}: ${failure.says}` : `not passed: ${says}`,
    };
  } catch (error) {
    if (error instanceof Error && isAlarm(error.message))
      return { outcome: 'bad', says: `not passed: ${error.message}` };
    throw error;
  }
}

/**
 * A table for each exercise. What cannot be read or checked is added to `unread`.
 * @param onWay called with the share that is done
 */
export async function exerciseTables(
  gathered: CollectedResults,
  check: Check,
  onWay?: (share: number) => void,
): Promise<ClassTable[]> {
  const { handed, copies } = await handedIn(gathered);
  const marks = new Map<string, Mark>();
  const marked: (Handed & { mark: Mark })[] = [];
  for (const [i, one] of handed.entries()) {
    const key = JSON.stringify([one.exercise, one.program]);
    try {
      const mark = marks.get(key) ?? (await markOf(one, check));
      marks.set(key, mark);
      marked.push({ ...one, mark });
    } catch (error) {
      const why = error instanceof Error ? error.message : '';
      gathered.unread.push(oneLine(`${one.place}: the code of “${one.name}” was not checked. ${why}`));
    }
    onWay?.((i + 1) / handed.length);
  }
  return TITLES.flatMap(({ id, title }, index) => {
    const isOwn = ({ exercise }: Handed): boolean => exercise === id;
    if (!marked.some(isOwn)) return [];
    return tableBy(
      `Exercise ${index + 1}, ${title}`,
      [{ kind: 'Goal', says: 'No run of the check fails', right: '', cell: ({ mark }) => mark }],
      marked.filter(isOwn),
      copies.filter(isOwn).map(({ name }) => name),
    );
  });
}
