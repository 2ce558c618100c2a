/** The fixes in a report's Markdown: the best in a line each, and all of them in a fold. */
import { formatMonthlyCost } from '../fixes/trade-offs';
import type { Fix, FixSearch } from '../fixes/types';
import { describeIncidentGain, formatGain, gainOf, unfixedNotes } from '../fixes/words';
import type { Replays } from './replays';
import { escapeText, formatFold, formatParagraph, formatSection, formatTable } from './syntax';

const BEST_COUNT = 3;

/** The search lists the fixes of the worst failure first. A second fix for a component waits until each has one. */
function chooseBest(fixes: readonly Fix[]): Fix[] {
  const firsts = fixes.filter((fix) => fixes.find(({ part }) => part === fix.part) === fix);
  return [...new Set([...firsts, ...fixes])].slice(0, BEST_COUNT);
}

function summarizeFix(fix: Fix): string {
  const { before, after, unit } = gainOf(fix);
  const price = formatMonthlyCost(fix.euros);
  return `**${escapeText(fix.says)}.** ${formatParagraph(
    `When ${fix.cures}: ${before} → ${after} ${unit}.`,
    // Some fixes have a price that is not known.
    fix.costs.includes(price) ? price : null,
    fix.slo?.passes === false ? `It ${fix.slo.isCertain ? 'misses' : 'may miss'} the SLO.` : null,
    fix.harmsElsewhere ? 'It makes another failure worse.' : null,
  )}`;
}

export function formatFixes(fixSearch: FixSearch | undefined, { cellOf }: Replays): string {
  const heading = '### Best fixes';
  if (!fixSearch) return formatSection(heading, ['No fix was tried.']);
  const rows = fixSearch.mends.map((fix) => [
    `**${escapeText(fix.says)}.** ${escapeText(fix.why)}`,
    ...[fix.cures, `${formatGain(fix)}. ${describeIncidentGain(fix)}`, fix.costs].map(escapeText),
    cellOf(fix.run),
  ]);
  return formatSection(heading, [
    chooseBest(fixSearch.mends)
      .map((fix, i) => `${i + 1}. ${summarizeFix(fix)}`)
      .join('\n'),
    formatFold(
      rows.length > 1 ? `All ${rows.length} fixes, with their trade-offs` : 'Its effect and trade-offs',
      [
        rows.length > 0 ? 'Each fix was simulated on its own, against its failure and without one.' : '',
        formatTable(['Fix', 'When', 'Effect', 'Trade-offs', 'Run'], rows),
      ],
    ),
    ...unfixedNotes(fixSearch).map(escapeText),
  ]);
}
