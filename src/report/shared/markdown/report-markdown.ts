/** Formats a resilience report as a section for a design document. The page and the command line share this text. */
import { costOf } from '../../../builder/cost';
import type { Kinds } from '../../../builder/kinds';
import { toMermaid } from '../../../builder/mermaid/to-mermaid';
import type { Scenario } from '../../../scenario/system/types';
import { describeColumns, describeSloTarget, isNotable, listCaveats } from '../failure-rows';
import type { Report } from '../findings';
import type { FixSearch } from '../fixes/types';
import type { Guesswork } from '../guesses/types';
import { guessRows, GUESSES_HEADING, listUntested, mergeGuessTitles } from '../guesses/words';
import {
  baselineWarning,
  describeReportMethod,
  formatAmountRange,
  formatPercentRange,
  loadRows,
  SLOWNESS_HEADING,
} from '../report-words';
import { describeUnbroken } from '../unbroken';
import { describeNetwork, formatComponentTable } from './assumptions';
import { formatFailures } from './failures';
import { formatFixes } from './fixes';
import { prepareReplays, type ReplayOptions, type Replays } from './replays';
import { formatSinglePoints } from './single-points';
import {
  escapeText,
  formatCodeBlock,
  formatFold,
  formatList,
  formatParagraph,
  formatSection,
} from './syntax';

export interface ReportDocument {
  /** The system as it was tested, with the values of its knobs applied. */
  scenario: Scenario;
  report: Report;
  /** Left out when the search has no result yet. */
  fixSearch?: FixSearch;
  /** Left out for a system without guesses, and when they were not tested. */
  guesses?: Guesswork;
  /** The fixes of earlier reports that led to this system, in words, the oldest first. */
  appliedFixes?: readonly string[];
  replay: ReplayOptions;
}

export async function reportMarkdown(kinds: Kinds, document: ReportDocument): Promise<string> {
  const { scenario, report, fixSearch, guesses, appliedFixes = [], replay } = document;
  const runs = [...loadRows(report), ...report.failures.filter(isNotable)].map(({ run }) => run);
  const replays = await prepareReplays(replay, runs, fixSearch?.mends ?? []);
  // The comments repeat every node, for an import. A reader has the table of components.
  const diagram = toMermaid(kinds, scenario).replace(/^ *%%.*\n/gm, '');
  const besideVerdict = [...report.adds, baselineWarning(report)];
  const warnings = listCaveats(report).filter(
    (one) => ![...besideVerdict, describeUnbroken(report)].includes(one),
  );
  const markdown = formatSection(`## Resilience: ${escapeText(scenario.title)}`, [
    `**${escapeText(report.says)}** ${formatParagraph(...besideVerdict, report.slo?.says ?? null)}`.trimEnd(),
    formatMissing(document),
    formatSinglePoints(report),
    formatFixes(fixSearch, replays),
    appliedFixes.length > 0 ? `**Fixes already applied:** ${escapeText(appliedFixes.join('. '))}.` : '',
    formatSection('### Warnings', [formatList(warnings.map(escapeText))]),
    formatFailures(report, replays),
    formatCapacity(report, replays),
    formatGuesses(guesses),
    '### The model',
    `All results come from a simulation of this model in Faultline ${String(import.meta.env.VERSION)}, and not from measuring the real system.`,
    formatCodeBlock('mermaid', diagram),
    formatAssumptions(kinds, document),
    formatMethod(report),
    replays.appendix,
  ]);
  return `${markdown}\n`;
}

/** Names the sections whose work was still running, or was stopped. */
function formatMissing({ scenario, fixSearch, guesses }: ReportDocument): string {
  const missing = [
    fixSearch?.untried.length !== 0 && 'The search for fixes has not run to its end.',
    !guesses &&
      scenario.nodes.some(({ guessed }) => guessed?.length) &&
      `The guesses have not been tested, so the section “${GUESSES_HEADING}” is missing.`,
  ].filter((sentence) => sentence !== false);
  return missing.length > 0 ? `**Incomplete:** ${missing.join(' ')}` : '';
}

function formatAssumptions(kinds: Kinds, { scenario, report }: ReportDocument): string {
  const cost = Math.round(costOf(scenario, scenario.prices));
  const items = [
    `Load: ${formatAmountRange(report.calm.perSec)} req/s.`,
    scenario.slo ? `SLO: ${describeSloTarget(scenario.slo)}` : null,
    cost > 0
      ? `Cost: ${cost.toLocaleString('en')} € a month, at ${scenario.prices ? 'the prices set for this system' : 'the default prices'}.`
      : null,
    describeNetwork(scenario),
  ];
  return formatFold('Assumptions', [
    formatComponentTable(kinds, scenario),
    formatList(items.flatMap((item) => (item === null ? [] : escapeText(item)))),
  ]);
}

function formatMethod(report: Report): string {
  return formatFold('Method', [
    formatParagraph(
      'One failure at a time, and no network faults.',
      describeReportMethod({ ...report, cuts: [] }),
    ),
    report.failures.length > 0 ? formatParagraph(describeColumns(report)) : '',
    formatList(report.cuts.map(escapeText)),
  ]);
}

function formatGuesses(guesses: Guesswork | undefined): string {
  if (!guesses) return '';
  const first = guessRows(guesses).flatMap(({ guess, isFirst }) => (isFirst ? guess : []));
  const [conclusion, ...details] = guesses.says;
  return formatSection(`### ${GUESSES_HEADING}`, [
    formatParagraph(conclusion),
    formatSection('**Measure first:**', [formatList(mergeGuessTitles(first).map(escapeText))]),
    formatFold('The guesses in detail', [
      formatParagraph(...details),
      ...listUntested(guesses).flatMap(({ label, phrases }) => [label, formatList(phrases.map(escapeText))]),
    ]),
  ]);
}

function formatCapacity(report: Report, { cellOf }: Replays): string {
  const loads = loadRows(report).map(({ title, note, run }) => {
    const replay = cellOf(run) && ` (${cellOf(run)})`;
    return `**${escapeText(title)}**${replay}. ${escapeText(note)}`;
  });
  const slowdowns = report.slowness.map(({ title, run }) => `${title} (${formatPercentRange(run.share)})`);
  return formatSection('### Capacity', [
    ...loads,
    formatParagraph(...report.growth),
    formatFold(SLOWNESS_HEADING, [formatList(slowdowns.map(escapeText))]),
  ]);
}
