/** Reads and judges the results of guides, as the command line does. */
import { tableOf, type ClassTable } from '../../../scenario/formats/results/class-table';
import { builtIn } from '../../../scenario/model/parts';
import { gradeSubmissions } from '../../shared/class-grading';
import { collectResults, type ResultSource } from '../../shared/class-results';
import { createSyncJudge } from '../sync-judge';

/** @throws Error when something is not read */
export async function tablesOf(...sources: (string | ResultSource)[]): Promise<ClassTable[]> {
  const { piles, unread } = await collectResults(
    sources.map((source) => (typeof source === 'string' ? { name: 'mail', text: source } : source)),
  );
  if (unread.length > 0) throw new Error(unread.join('\n'));
  const tables: ClassTable[] = [];
  for (const pile of piles)
    tables.push(tableOf(await gradeSubmissions(pile, createSyncJudge(builtIn, pile.lab, pile.guide))));
  return tables;
}
