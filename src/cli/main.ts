/** The command line: the same runs as in the page, without a page. */
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { labEntries } from '../labs/index';
import { listLabs } from '../library/labs';
import { serveThread } from '../library/threads';
import { UsageError } from '../library/usage-error';
import { alarmIn, guardThisThread } from '../library/watchdog';
import { builtIn, loadParts } from '../scenario/parts';
import { FAMILIES } from '../scenario/types';
import { checkLab } from './check';
import { COMMAND, isPackage, VERSION } from './command';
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
import { readServeOptions, servePage } from './serve';
import { sweepLab } from './sweep';
import { readWords } from './words';
import { toMermaid } from '../builder/mermaid/to-mermaid';
import { SKILL } from '../builder/skill';
import { findScenario } from './subject';

const PLAYGROUND = `Playground:
  ${COMMAND} [--port 4170] [--no-open]

`;

/** Further options of a command are below the first one. */
const INDENT = ' '.repeat(COMMAND.length + 13);

const USAGE = `${isPackage ? PLAYGROUND : ''}Usage:
  ${COMMAND} list [--outages] [--json]
  ${COMMAND} run <lab> [--seed 7] [--until 30s] [--set lb.strategy=powerOfTwo]
${INDENT}[--input "10s crash s1"] [--json] [--signals] [--link] [--base <address>]
  ${COMMAND} run <lab> --help
  ${COMMAND} check <lab> [--json]
  ${COMMAND} search <lab> --outcome <id> [--seeds 1..10000] [--shard 1/8] [--workers 4]
${INDENT}[--faults 4] [--healed] [--until 20s] [--set …] [--json] [--link] [--base …]
  ${COMMAND} sweep <lab> [--vary "lb.strategy=roundRobin,powerOfTwo"] [--vary servers.present=2..6:2]
${INDENT}[--seeds 1..20] [--until 30s] [--set …] [--input …]
${INDENT}[--workers 4] [--shard 1/8] [--json]
  ${COMMAND} report <lab> [--limit 500ms] [--seed 7] [--set …] [--workers 4] [--json]
${INDENT}[--link] [--base …]
  ${COMMAND} merge <files…>
  ${COMMAND} challenges [<challenge>] [--starter] [--reference] [--json]
  ${COMMAND} judge <challenge> <file> [--workers 2] [--json]
  ${COMMAND} exercises [<exercise>] [--starter] [--hints] [--json]
  ${COMMAND} test <exercise> <file> [--seeds 100] [--without crash,clock] [--wait 10s]
${INDENT}[--workers 2] [--json]
  ${COMMAND} results <files…> [--csv] [--json]
  ${COMMAND} mermaid <lab>
  ${COMMAND} schema [challenge]
  ${COMMAND} skill
  ${COMMAND} --version

--set and --input may be given several times. Instead of a lab you can give a file: a scenario, a recording or a
guide. A recording runs with its own knobs, seed and inputs up to its moment, unless an option changes them. A guide runs
to its last stop; run also prints its right answers, and judges its goals with the knobs of --set. A link to a
moment runs like a recording.
--signals adds offered load, throughput, error rate, p50, p99 and hit ratio of each second to the output of run --json.
--link adds a link that opens the result in the playground on this machine, or with --base in the one at that address.
What does not fit into a link is saved as a recording.
check runs every experiment and every beat of a lab, and says whether its expected result came true. An outage
can stand in place of a lab; check then tries each of its facts with 30 seeds.
search runs many seeds with random faults until an outcome occurs. Then it removes the faults that are not needed.
run <lab> --help lists the outcomes. --faults is the highest number of faults in a run; with --healed all faults end in
time. The result is the same for any number of workers. The exit code is 0 when the outcome was found, and 1 otherwise.
sweep runs every value of up to two knobs with every seed. It prints one row for each point, with the mean of each
figure and its 95 % interval. With --json it prints one line for each run, in the same order for any number of workers.
mermaid prints the parts and links as a flowchart. A file with a Mermaid flowchart can stand in place of a lab;
standard error then shows what became of each box.
report takes each part away, makes each slow, and raises the load. It prints the worst single failures, and the load at
which the system tips over. A request is harmed without a good answer within --limit, by default twice the calm p99.
Then it tries edits against the failures, and prints those that help. With --json each has the changed scenario.
schema prints the JSON schema of scenario files or of challenges, for editors.
skill prints what a coding assistant needs to describe a system, and to get its report.
merge combines the lines of all shards into those of the whole sweep.
challenges lists the challenges, or prints the task of one. --starter prints a scenario with its given parts.
judge gives the verdict on a design. A challenge is an id or a file. The exit code is 0 when it passes, and 1 otherwise.
exercises lists the exercises for your own code, or prints the task of one. --starter prints code to begin with.
test runs your node, in JavaScript or TypeScript, under faults. It prints a failure with its seed, its faults and a
link. The exit code is 0 when no run has failed, and 1 otherwise. The file may have imports, or be a program for
Maelstrom. --without leaves out kinds of fault: crash, pause, partition, loss, duplicate, delay, clock. --wait is the
time that the nodes get to agree at the end, from 3s to 50s.
results finds the results of a class in any text, or with - in standard input, judges them again, and prints a table by
student and question. What it cannot read is named on standard error, and the exit code is 1 then.`;

