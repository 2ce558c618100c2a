/** Finds out when an incident ends, from the counts of a run over time. */
import { evidenceOf, shareOf, sumOf, type Series } from '../../../run/recovery/requests';

/** A stretch of intervals with too many failed or slow requests. */
interface Episode {
  from: number;
  to: number;
  /** The log-likelihood ratio against the tolerated share. */
  evidence: number;
}

/** By chance, about one stretch in a thousand has this much evidence. */
const MIN_EVIDENCE = 7;
const MIN_EPISODE_REQUESTS = 3;
/** A recovery must last this many intervals, and this multiple of the longest pause between two episodes. */
const MIN_QUIET = { intervals: 30, pauses: 2 };
/** It must also be so long that this many requests would have suffered, had the incident gone on. */
const MIN_SPARED_REQUESTS = 6;

/** The stretch between two intervals that differs most clearly from the tolerated share. */
function clearestEpisode({ sent, harmed }: Series, tolerated: number, first: number, end: number): Episode {
  const isBad = (i: number): boolean => i >= first && i < end && harmed[i] > tolerated * sent[i];
  let best: Episode = { from: first, to: first, evidence: 0 };
  for (let from = first; from < end; from++) {
    if (!isBad(from) || isBad(from - 1)) continue;
    for (let i = from, all = 0, bad = 0; i < end; i++) {
      all += sent[i];
      bad += harmed[i];
      const isEnd = isBad(i) && !isBad(i + 1) && bad >= MIN_EPISODE_REQUESTS;
      const evidence = isEnd ? evidenceOf(all, bad, tolerated) : 0;
      if (evidence > best.evidence) best = { from, to: i + 1, evidence };
    }
  }
  return best;
}

function findEpisodes(series: Series, tolerated: number, least: number, from: number, to: number): Episode[] {
  const clearest = clearestEpisode(series, tolerated, from, to);
  if (clearest.evidence < least) return [];
  return [
    ...findEpisodes(series, tolerated, least, from, clearest.from),
    clearest,
    ...findEpisodes(series, tolerated, least, clearest.to, to),
  ];
}

/** The longest stretch within an episode that is far healthier than the whole of it. */
function longestPauseIn(series: Series, from: number, to: number): number {
  const healthyShare = shareOf(series, from, to) / 4;
  let longest = 0;
  for (let first = from; first + longest < to; first++)
    for (let i = first, all = 0, bad = 0; i < to; i++) {
      all += series.sent[i];
      bad += series.harmed[i];
      if (bad <= healthyShare * all) longest = Math.max(longest, i + 1 - first);
    }
  return longest;
}

/** In intervals since the fault. `to` is 0 when there was no incident. */
export interface IncidentSpan {
  from: number;
  to: number;
  hasRecovered: boolean;
}

/**
 * An incident ends with its last episode. An episode must be clearer than any burst in the baseline, and must lift the
 * share since the previous episode above the tolerated one. So neither noise nor harmless flapping prolongs an incident.
 * @param tolerated the share of failed or slow requests that counts as healthy, above 0
 */
export function findIncidentSpan(series: Series, baseline: Series, tolerated: number): IncidentSpan {
  const span = { from: 0, to: 0, hasRecovered: true };
  if (tolerated >= 1) return span;
  const { length } = series.sent;
  const burst = clearestEpisode(baseline, tolerated, 0, baseline.sent.length).evidence;
  let longestPause = 0;
  let lastShare = 0;
  for (const { from, to } of findEpisodes(series, tolerated, MIN_EVIDENCE + 1.5 * burst, 0, length)) {
    if (shareOf(series, span.to, to) <= tolerated) continue;
    if (span.to === 0) span.from = from;
    else longestPause = Math.max(longestPause, from - span.to);
    longestPause = Math.max(longestPause, longestPauseIn(series, from, to));
    span.to = to;
    lastShare = shareOf(series, from, to);
  }
  if (span.to === 0) return span;
  const spared = (lastShare - shareOf(series, span.to)) * sumOf(series.sent, span.to);
  span.hasRecovered =
    length - span.to >= Math.max(MIN_QUIET.intervals, MIN_QUIET.pauses * longestPause) &&
    spared >= MIN_SPARED_REQUESTS;
  return span;
}
