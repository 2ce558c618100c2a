/** The answers to all sessions in the form that checkers read, and the anomalies that these find. */
import { appendToLog, createLog, logItem, US_PER_MS } from '../../../kernel/index';
import type { AppendLog, Shared } from '../../../kernel/index';
import {
  createLasts,
  GUARANTEES,
  judge,
  linksFor,
  promises,
  tell,
  type Entry,
  type Guarantee,
  type Lasts,
  type Model,
  type Operation,
} from '../../../patterns/consistency/index';
import type { AnomalyView, GuaranteeView } from '../view';

/** An operation with the number of its logical request and the answering replica. */
export type LoggedOperation = Shared &
  Entry & {
    readonly request: number;
    /** The replica that answered. */
    readonly replica: string;
  };

/** A violation of a guarantee, whether the model promises it or not. Never changes. */
export type Anomaly = Shared & {
  readonly guarantee: Guarantee;
  readonly atUs: number;
  readonly says: string;
  /** The operations of the anomaly, in the order of their answers. */
  readonly events: readonly LoggedOperation[];
};

/** The findings survive a crash of the client. */
export type Findings = {
  told: AppendLog<LoggedOperation>;
  lasts: Lasts;
  anomalies: AppendLog<Anomaly>;
  /** For each guarantee, the number of violations. */
  counts: Record<Guarantee, number>;
};

export function createFindings(): Findings {
  const counts = Object.fromEntries(GUARANTEES.map((one) => [one, 0])) as Record<Guarantee, number>;
  return {
    told: createLog<LoggedOperation>(),
    lasts: createLasts(),
    anomalies: createLog<Anomaly>(),
    counts,
  };
}

/** Adds an operation to the history. @returns the guarantees that it shows to be broken */
export function noteTold(
  { told, lasts, anomalies, counts }: Findings,
  one: Operation & Pick<LoggedOperation, 'request' | 'replica'>,
  boundMs: number,
): Guarantee[] {
  appendToLog(told, { $shared: true, ...one, ...linksFor(told.items, told.length, lasts, one) });
  const history = told.items;
  const found = judge(history, told.length - 1, boundMs * US_PER_MS);
  for (const finding of found) {
    counts[finding.guarantee]++;
    appendToLog(anomalies, {
      $shared: true,
      guarantee: finding.guarantee,
      atUs: one.toldUs,
      says: tell(history, finding),
      events: finding.events.map((index) => history[index]),
    });
  }
  return found.map(({ guarantee }) => guarantee);
}

const TITLES: Readonly<Record<Guarantee, readonly [title: string, help: string]>> = {
  readYourWrites: ['Read your writes', 'A session sees its own earlier writes.'],
  monotonicReads: ['Monotonic reads', 'A session never reads an older value than before.'],
  monotonicWrites: ['Monotonic writes', 'All replicas apply the writes of a session in their order.'],
  writesFollowReads: ['Writes follow reads', 'A reply is never visible without its question.'],
  oneOrder: ['Total order', 'One order of all operations explains the results of every session.'],
  withinBound: ['Bounded staleness', 'No read is stale for longer than the bound.'],
  newest: ['Real-time order', 'Each operation sees every value that was known before it started.'],
};

/** The most anomalies per guarantee that a view gets. */
const SHOWN = 20;

/** The data for the view of anomalies. */
export function shownGuarantees({ anomalies, counts }: Findings, model: Model): GuaranteeView[] {
  const shown = new Map<Guarantee, AnomalyView[]>(GUARANTEES.map((one) => [one, []]));
  for (let i = anomalies.length - 1; i >= 0; i--) {
    const anomaly = logItem(anomalies, i);
    const list = anomaly && shown.get(anomaly.guarantee);
    if (list && list.length < SHOWN) list.unshift(drawn(anomaly));
  }
  return GUARANTEES.map((id) => {
    const [title, help] = TITLES[id];
    return {
      id,
      title,
      help,
      promised: promises(model, id),
      count: counts[id],
      anomalies: shown.get(id) ?? [],
    };
  });
}

function drawn({ atUs, says, events }: Anomaly): AnomalyView {
  return {
    atUs,
    says,
    events: events.map(({ request, session, kind, key, value, replica, toldUs }) => ({
      request,
      session,
      kind,
      key,
      value,
      replica,
      toldUs,
    })),
  };
}
