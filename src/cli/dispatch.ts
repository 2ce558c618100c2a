/** Runs the command that the arguments name. */
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { labEntries } from '../labs/index';
import { loadLesson } from '../labs/lessons';
import { saveMemory } from '../library/heap';
import { listLabs } from '../library/labs';
import { UsageError } from '../library/usage-error';
import { alarmIn, guardThisThread } from '../library/watchdog';
import { builtIn, loadParts } from '../scenario/model/parts';
import { FAMILIES } from '../scenario/lab/types';
import { checkLab } from './check';
import { isPackage, VERSION } from './command';
import { compareLab } from './compare';
import { helpForLab } from './help';
import { judgeFile, showChallenges } from './judge';
import { mergeFiles } from './merge';
import { note } from './note';
import { printReport } from './report';
import { printResults } from './results';
import { runLab } from './run';
import { outages } from '../labs/outages/index';
import { printSchema } from './schema';
import { searchLab } from './search';
import { sweepLab } from './sweep';
import { commandUsage, programUsage } from './usage';
import { readWords } from './words';
import { toMermaid } from '../builder/mermaid/to-mermaid';
import { writeSkill } from '../builder/skill';
import { PALETTE } from '../scenario/cards/palette';
import { findScenario } from './subject';

/**
 * Writes to the streams of the process, and sets its exit code.
 * @param entry the built `main.ts`. Threads run it, and the package has the page beside its folder
 */
export async function runCommand(words: string[], entry: URL): Promise<void> {
  const endGuard = guardThisThread();
  await dispatch(words, entry).catch(printError);
  endGuard();
}

export function printError(error: unknown): void {
  note(error instanceof Error ? (alarmIn(error)?.message ?? error.message) : String(error));
  const expected = error instanceof Error && ['UsageError', 'ScenarioProblem'].includes(error.name);
  process.exitCode = expected ? 2 : 1;
}

async function dispatch(words: string[], entry: URL): Promise<void> {
  const { values, positionals } = readWords(words);
  const [command, subject] = positionals as (string | undefined)[];
  const host = { catalogue: builtIn, note, thread: entry, saveMemory };
  if (values.version === true) process.stdout.write(`${VERSION}\n`);
  else if (values.help === true && subject !== undefined && isAboutLab(command)) {
    process.stdout.write(await helpForLab(subject, values.variant));
  } else if (values.help === true || (command === undefined && !isPackage))
    process.stdout.write(command === undefined ? programUsage() : commandUsage(command));
  else if (command === undefined) {
    // Importing `node:http` takes over 10 MB, which the other commands do not need.
    const { readServeOptions, servePage } = await import('./serve');
    await servePage(join(dirname(fileURLToPath(entry)), '..', 'page'), readServeOptions(words));
  } else if (command === 'list' && values.outages === true) listOutages(values.json === true);
  else if (command === 'list') await list(values.json === true);
  else if (command === 'schema') await printSchema(subject);
  else if (command === 'skill') {
    await loadParts({ nodes: PALETTE }, []);
    process.stdout.write(writeSkill(builtIn));
  } else if (command === 'merge' && subject === undefined)
    throw new UsageError('merge needs the files with the lines of all shards.');
  else if (command === 'challenges') await showChallenges(subject, values);
  else if (command === 'exercises') (await import('./exercises')).showExercises(subject, values);
  else if (command === 'test')
    await (await import('./exercises')).testFile(host, positionals.slice(1), values);
  else if (command === 'judge') await judgeFile(host, positionals.slice(1), values);
  else if (command === 'results' && subject === undefined)
    throw new UsageError('results needs the files with the results, or - for standard input.');
  else if (subject === undefined)
    throw new UsageError(
      `${command} needs the name of a lab${command === 'run' || command === 'report' ? ', or a scenario file' : command === 'check' ? ', or the file of a talk' : ''}.`,
    );
  else if (command === 'run') await runLab(host, subject, values);
  else if (command === 'compare') await compareLab(host, subject, values);
  else if (command === 'mermaid')
    process.stdout.write(toMermaid(builtIn, (await findScenario(subject)).scenario));
  else if (command === 'check') await checkLab(subject, values.json === true);
  else if (command === 'search') await searchLab(host, subject, values);
  else if (command === 'report') await printReport(host, subject, values);
  else if (command === 'sweep') await sweepLab(host, subject, values);
  else if (command === 'results') await printResults(host, positionals.slice(1), values);
  else mergeFiles(positionals.slice(1));
}

/** Tells whether help for a command can also describe a lab. */
function isAboutLab(command: string | undefined): boolean {
  return command === 'run' || command === 'search' || command === 'sweep';
}

async function list(json: boolean): Promise<void> {
  const lessons = new Map(
    await Promise.all(labEntries.map(async ({ id }) => [id, await loadLesson(id)] as const)),
  );
  const all = listLabs((id) => lessons.get(id) ?? null);
  if (json) {
    process.stdout.write(`${JSON.stringify(all, null, 2)}\n`);
    return;
  }
  for (const family of FAMILIES) {
    const labs = all.filter((lab) => lab.family === family.id);
    if (labs.length === 0) continue;
    process.stdout.write(`${family.title}\n`);
    for (const lab of labs) {
      process.stdout.write(`  ${lab.id.padEnd(20)} ${lab.summary}\n`);
      const ids = lab.variants.map(({ id }) => id).join(', ');
      if (ids !== '') process.stdout.write(`  ${''.padEnd(20)} Variants: ${ids}\n`);
    }
  }
}

function listOutages(json: boolean): void {
  const lines = outages.map(({ id, title, summary }) => `${id.padEnd(18)} ${title}: ${summary}`);
  process.stdout.write(`${json ? JSON.stringify(outages, null, 2) : lines.join('\n')}\n`);
}