async function main(words: string[]): Promise<void> {
  const { values, positionals } = readWords(words);
  const [command, subject] = positionals as (string | undefined)[];
  const host = { catalogue: builtIn, note, thread: new URL(import.meta.url) };
  guardThisThread();
  if (values.version === true) process.stdout.write(`${VERSION}\n`);
  else if (values.help === true && subject !== undefined && isAboutLab(command)) {
    process.stdout.write(await helpForLab(subject));
  } else if (values.help === true || (command === undefined && !isPackage))
    process.stdout.write(`${USAGE}\n`);
  else if (command === undefined) {
    await servePage(join(import.meta.dirname, '..', 'page'), readServeOptions(words));
  } else if (command === 'list') (values.outages === true ? listOutages : list)(values.json === true);
  else if (command === 'schema') await printSchema(subject);
  else if (command === 'skill') process.stdout.write(SKILL);
  else if (command === 'merge' && subject === undefined)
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
      `${command} needs the name of a lab${command === 'run' || command === 'report' ? ', or a scenario file' : ''}.`,
    );
  else if (command === 'run') await runLab(host, subject, values);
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

function list(json: boolean): void {
  if (json) {
    process.stdout.write(`${JSON.stringify(listLabs(), null, 2)}\n`);
    return;
  }
  for (const family of FAMILIES) {
    const labs = labEntries.filter((lab) => lab.family === family.id);
    if (labs.length === 0) continue;
    process.stdout.write(`${family.title}\n`);
    for (const lab of labs) process.stdout.write(`  ${lab.id.padEnd(20)} ${lab.summary}\n`);
  }
}

function listOutages(json: boolean): void {
  const lines = outages.map(({ id, title, summary }) => `${id.padEnd(18)} ${title}: ${summary}`);
  process.stdout.write(`${json ? JSON.stringify(outages, null, 2) : lines.join('\n')}\n`);
}

/** The threads of a search or a sweep also run this file. */
async function start(): Promise<void> {
  if (isMainThread) await main(process.argv.slice(2));
  else await serveThread(builtIn, loadParts);
}

// The reader of the output may close it early, as `head` does.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

start().catch((error: unknown) => {
  note(error instanceof Error ? (alarmIn(error)?.message ?? error.message) : String(error));
  const expected = error instanceof Error && ['UsageError', 'ScenarioProblem'].includes(error.name);
  process.exitCode = expected ? 2 : 1;
});
