/** The summary on the card of a collapsed group: its members' metrics aggregated, and their worst status. */
import { sum } from '../../kernel/shared/numbers';
import type { SummaryView } from '../../protocol/messages';
import { faultLabel, faultOf } from './fault-labels';
import { combineSignals } from './client-labels';

/**
 * Hit ratios are weighted by lookups, other percentages are averaged, and durations take the maximum. Anything else is
 * summed, so one unknown value makes the total unknown.
 */
function aggregateHeadline(summaries: readonly SummaryView[], first: SummaryView): SummaryView['headline'] {
  const { unit, help } = first.headline;
  const numbers = summaries
    .filter(({ headline }) => headline.unit === unit)
    .flatMap(({ headline: { value } }) => (typeof value === 'number' ? [value] : []));
  const values = numbers.filter((value) => Number.isFinite(value));
  if (values.length === 0) return first.headline;
  const lookups = sum(summaries.map(({ headline }) => headline.lookups ?? 0));
  if (lookups > 0) {
    const hits = sum(summaries.map(({ headline }) => Number(headline.value) * (headline.lookups ?? 0) || 0));
    return { value: hits / lookups, unit, help: `${help}, summed over all members` };
  }
  if (unit.startsWith('%'))
    return { value: sum(values) / values.length, unit, help: `${help}, averaged over all members` };
  if (/^m?s\b/.test(unit))
    return { value: Math.max(...values), unit, help: `${help}, of the slowest member` };
  return { value: sum(numbers), unit, help: `${help}, summed over all members` };
}

/** The least healthy member: one with a fault, else one with an error or a warning, else the first. */
export function leastHealthy(summaries: readonly SummaryView[]): SummaryView | undefined {
  return (
    summaries.find((summary) => faultOf(summary) !== '') ??
    summaries.find(({ chip }) => chip?.tone === 'bad') ??
    summaries.find(({ chip }) => chip?.tone === 'warn') ??
    summaries[0]
  );
}

/** Names one faulty member, as in "b1 killed", and counts several, as in "2 down, 1 slow". */
function memberFaultsLabel(faulty: readonly SummaryView[]): string {
  const [first] = faulty;
  if (first && faulty.length === 1) return `${first.id} ${faultLabel(first)}`;
  const faults = faulty.map(faultOf);
  return [...new Set(faults)]
    .map((fault) => `${faults.filter((one) => one === fault).length} ${fault}`)
    .join(', ');
}

function chipOf(summaries: readonly SummaryView[], worst: SummaryView): SummaryView['chip'] {
  const faulty = summaries.filter((summary) => faultOf(summary) !== '');
  if (faulty.length > 0) return { text: memberFaultsLabel(faulty), tone: 'chosen' };
  const { chip } = worst;
  return chip?.tone === 'bad' || chip?.tone === 'warn'
    ? chip
    : { text: `×${summaries.length}`, tone: 'muted' };
}

/** @param summaries those of the nodes that the card represents */
export function cardSummary(id: string, summaries: readonly SummaryView[]): SummaryView | undefined {
  const upMembers = summaries.filter(({ life }) => life === 'up');
  const [first, worst] = [upMembers[0], leastHealthy(summaries)];
  if (!first || !worst || summaries.length === 1) return worst;
  // A member that is down counts too, as in the charts: its requests were lost.
  const signals = combineSignals(summaries);
  return {
    id,
    life: 'up',
    died: '',
    sinceUs: 0,
    paused: false,
    slow: 1,
    isolated: false,
    headline: aggregateHeadline(upMembers, first),
    chip: chipOf(summaries, worst),
    meters: [],
    slots: null,
    note: '',
    ...(signals && { signals }),
  };
}
