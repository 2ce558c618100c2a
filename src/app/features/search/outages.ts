/** Finds outages by company, product and symptom. Pure. */
import { outages, type Outage } from '../../../labs/outages/index';
import { termsIn } from './terms';

/** Generic terms for an outage, which identify no particular one. */
const GENERAL_TERMS = termsIn('outage incident postmortem post mortem report real downtime');

/** Matches whole terms, and prefixes of at least four characters. */
const matchesTerm = (terms: readonly string[], typed: string): boolean =>
  terms.some((term) => term === typed || (typed.length > 3 && term.startsWith(typed)));

/**
 * One point per matching query term, two if it is in the id, title or products. The score is 0 unless a term is in the
 * title before its first comma, or more than half of the terms match.
 */
function scoreOf({ id, title, symptom, summary, words }: Outage, typed: readonly string[]): number {
  const nameTerms = termsIn([id, title, ...words.products].join(' '));
  const otherTerms = termsIn([symptom, summary, ...words.keywords, ...words.symptoms].join(' '));
  const scores = typed.map((term): number =>
    matchesTerm(nameTerms, term) ? 2 : matchesTerm(otherTerms, term) ? 1 : 0,
  );
  const matchCount = scores.filter((score) => score > 0).length;
  const isNamed = typed.some((term) => matchesTerm(termsIn(title.replace(/,.*/, '')), term));
  return isNamed || matchCount > typed.length / 2 ? scores.reduce((sum, score) => sum + score) : 0;
}

/** Matching outages, best first; all of them for a generic query such as `post-mortem`. */
export function searchOutages(text: string): Outage[] {
  const all = termsIn(text);
  const typed = all.filter((term) => !GENERAL_TERMS.includes(term));
  if (typed.length === 0) return all.length > 0 ? [...outages] : [];
  const hits = outages.map((outage) => ({ outage, score: scoreOf(outage, typed) }));
  return hits
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ outage }) => outage);
}

/** The outage that Enter opens instead of a lab: when no lab matches, or the query asks for one or has its year. */
export function bestOutage(text: string, labHitCount: number): Outage | undefined {
  const best = searchOutages(text).at(0);
  const wantsOutage =
    /\b(outage|incident|post.?mortem)/i.test(text) || (best && text.includes(best.id.slice(-4)));
  return wantsOutage || labHitCount === 0 ? best : undefined;
}
