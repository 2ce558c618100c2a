/** In free play a card's example is under way or has just ended. This finds such an example, or does without one. */
import type { Watched } from '../../nodes/display/details/contract';
import type { Screen } from '../../nodes/display/details/screen';
import { hasFailed, periodOf, PRESENT_SEC, unservedRequest } from '../../nodes/display/details/sent';
import type { Slot } from '../../nodes/display/details/slots';
import type { Widget } from '../../nodes/display/details/widgets';
import type { Session } from '../session';
import type { Draft } from './present';

const IDLE = 'Nothing new';

const PHONES: Readonly<Record<'waits' | 'fails' | 'idle', Pick<Screen, 'items' | 'verdict' | 'isServed'>>> = {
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
  idle: { items: [{ form: 'row', text: IDLE }], verdict: undefined, isServed: undefined },
};

function isOver({ seen, detail }: Draft): boolean {
  return seen.nowUs - (detail.period?.untilUs ?? Infinity) > PRESENT_SEC * seen.secondUs;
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

/** While nothing succeeds, a phone shows a request that waits or fails. A card of clients asks only about its own. */
function withUnserved({ sim }: Session, draft: Draft): Draft | undefined {
  const { seen, detail } = draft;
  const phone = detail.widgets.find((widget) => widget.is === 'screen');
  const isGoodNews = phone?.verdict?.stress === 'calm' && detail.period?.untilUs !== undefined;
  if (!phone || !(isOver(draft) || isGoodNews)) return undefined;
  const clients = sim.world.nodes.filter((node) => sim.kindOf(node).isSource).map(({ id }) => id);
  const own = clients.filter((id) => seen.members.some((member) => member.id === id));
  const sent = unservedRequest({ ...seen, followed: undefined }, own.length > 0 ? own : clients);
  if (!sent) return undefined;
  const shown = { ...phone, ...PHONES[hasFailed(sent) ? 'fails' : 'waits'] };
  const widgets = detail.widgets.map((widget) => (widget === phone ? shown : widget));
  const follows = `request ${sent.message.request}`;
  return { ...draft, detail: { ...detail, widgets, follows, period: periodOf(sent) }, arrows: [] };
}

/** Keeps the mechanism, and what the node stores. */
function emptied(widget: Widget): Widget {
  if (widget.is === 'screen') return { ...widget, ...PHONES.idle };
  if (widget.is === 'gates') return { ...widget, lanes: [], quote: undefined };
  if (widget.is === 'attempts' && widget.form === 'parts')
    return { ...widget, rows: [], missing: widget.missing ?? IDLE };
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

function withoutExample(draft: Draft): Draft {
  const widgets = draft.detail.widgets.map(emptied);
  return {
    ...draft,
    detail: { ...draft.detail, widgets, follows: undefined, period: undefined },
    arrows: [],
  };
}

/** @param redraw draws a card again, from another context */
export function withPresentExamples(
  session: Session,
  drafts: readonly Draft[],
  redraw: (id: string, context: Watched) => Draft | undefined,
): Draft[] {
  let present: Partial<Watched> | undefined;
  return drafts.map((draft) => {
    const unserved = withUnserved(session, draft);
    if (unserved && !isOver(unserved)) return unserved;
    if (!isOver(draft)) return draft;
    present ??= presentOf(draft.seen);
    const fresh = redraw(draft.id, { ...draft.seen, ...present }) ?? draft;
    if (isOver(fresh) || fresh.detail.widgets.length === 0) return withoutExample(draft);
    return fresh.detail.period ? fresh : withoutExample(fresh);
  });
}
