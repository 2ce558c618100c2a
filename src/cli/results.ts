/** The results of a class as a table, and the answers of a guide. */
import { readFileSync, statSync } from 'node:fs';
import { challengeTables } from '../challenges/shared/class';
import { exerciseTables } from '../exercises/shared/class';
import type { Host } from '../library/host';
import { UsageError } from '../library/usage-error';
import { gradeSubmissions, describeUngraded } from '../run/shared/class-grading';
import { CLASS_LIMITS, collectResults, TOO_LARGE, type ResultSource } from '../run/shared/class-results';
import { createSyncJudge } from '../run/grading/sync-judge';
import { A_BACKUP, isBackup } from '../scenario/formats/backup-mark';
import type { KnobValues } from '../scenario/model/build';
import { csvOfTables, tableOf, type ClassTable } from '../scenario/formats/results/class-table';
import type { Guide } from '../scenario/formats/guides/guide';
import { allowedWords, verdictWords, type GuideLab } from '../scenario/formats/guides/guide-goal';
import { dateWords, oneLine } from '../scenario/formats/results/guide-result';
import { builtIn, loadParts } from '../scenario/model/parts';
import { counted } from '../scenario/text/wording';
import { verdictOn } from './judge';
import { note } from './note';

function sourceOf(path: string): ResultSource {
  const name = path === '-' ? 'Standard input' : path;
  try {
    if (path !== '-' && statSync(path).size > CLASS_LIMITS.bytes) return { name, problem: TOO_LARGE };
    const bytes = readFileSync(path === '-' ? 0 : path);
    return isBackup(bytes) ? { name, problem: `it is ${A_BACKUP}` } : { name, bytes };
  } catch {
    return { name, problem: 'it cannot be read. If it is a folder, name the files in it' };
  }
}

/** Prints the tables. The exit code is 1 when something was not read, and 2 when nothing was. */
export async function printResults(
  host: Host,
  paths: readonly string[],
  { csv, json }: { csv?: boolean; json?: boolean },
): Promise<void> {
  if (csv === true && json === true) throw new UsageError('results takes --csv or --json, not both.');
  const gathered = await collectResults(paths.map(sourceOf));
  const { piles, unread, notes } = gathered;
  const tables: ClassTable[] = [];
  for (const pile of piles) {
    try {
      await loadParts(pile.lab.scenario, pile.lab.invariants);
      tables.push(tableOf(await gradeSubmissions(pile, createSyncJudge(builtIn, pile.lab, pile.guide))));
    } catch (error) {
      unread.push(describeUngraded(pile, error));
    }
  }
  tables.push(
    ...(await challengeTables(gathered, (challenge, design) => verdictOn(host, challenge, design))),
    ...(await exerciseTables(gathered, async (plan, options) =>
      (await import('../library/simulate')).checkCode(host, plan, options),
    )),
  );
  if (json === true) process.stdout.write(`${JSON.stringify({ tables, unread, notes }, null, 2)}\n`);
  else if (tables.length > 0)
    process.stdout.write(csv === true ? csvOfTables(tables) : tables.map(tableText).join('\n'));
  for (const sentence of [...notes, ...unread.map((one) => `Not read: ${one}`)]) note(sentence);
  if (tables.length + unread.length === 0) note('There is no result in what was given.');
  process.exitCode = tables.length === 0 ? 2 : Number(unread.length > 0);
}

/** Letters of East Asian scripts take two columns of a terminal, and marks none. */
function widthOf(text: string): number {
  const wide = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{Emoji_Presentation}]/gu;
  return Array.from(text.replace(/\p{M}/gu, '').replace(wide, '..')).length;
}

function tableText({ title, columns, rows, students, findings, remarks }: ClassTable): string {
  const lines = [
    ['Student', 'Date', 'Points', ...columns.map(({ label }) => label)],
    ...rows.map(({ name, atSec, place, points, cells, isReplaced }) => [
      name || `No name (${/line \d+/.exec(place)?.[0] ?? ''})`,
      atSec === null ? '' : dateWords(atSec),
      isReplaced ? 'replaced' : `${points} of ${cells.length}`,
      ...cells.map(
        ({ outcome, says, knobs }) =>
          `${{ good: '+', bad: '-', skipped: ' ' }[outcome]} ${says}${knobs && ` (${knobs})`}`,
      ),
    ]),
    ['Whole class', '', '', ...columns.map(({ good }) => `${good} of ${students}`)],
  ];
  const widths = lines[0].map((_, i) => Math.max(...lines.map((line) => widthOf(line[i]))));
  return [
    `${title}: ${counted(students, 'student')}`,
    ...columns.map(({ label, says, right }) => `${label}: ${says}${right && ` Right answer: ${right}`}`),
    '',
    ...lines.map((line) =>
      line
        .map((cell, i) => cell + ' '.repeat(widths[i] - widthOf(cell)))
        .join('  ')
        .trimEnd(),
    ),
    '',
    ...findings,
    ...remarks,
    '',
  ].join('\n');
}

/** For each stop of a guide its caption, the right answer, and the verdict on its goal with these knobs. */
export async function guideKey(lab: GuideLab, guide: Guide, knobs: KnobValues): Promise<string[]> {
  const judge = createSyncJudge(builtIn, lab, guide);
  const lines = [oneLine(guide.title)];
  try {
    const rights = await judge.rights();
    for (const [i, { atSec, caption, question, task, goal }] of guide.stops.entries()) {
      const right = question && rights[i].map((answer) => question.answers[answer].text).join(' or ');
      const verdict = goal && verdictWords(goal, await judge.tryGoal(i, knobs));
      const asked = [
        question && `Question: ${question.asks} Right answer: ${right || 'none of the answers'}`,
        task && `Task: ${task.says}`,
        goal && `Goal: ${goal.says} ${allowedWords(goal)} ${verdict ?? ''}`,
      ];
      lines.push(`Slide ${i + 1} at ${atSec} s: ${oneLine(caption)}`);
      lines.push(...asked.flatMap((one) => (one === undefined ? [] : `  ${oneLine(one)}`)));
    }
  } catch (error) {
    throw new UsageError(
      `The guide cannot be judged: ${oneLine(error instanceof Error ? error.message : '')}`,
    );
  }
  return lines;
}
