/** The metrics of a kind that measure harm. */
import type { AnyNodeKind } from '../node/contract';

/** The harm that a metric measures, which request statuses do not show. `one` and `many` follow its number. */
export interface Harm {
  /**
   * `users`: stale reads, partial responses, waiting jobs. `data`: lost, unflushed, duplicated or conflicting writes.
   * `capacity`: wasted copies and work, or a part of the system that is out of service.
   */
  to: 'users' | 'data' | 'capacity';
  one: string;
  many: string;
  /** The mechanism, if it is the same whatever the fault. It follows the count and a colon. */
  because?: string;
  /** A permanent loss, which no recovery undoes. It comes before any good news, summed over all with these words. */
  stays?: true;
  /** Permanent losses with the same name here count the same items in different ways. Only the largest is told. */
  sameLoss?: string;
  /** A second counter, which is added to the first. */
  plus?: string;
  /** The gauge is about the whole system: it is summed over the nodes of the kind, and told even if they are not drawn. */
  isShared?: true;
  /** The gauge counts accepted work that waits for a consumer. There is no recovery unless it is being consumed. */
  isBacklog?: true;
  /** Overrides the order of `harmsOf`: -1 is worse than the default of 0, and 1 is less severe. */
  rank?: number;
}

/** A harm with the name of its metric: a gauge of backlog or lag, or a counter of errors. */
export interface Impact extends Harm {
  metric: string;
}

const SEVERITY: Readonly<Record<Harm['to'], number>> = { data: 0, users: 1, capacity: 2 };
const harmsByKind = new WeakMap<AnyNodeKind, readonly Impact[]>();

function worstFirst(a: Harm, b: Harm): number {
  return (
    (a.rank ?? 0) - (b.rank ?? 0) || Number(!a.stays) - Number(!b.stays) || SEVERITY[a.to] - SEVERITY[b.to]
  );
}

/** The worst first: by `rank`, then permanent losses, then harm to data, users and capacity, then as declared. */
export function harmsOf(kind: AnyNodeKind): readonly Impact[] {
  let harms = harmsByKind.get(kind);
  if (!harms) {
    harms = Object.entries({ ...kind.metrics, ...kind.runMetrics })
      .flatMap(([metric, { harm }]) => (harm ? { metric, ...harm } : []))
      .sort(worstFirst);
    harmsByKind.set(kind, harms);
  }
  return harms;
}
