/**
 * Holds the details of all kinds to the present state of the run: a dead node shows no activity, and nothing is delivered
 * across a fault. A kind therefore need not know about faults elsewhere.
 */
import type { Arrow } from '../../nodes/display/details/arrows';
import type { Watched } from '../../nodes/display/details/contract';
import type { Screen } from '../../nodes/display/details/screen';
import { isRequestOf, PRESENT_SEC, sentOf } from '../../nodes/display/details/sent';
import type { CardDetail, Widget, Wire } from '../../nodes/display/details/widgets';
import type { Session } from '../session';
import { deadNodeNote } from './dead-node';
import { isOnIdleLink } from './idle-links';
import { deathOfAll, obstacleBetween, presentNodesNamed, type Obstacle } from './obstacles';

/** What a kind has drawn for one card. */
export interface Draft {
  id: string;
  seen: Watched;
  detail: CardDetail;
  arrows: readonly Arrow[];
  wires: readonly Wire[];
}

/** These widgets draw work in progress, which a dead node does not have. */
const ACTIVITY: readonly Widget['is'][] = ['attempts', 'gates', 'seats'];

/** What each obstacle does to a message. The machine of a killed process still rejects connections. */
const STOPPED: Readonly<Record<Obstacle['is'], Partial<Arrow>>> = {
  cut: { fate: 'lost', isCut: true },
  crash: { fate: 'lost' },
  kill: { fate: 'turned-back', note: 'connection refused|refused' },
};

function showsTrouble({ verdict, status, items }: Screen): boolean {
  if (verdict) return verdict.stress !== 'calm';
  return (
    Boolean(status) ||
    items.some(({ form, state }) => form === 'hole' || state === 'harm' || state === 'waits')
  );
}

/** A client that is down has no user who could wait or get an error. Only a story keeps its last success. */
function withoutGoneUser(session: Session, draft: Draft): Draft {
  const members = presentNodesNamed(session, draft.id);
  if (!deathOfAll(members) || !session.sim.kindOf(members[0]).isSource) return draft;
  const widgets = draft.detail.widgets.filter(
    (one) => one.is !== 'screen' || !(draft.seen.isFreePlay || showsTrouble(one)),
  );
  if (widgets.length === draft.detail.widgets.length) return draft;
  return {
    ...draft,
    detail: { ...draft.detail, widgets, follows: undefined, period: undefined },
    arrows: [],
  };
}

/** A phone that shows no trouble is ahead of the metrics below it, if a request has succeeded since their window. */
function withRecovery(draft: Draft): Draft {
  const { seen, detail } = draft;
  const clients = seen.members.map(({ id }) => id);
  const hasSucceeded = (): boolean =>
    sentOf(seen).some(
      (sent) =>
        isRequestOf(sent, clients) && sent.outcome === 'answer' && (sent.endedUs ?? 0) >= seen.window.toUs,
    );
  const widgets = detail.widgets.map((one) =>
    one.is === 'screen' && seen.isFreePlay && !showsTrouble(one) && hasSucceeded()
      ? { ...one, isServed: true }
      : one,
  );
  return { ...draft, detail: { ...detail, widgets } };
}

/** The arrow as it can be drawn across an obstacle, if at all. */
function blockedArrow(session: Session, arrow: Arrow, obstacle: Obstacle, draft: Draft): Arrow | [] {
  const { period } = draft.detail;
  const { from, fate, note } = arrow;
  const isSenderDown = deathOfAll(presentNodesNamed(session, from)) !== undefined;
  const isLater = (arrow.sentUs ?? period?.fromUs ?? -Infinity) >= obstacle.sinceUs;
  if (isSenderDown && isLater) return [];
  if (fate === 'lost' && !(isLater && obstacle.is === 'kill')) return arrow;
  if (!isSenderDown) {
    if (fate === 'turned-back' && obstacle.is === 'kill' && !period) return arrow;
    if (fate === 'on-its-way' && obstacle.is !== 'cut') return arrow;
    if (fate === 'on-its-way' || isLater) return { ...arrow, note: undefined, ...STOPPED[obstacle.is] };
  }
  // An arrow would hide the cut that the link shows.
  if (obstacle.is === 'cut' || draft.seen.isFreePlay) return [];
  return { ...arrow, note: note ?? `before the ${obstacle.is}|earlier` };
}

function presentArrows(session: Session, draft: Draft): Arrow[] {
  const { nowUs, secondUs, isFreePlay } = draft.seen;
  const stopped: Arrow[] = [];
  return draft.arrows.flatMap((arrow) => {
    // The first steps of an example stay as long as the example does.
    const isOld = !draft.detail.period && nowUs - (arrow.sentUs ?? nowUs) > PRESENT_SEC * secondUs;
    if (isFreePlay && (isOld || isOnIdleLink(session, arrow, draft.seen))) return [];
    // A request that did not arrive has no response.
    if (stopped.some(({ from, to }) => from === arrow.to && to === arrow.from)) return [];
    const obstacle = obstacleBetween(session, arrow.from, arrow.to);
    const shown = [obstacle ? blockedArrow(session, arrow, obstacle, draft) : arrow].flat();
    if (shown.some(({ fate }) => fate !== arrow.fate)) stopped.push(arrow);
    return shown;
  });
}

/** The placeholder of a defence that is off says how the node acts without it, and a dead node does not act. */
function withoutPlaceholder(widget: Widget): Widget {
  if (widget.is !== 'log') return widget;
  return widget.form === 'row'
    ? { ...widget, rows: widget.rows.filter(({ off }) => !off) }
    : { ...widget, off: undefined };
}

function presentDetail(
  session: Session,
  { id, detail }: Draft,
  shown?: readonly string[] | null,
): CardDetail {
  if (!deathOfAll(presentNodesNamed(session, id))) return detail;
  const widgets = detail.widgets.filter(({ is }) => !ACTIVITY.includes(is)).map(withoutPlaceholder);
  return { ...detail, widgets, dead: deadNodeNote(session, id, shown) };
}

/** @param shown the nodes and groups that have a card */
export function heldToPresent(session: Session, drawn: Draft, shown?: readonly string[] | null): Draft {
  const draft = withRecovery(withoutGoneUser(session, drawn));
  return { ...draft, detail: presentDetail(session, draft, shown), arrows: presentArrows(session, draft) };
}
