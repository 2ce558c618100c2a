/** Derives the status of each consistency guarantee from the clients' view data, and formats it as text. Pure. */
import type {
  AnomaliesPicture,
  AnomalyEvent,
  AnomalyView,
  GuaranteeView,
} from '../../../nodes/consistency/view';
import type { OperationView } from '../../../protocol/messages';
import { describeOperation } from '../operation-timeline/describe';

export type GuaranteeStatus = 'kept' | 'broken' | 'seen' | 'unseen';

/**
 * The status of a guarantee. One that the consistency model provides is `kept` or `broken`. For any other, violations
 * are allowed, and have been `seen` or are still `unseen`.
 */
export function guaranteeStatus({ promised, count }: GuaranteeView): GuaranteeStatus {
  if (promised) return count === 0 ? 'kept' : 'broken';
  return count === 0 ? 'unseen' : 'seen';
}

export function formatGuaranteeStatus(guarantee: GuaranteeView): string {
  const times = `${guarantee.count}×`;
  return { kept: 'kept', broken: `violated ${times}`, seen: `violated ${times}`, unseen: '–' }[
    guaranteeStatus(guarantee)
  ];
}

/** One sentence on whether the consistency model has held so far. */
export function describeModel({ model, guarantees }: AnomaliesPicture): string {
  const violated = guarantees.filter((one) => guaranteeStatus(one) === 'broken');
  if (violated.length > 0) return `Guaranteed, but violated: ${violated.map(lowerCaseTitle).join(', ')}.`;
  const allowedViolationCount = guarantees.filter((one) => guaranteeStatus(one) === 'seen').length;
  if (guarantees.every(({ promised }) => promised)) return 'It gives all guarantees, and none was violated.';
  return allowedViolationCount === 0
    ? `No anomaly that ${model} allows has happened yet.`
    : 'The model does not guarantee the violated ones. Click one to see a case.';
}

function lowerCaseTitle({ title }: GuaranteeView): string {
  return title.charAt(0).toLowerCase() + title.slice(1);
}

/** An operation in words: `c/2 wrote 31 at s1`. */
export function describeAnomalyEvent({ session, kind, value, replica }: AnomalyEvent): string {
  return `${session} ${kind === 'read' ? 'read' : 'wrote'} ${value ?? 'nothing'} at ${replica}`;
}

/** The anomaly to show first: it has the fewest operations, and is the newest of these. */
export function simplestAnomaly({ anomalies }: GuaranteeView): AnomalyView | null {
  return anomalies.reduce<AnomalyView | null>(
    (best, one) => (best === null || one.events.length <= best.events.length ? one : best),
    null,
  );
}

/** Copies the operations, flagging those of the anomaly as `failing` and its last one as `misfit`. */
export function markAnomaly(
  operations: readonly OperationView[],
  anomaly: AnomalyView | null,
): OperationView[] {
  const requests = anomaly?.events.map(({ request }) => request) ?? [];
  return operations.map((one) => ({
    ...one,
    effectUs: null,
    place: null,
    failing: requests.includes(one.request),
    misfit: requests.length > 0 && one.request === requests.at(-1),
  }));
}

/** Copies an operation without the flags that `markAnomaly` sets. */
export function withoutAnomalyFlags(one: OperationView): OperationView {
  return { ...one, failing: false, misfit: false };
}

/** The complete description of an operation in one sentence, for screen readers. */
export function describeBar(one: OperationView): string {
  return `${describeOperation(withoutAnomalyFlags(one))}${one.failing ? ', belongs to the anomaly' : ''}`;
}

/** Tells whether an anomaly includes operations of a session. */
export function involvesSession({ events }: AnomalyView, session: string): boolean {
  return events.some((one) => one.session === session);
}

/** The time range of an anomaly, with some space around it. */
export function anomalyTimeRange(
  { events, atUs }: AnomalyView,
  operations: readonly OperationView[],
): { fromUs: number; widthUs: number } {
  const requests = events.map(({ request }) => request);
  const invocationTimes = operations
    .filter(({ request }) => requests.includes(request))
    .map(({ invokedUs }) => invokedUs);
  const fromUs = Math.min(...invocationTimes, ...events.map(({ toldUs }) => toldUs - MARGIN_US));
  const widthUs = Math.max(MIN_RANGE_US, (atUs - fromUs) * 1.25);
  return { fromUs: Math.max(0, fromUs - widthUs / 12), widthUs };
}

const MARGIN_US = 300_000;
const MIN_RANGE_US = 1_500_000;
