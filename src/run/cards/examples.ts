/** In free play a card's example is under way or has just ended. This finds such an example, or does without one. */
import type { Watched } from '../../nodes/display/details/contract';
import type { Screen } from '../../nodes/display/details/screen';
import {
  hasFailed,
  isRequestOf,
  periodOf,
  PRESENT_SEC,
  sentOf,
  unservedRequest,
  type Sent,
} from '../../nodes/display/details/sent';
import type { Slot } from '../../nodes/display/details/slots';
import type { Widget } from '../../nodes/display/details/widgets';
import { hasMetric } from '../metrics/metrics-of';
import { ERROR_REASONS } from '../metrics/signals';
import type { Session } from '../session';
import type { Draft } from './present';

const IDLE = 'Nothing new';

const PHONES: Readonly<
  Record<'waits' | 'fails' | 'served' | 'idle', Pick<Screen, 'items' | 'verdict' | 'isServed'>>
> = {
  waits: {
    items: [{ form: 'hole', text: 'No response yet', state: 'waits' }],
    verdict: { text: 'Still waits.', stress: 'warns' },
    isServed: false,
  },
  fails: {
    items: [{ form: 'hole', text: 'The request failed' }],
    verdict: { text: 'Gets an error.', stress: 'hurts' },
    isServed: false,
  },
  served: { items: [{ form: 'row', text: 'Got a response' }], verdict: undefined, isServed: true },
  idle: { items: [{ form: 'row', text: IDLE }], verdict: undefined, isServed: undefined },
};

/** A phone's failed request is over sooner if the charts' window has no failure any more. */
function isOver({ seen, detail: { period, widgets } }: Draft): boolean {
  if (period?.untilUs === undefined) return false;
  if (seen.nowUs - period.untilUs > PRESENT_SEC * seen.secondUs) return true;
  const isBadNews = widgets.some((one) => one.is === 'screen' && one.verdict?.stress === 'hurts');
  if (!isBadNews || period.untilUs >= seen.window.fromUs) return false;
  const clients = seen.members.map(({ id }) => id);
  const failures = sentOf(seen).filter((sent) => isRequestOf(sent, clients) && hasFailed(sent));
  const lastFailureUs = failures.reduce((us, { endedUs = 0 }) => Math.max(us, endedUs), 0);
  return lastFailureUs >= period.fromUs && lastFailureUs < seen.window.fromUs;
}

/**
 * What a kind may read when its usual choice is over: the end of the trace, and nothing that would hold on to an older
 * example. The start moves in whole seconds, so that the new example stays long enough to be read.
 */
function presentOf({ nowUs, secondUs, troubleUs, recent }: Watched): Partial<Watched> {
  const fromUs = (Math.floor(nowUs / secondUs) + 1 - PRESENT_SEC) * secondUs;
  const entries = recent().filter(({ atUs }) => atUs >= fromUs);
  return {
    recent: () => entries,
    followed: undefined,
    troubleUs: troubleUs !== null && troubleUs >= fromUs ? troubleUs : null,
  };
}

/** The clients among the nodes of a card. */
function ownClients({ sim }: Session, { seen }: Draft): string[] {
  return seen.members.filter(({ index }) => sim.kindOf(sim.world.nodes[index]).isSource).map(({ id }) => id);
}

/** A failed attempt is no failed request, unless its client has counted one since. */
function isRetried({ model }: Session, { seen }: Draft, { message, endedUs = 0 }: Sent): boolean {
  const counters = ERROR_REASONS.map((end) => `${message.from}.requests.${end}`);
  return counters.every(
    (name) => !hasMetric(model, name) || seen.count(name, seen.nowUs - endedUs + 1) === 0,
  );
}

/** Puts a request on the card's phone, in words that hold for all kinds. */
function withRequest(session: Session, draft: Draft, sent: Sent): Draft {
  const { detail } = draft;
  const isWaiting = !sent.outcome || (hasFailed(sent) && isRetried(session, draft, sent));
  const phone = PHONES[isWaiting ? 'waits' : hasFailed(sent) ? 'fails' : 'served'];
  const period = isWaiting ? { fromUs: sent.message.sentAtUs } : periodOf(sent);
  const widgets = detail.widgets.map((widget) => (widget.is === 'screen' ? { ...widget, ...phone } : widget));
  const follows = `request ${sent.message.request}`;
  return { ...draft, detail: { ...detail, widgets, follows, period }, arrows: [] };
}

/** A request that waits or fails, while none succeeds. A card of clients asks only about its own. */
function unservedOf(session: Session, draft: Draft): Sent | undefined {
  const { sim } = session;
  const clients = sim.world.nodes.filter((node) => sim.kindOf(node).isSource).map(({ id }) => id);
  const own = ownClients(session, draft);
  return unservedRequest({ ...draft.seen, followed: undefined }, own.length > 0 ? own : clients);
}

