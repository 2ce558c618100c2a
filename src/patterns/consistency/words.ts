/** Describes anomalies in words. */
import type { Operation } from './operation';
import type { Finding } from './past';

/** A finding in one sentence: the session, the answer it got, and the answer it should have got. */
export function tell(history: readonly Operation[], finding: Finding): string {
  const { guarantee, shownBy, missed, lacking, present, events } = finding;
  const { session, kind } = history[shownBy];
  const [what, before, after] = [history[shownBy].value ?? 'nothing', lacking, present].map(String);
  const isDirect = missed === lacking;
  const read = `${session} read ${what}`;
  switch (guarantee) {
    case 'readYourWrites':
      return isDirect
        ? `${session} wrote ${before} and then read ${what}, which is older.`
        : `${read} and missed ${missed}, which came before its own ${before}.`;
    case 'monotonicReads':
      return isDirect
        ? `${session} read ${before} and then ${what}, which is older.`
        : `${read} and missed ${missed}, which came before ${before} that it had read.`;
    case 'monotonicWrites':
      return present === null
        ? `${session} wrote ${before} and then ${what}, and ${before} counts as the newer one.`
        : `${didWhat(kind, session, what)} at a replica that had ${after} but not ${before}, which its writer had written first.`;
    case 'writesFollowReads':
      return present === null
        ? `${session} knew ${before} when it wrote ${what}, and ${before} counts as the newer one.`
        : `${didWhat(kind, session, what)} at a replica that had ${after} but not ${before}, which its writer had read first.`;
    case 'oneOrder':
      return `No order explains these ${events.length} operations: each must come before another of them.`;
    case 'newest':
      return kind === 'read'
        ? `${read}, though ${before} was known before the read began.`
        : `${session} wrote ${what}, and ${before} still counts as newer, though it was there before.`;
    case 'withinBound':
      return `${read}, though ${before} had been known for longer than the bound.`;
  }
}

function didWhat(kind: Operation['kind'], session: string, what: string): string {
  return `${session} ${kind === 'read' ? 'read' : 'wrote'} ${what}`;
}
