/** Formats the fixes that were found, for the page, the command line and the clipboard. */
import { describeFaults } from '../fault-lists';
import type { Range, Report } from '../findings';
import { isBaselineTight } from '../incidents/slo';
import { formatIncident } from '../incidents/words';
import { formatAmountRange, formatPercentRange, joinWithConjunction } from '../report-words';
import { mean, MIN_GAIN } from './outcome';
import type { Fix, FixSearch } from './types';

export const FIXES_HEADING = 'Fix it for me';
const NO_FIX_NEEDED = 'No single failure affects enough requests to need a fix.';

const REQUESTS_UNIT = 'failed or slow';

/** An effect of a failure, without and with a fix. */
interface Measure {
  before: Range;
  after: Range;
  format: (range: Range) => string;
  unit: string;
}

const exactly = (value: number): Range => [value, value];

/** The effects by which a fix can help. The first is the failure's largest. */
function measuresOf({ before, after, incidents, slo, sloBefore }: Fix): Measure[] {
  const requests = { before, after, format: formatPercentRange, unit: REQUESTS_UNIT };
  if (!incidents) return [requests];
  const { before: was, after: is } = incidents;
  const backlog = {
    before: exactly(was.backlog?.growsPerSec ?? 0),
    after: exactly(is.backlog?.growsPerSec ?? 0),
    format: formatAmountRange,
    unit: 'messages a second added to the backlog',
  };
  const isBacklog = backlog.before[0] > 0 && (was.backlog?.share ?? 0) >= before[1];
  return [
    ...(isBacklog ? [backlog, requests] : [requests, backlog]),
    { before: was.lostWrites, after: is.lostWrites, format: formatAmountRange, unit: 'lost writes' },
    { ...requests, before: was.remains, after: is.remains, unit: `${REQUESTS_UNIT} at the end` },
    {
      ...requests,
      before: exactly(1 - (sloBefore?.success ?? 1)),
      after: exactly(1 - (slo?.success ?? 1)),
      unit: `${REQUESTS_UNIT} after the SLO’s recovery time`,
    },
  ];
}

/** The figures without and with a fix: of the failure's largest effect if that clearly falls, else of what falls most. */
export function gainOf(fix: Fix): Record<'before' | 'after' | 'unit', string> {
  const fall = ({ before, after }: Measure): number =>
    mean(before) > 0 ? 1 - mean(after) / mean(before) : 0;
  const measures = measuresOf(fix);
  const [main] = measures;
  const isClear = fall(main) >= MIN_GAIN && main.after[1] < main.before[0];
  const { before, after, format, unit } = isClear ? main : measures.sort((a, b) => fall(b) - fall(a))[0];
  return { before: format(before), after: format(after), unit };
}

export function formatGain(fix: Fix): string {
  const { before, after, unit } = gainOf(fix);
  return `${before} → ${after}${unit === REQUESTS_UNIT ? '' : ` ${unit}`}`;
}

function describeSloGain({ slo, sloBefore }: Fix): string | null {
  if (!slo) return null;
  const when = sloBefore?.passes === slo.passes ? 'still' : 'then';
  const verdict = slo.passes ? `${when} passes` : slo.isCertain ? `${when} misses` : `may ${when} miss`;
  return `It ${verdict} the SLO. ${slo.reason}`;
}

/** What a fix does to the incident and to the SLO, and the other failures that it helps against, in sentences. */
export function describeIncidentGain(fix: Fix): string {
  const { incidents, alsoCures } = fix;
  return [
    incidents && `Before: ${formatIncident(incidents.before)}. After: ${formatIncident(incidents.after)}.`,
    describeSloGain(fix),
    alsoCures.length > 0 && describeFaults('It also helps', alsoCures),
  ]
    .filter((sentence) => typeof sentence === 'string')
    .join(' ');
}

/** Says what the search has not covered, in a sentence each. */
export function describeGaps({ coverage, slo }: Report, untried: readonly string[]): string[] {
  const { tried, planned, isComplete } = coverage;
  return [
    untried.length > 0 && describeFaults('No fix was tried', untried),
    !isComplete &&
      `The report is incomplete (${tried} of ${planned} failures tried), so more may need a fix.`,
    slo?.baseline.passes === false && 'The SLO is missed even without a failure, so start with the baseline.',
    slo?.baseline.passes === true &&
      isBaselineTight(slo) &&
      'The SLO is only just met without a failure, so a near miss may need a better baseline.',
  ].filter((sentence) => sentence !== false);
}

const NOTHING_HELPS = 'Nothing helps much';
const [NO_FIX, TRIED] = [`${NOTHING_HELPS} when `, '. Tried: '];

export const describeNoFix = (title: string, techniques: readonly string[]): string =>
  `${NO_FIX}${title}${TRIED}${joinWithConjunction(techniques, 'and')}.`;

/** The notes below the list of fixes, or in its place. Failures against which the same was tried share a note. */
export function unfixedNotes({ mends: fixes, unmended }: FixSearch): string[] {
  if (fixes.length + unmended.length === 0) return [NO_FIX_NEEDED];
  const notes = unmended.map((note) => {
    const at = note.startsWith(NO_FIX) ? note.lastIndexOf(TRIED) : -1;
    if (at < 0) return note;
    const ending = note.slice(at);
    const titles = unmended
      .filter((other) => other.endsWith(ending))
      .map((other) => other.slice(NO_FIX.length, -ending.length));
    return describeFaults(NOTHING_HELPS, titles) + ending.slice(1);
  });
  return [...new Set(notes)];
}

export function fixesText(fixSearch: FixSearch): string {
  const rows = fixSearch.mends.map((one) =>
    [`- ${one.says}. When ${one.cures}: ${formatGain(one)}.`, describeIncidentGain(one), one.why, one.costs]
      .filter((text) => text !== '')
      .join(' '),
  );
  return [
    `${FIXES_HEADING}: each fix was run against its failure, and without one`,
    ...rows,
    ...unfixedNotes(fixSearch),
  ].join('\n');
}