/** Drops the rows that contradict the present: successes while none succeeds, and old failures above a newer row. */
function withPresentRows(session: Session, draft: Draft): Draft {
  const { seen, detail } = draft;
  const widgets = detail.widgets.map((widget) => {
    if (widget.is !== 'attempts' || widget.form !== 'parts' || widget.rows.length === 0) return widget;
    const isUnserved = unservedOf(session, draft) !== undefined;
    const rows = widget.rows.filter((row) => {
      if (row.untilUs === undefined) return true;
      if (!row.hasFailed) return !isUnserved;
      return row === widget.rows.at(-1) || seen.nowUs - row.untilUs < PRESENT_SEC * seen.secondUs;
    });
    return rows.length > 0 ? { ...widget, rows } : undefined;
  });
  return widgets.every((one) => one !== undefined)
    ? { ...draft, detail: { ...detail, widgets } }
    : withoutExample(session, draft);
}

/** While nothing succeeds, a phone shows a request that waits or fails. */
function withUnserved(session: Session, draft: Draft): Draft | undefined {
  const { detail } = draft;
  const phone = detail.widgets.find((widget) => widget.is === 'screen');
  const isUnderWay = detail.period !== undefined && detail.period.untilUs === undefined;
  const isGoodNews = phone?.verdict?.stress === 'calm' && !isUnderWay;
  if (!phone || !(isOver(draft) || isGoodNews)) return undefined;
  const sent = unservedOf(session, draft);
  return sent && withRequest(session, draft, sent);
}

/** Keeps the mechanism, and what the node stores. */
function emptied(widget: Widget): Widget {
  if (widget.is === 'screen') return { ...widget, ...PHONES.idle };
  if (widget.is === 'log') return widget.idle ?? widget;
  if (widget.is === 'gates') return { ...widget, lanes: [], quote: undefined };
  if (widget.is === 'attempts' && widget.form === 'parts')
    return { ...widget, rows: [], missing: widget.missing ?? widget.idle ?? IDLE };
  if (widget.is === 'slots' && widget.lists)
    return { ...widget, lists: [{ title: IDLE, items: [] }], caption: undefined };
  if (widget.is === 'slots') {
    const slots = widget.slots.map((slot): Slot =>
      slot.dots ? { ...slot, dots: [], state: 'absent' } : slot,
    );
    return { ...widget, slots };
  }
  if (widget.is !== 'coins') return widget;
  const steps = widget.steps.map(({ name }) => ({ name, items: [] }));
  return { ...widget, are: 'kept', steps, verdict: { words: [IDLE], stress: 'calm' } };
}

/** The phone of clients is idle only when they are: otherwise it shows how their last request has ended. */
function withoutExample(session: Session, draft: Draft): Draft {
  const widgets = draft.detail.widgets.map(emptied);
  const empty: Draft = {
    ...draft,
    detail: { ...draft.detail, widgets, follows: undefined, period: undefined },
    arrows: [],
  };
  const clients = widgets.some(({ is }) => is === 'screen') ? ownClients(session, draft) : [];
  const last = sentOf(draft.seen).findLast(
    (sent) => isRequestOf(sent, clients) && (sent.outcome ?? 'cancelled') !== 'cancelled',
  );
  const shown = last && withRequest(session, empty, last);
  return shown && !isOver(shown) ? shown : empty;
}

/** @param redraw draws a card again, from another context */
export function withPresentExamples(
  session: Session,
  drafts: readonly Draft[],
  redraw: (id: string, context: Watched) => Draft | undefined,
): Draft[] {
  let present: Partial<Watched> | undefined;
  const chosen = drafts.map((draft) => {
    const unserved = withUnserved(session, draft);
    if (unserved && !isOver(unserved)) return unserved;
    if (!isOver(draft)) return withPresentRows(session, draft);
    present ??= presentOf(draft.seen);
    const fresh = redraw(draft.id, { ...draft.seen, ...present }) ?? draft;
    if (isOver(fresh) || fresh.detail.widgets.length === 0) return withoutExample(session, draft);
    return fresh.detail.period ? withPresentRows(session, fresh) : withoutExample(session, fresh);
  });
  const abandoned = drafts.flatMap(({ detail: { widgets, period } }, i) =>
    period && widgets.some(({ is }) => is === 'screen') && chosen[i].detail.period?.fromUs !== period.fromUs
      ? period.fromUs
      : [],
  );
  // The cards that shared the example of a phone would be read as the steps of its new request.
  return chosen.map((draft) =>
    abandoned.includes(draft.detail.period?.fromUs ?? NaN) ? withoutExample(session, draft) : draft,
  );
}
