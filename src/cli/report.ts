/** `report`: injects faults into each component of a system, raises its load, and prints the incidents and fixes. */
import { limitHeapGrowth } from '../library/heap';
import type { Host } from '../library/host';
import { readKnobs } from '../library/knobs';
import { sourceOf } from '../library/moment';
import { lacksIn } from '../library/notes';
import { readSeed, readWorkers } from '../library/options';
import { knobsOf, nameOf } from '../library/plan';
import { inThreads } from '../library/threads';
import type { Report } from '../report/shared/findings';
import { findFixes } from '../report/shared/fixes/find-fixes';
import { FIX_KINDS } from '../report/shared/fixes/kinds';
import type { FixSearch } from '../report/shared/fixes/types';
import { fixesText } from '../report/shared/fixes/words';
import { analyzeSensitivity } from '../report/shared/guesses/guesswork';
import type { Guesswork } from '../report/shared/guesses/types';
import { guessesText } from '../report/shared/guesses/words';
import type { ReplayOptions } from '../report/shared/markdown/replays';
import { reportMarkdown } from '../report/shared/markdown/report-markdown';
import { formatReplayCommand } from '../report/shared/replay';
import { makeReport } from '../report/shared/report';
import { reportText } from '../report/shared/report-text';
import { dispatchTo, type ResiliencePlan, type RunJob } from '../report/shared/jobs';
import { withSlo } from '../report/shared/typed-slo';
import { currentBranch } from '../run/shared/log';
import { applyKnobs } from '../scenario/model/build';
import { loadParts } from '../scenario/model/parts';
import { quoted } from '../scenario/text/words';
import { COMMAND } from './command';
import { Links } from './links';
import { write } from './note';
import { reportLinks } from './report-links';
import { readFormat, readLimit, readSlo, type ReportWords } from './report-options';
import { ReportProgress } from './report-progress';
import { findScenario } from './subject';

/** What a shell gives a command that SIGINT has ended. */
const EXIT_INTERRUPTED = 130;

interface Results {
  report: Report;
  guesses?: Guesswork;
  fixSearch: FixSearch;
}

/** The exit code is 1 when the system allows no report or, with `--check`, misses its SLO, and 130 after Ctrl-C. */
export async function printReport(host: Host, subject: string, options: ReportWords): Promise<void> {
  // Only a complete pass clears this, so a check also fails when the reader of the output ends the process early.
  if (options.check === true) process.exitCode = 1;
  const [format, limitMs] = [readFormat(options), readLimit(options.limit)];
  const links = Links.wanted(host, options);
  const found = await findScenario(subject, options.variant);
  const { invariants, recorded } = found;
  const scenario = withSlo(found.scenario, readSlo(options, found.scenario.slo));
  const knobs = { ...knobsOf(found), ...readKnobs(host, scenario, options.set ?? []) };
  const seed = readSeed(options.seed, recorded?.moment.seed ?? scenario.seed);
  const plan: ResiliencePlan = { scenario, knobs, seed, invariants, inputs: [] };
  const hasInputs = recorded !== undefined && currentBranch(recorded.moment.log).inputs.length > 0;
  if (hasInputs)
    host.note('The inputs of the recording have no effect: a report begins with a healthy system.');
  lacksIn(host.catalogue, found, { knobs, axes: [], inputs: [] }).forEach(host.note);
  await loadParts(FIX_KINDS, []);
  const source = sourceOf(found);
  const replay: ReplayOptions = {
    source: { ...source, scenario: source.scenario && scenario, knobs, speed: scenario.pace },
    address: links?.base ?? null,
    // A run of a recording would have its inputs too.
    command: hasInputs && nameOf(found) === subject ? null : `${COMMAND} run ${quoted(nameOf(found))}`,
  };
  limitHeapGrowth();
  const results = await inThreads(host, 'report', plan, readWorkers(options.workers), (threads) =>
    untilInterrupted((whenStopped) =>
      analyze(host, plan, dispatchTo(threads), { limitMs, whenStopped, replay, isText: format === 'text' }),
    ),
  );
  if (typeof results === 'string') {
    process.exitCode ??= 1;
    write(`${format === 'json' ? JSON.stringify({ says: results }, null, 2) : results}\n`);
    return;
  }
  const { report, guesses, fixSearch } = results;
  const linking = links && reportLinks(host, links, found, replay.source, report);
  if (format === 'json') {
    const linked = await linking?.beside(fixSearch.mends);
    write(`${JSON.stringify({ ...report, ...fixSearch, ...linked, guesses }, null, 2)}\n`);
  } else if (format === 'markdown') {
    const tested = applyKnobs(host.catalogue, scenario, knobs);
    write(await reportMarkdown(host.catalogue, { ...results, scenario: tested, replay }));
  } else if (linking && report.failures.length > 0) write(`\n${await linking.text(fixSearch.mends)}`);
  if (options.check !== true || !report.slo) return;
  if (!report.slo.passes) host.note(`Check failed. ${report.slo.says}`);
  else if (process.exitCode !== EXIT_INTERRUPTED) process.exitCode = 0;
}

/** Ctrl-C lets the work end in order. The listener stays until then, since npm passes the signal on a second time. */
async function untilInterrupted<T>(work: (whenStopped: Promise<undefined>) => Promise<T>): Promise<T> {
  let stop = (): void => undefined;
  const whenStopped = new Promise<undefined>((resolve) => {
    stop = () => {
      process.exitCode = EXIT_INTERRUPTED;
      resolve(undefined);
    };
  });
  process.on('SIGINT', stop);
  try {
    return await work(whenStopped);
  } finally {
    if (process.exitCode !== EXIT_INTERRUPTED) process.off('SIGINT', stop);
  }
}

interface AnalysisOptions {
  limitMs: number | undefined;
  whenStopped: Promise<undefined>;
  replay: ReplayOptions;
  /** Each part is printed as soon as it is complete. */
  isText: boolean;
}

/** Makes the report, then searches for fixes and tests its guesses. A string says why there is no report. */
async function analyze(
  { catalogue }: Host,
  plan: ResiliencePlan,
  runJob: RunJob,
  { limitMs, whenStopped, replay, isText }: AnalysisOptions,
): Promise<Results | string> {
  const progress = new ReportProgress(process.stderr);
  const { showStatus: onProgress, showFindings: onFindings } = progress;
  const print = (text: string): void => {
    progress.clear();
    if (isText) write(text);
  };
  try {
    onProgress(0, 'Running the system as it is');
    const report = await makeReport(plan, runJob, { limitMs, onProgress, onFindings, whenStopped });
    if (typeof report === 'string') return report;
    print(`${reportText(report)}\n${describeFirstRun(report, replay)}`);
    const fixSearch = await findFixes(catalogue, report, runJob, { onProgress, whenStopped });
    print(`\n${fixesText(fixSearch)}\n`);
    const guesses = report.coverage.isComplete
      ? await Promise.race([
          analyzeSensitivity(catalogue, plan, report, runJob, { limitMs, onProgress }),
          whenStopped,
        ])
      : undefined;
    if (guesses) print(`\n${guessesText(guesses)}\n`);
    return { report, guesses, fixSearch };
  } finally {
    progress.end();
  }
}

function describeFirstRun({ failures }: Report, { command, source }: ReplayOptions): string {
  if (command === null || failures.length === 0) return '';
  return `The run of the first row:\n${formatReplayCommand(command, source.knobs, failures[0].run)}\n`;
}
