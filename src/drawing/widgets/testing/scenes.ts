/** Moments of a lab, with readers for its cards and arrows. A lab checks them in its `testing/facts.ts`. */
import type { SeenNode } from '../../../kernel/index';
import { loadLesson } from '../../../labs/lessons';
import { openLab } from '../../../labs/testing/open-lab';
import { runFor } from '../../../labs/testing/runs';
import type { Widget } from '../../../protocol/messages';
import { sumOfGauges } from '../../../run/lesson/figure';
import type { LessonStepStart } from '../../../run/lesson/play';
import { runViewOf } from '../../../run/metrics/view';
import type { WidgetData } from '../renderers';
import { detailsAt, detailsRequestOf } from './look';
import { pausedStep } from './steps';

export type StepScene = Awaited<ReturnType<typeof sceneAtStep>>;
export type FaultScene = Awaited<ReturnType<typeof sceneAfterFault>>;

const FAULT_SEC = 6;

/** A lesson step where the page pauses it. */
export async function sceneAtStep(id: string, index: number, press: LessonStepStart) {
  const { details, session } = await pausedStep(id, index, press);
  const { cards, arrows } = details;
  const all = (card: string) => cards[card]?.widgets ?? [];
  /** The widgets of one type, in one card or in all. */
  const of = <N extends Widget['is']>(name: N, card?: string) =>
    (card === undefined ? Object.keys(cards) : [card])
      .flatMap(all)
      .filter((one): one is Extract<Widget, { is: N }> => one.is === name);
  const rows = (card: string) => (all(card)[0] as Extract<WidgetData<'log'>, { form: 'row' }>).rows;
  const shares = (card: string) =>
    of('attempts', card).flatMap((one) => (one.form === 'shares' ? one.rows : []));
  /** The arrows between nodes whose ids begin like this. */
  const along = (from: string, to: string) =>
    arrows.filter((one) => one.from.startsWith(from) && one.to.startsWith(to));
  return {
    cards,
    all,
    of,
    slots: (card: string) => all(card)[0] as WidgetData<'slots'>,
    pile: (card: string, at = 0) => all(card).at(at) as WidgetData<'vessel'>,
    phone: (card: string) => all(card)[0] as WidgetData<'screen'>,
    phones: of('screen'),
    verdict: (card: string) => of('screen', card)[0].verdict?.text,
    verdicts: of('screen').map(({ verdict }) => verdict?.text),
    rows,
    allRows: of('log').flatMap((log) => (log.form === 'row' ? log.rows : [])),
    cells: (card: string, row: number, state: string) =>
      rows(card)[row].entries.filter((one) => one.state === state).length,
    parts: (card: string) => of('attempts', card).flatMap((one) => (one.form === 'parts' ? one.rows : [])),
    shares,
    /** The servers of a balancer that are out of use. */
    unused: (card: string) => shares(card).flatMap(({ name, share }) => (share === null ? name : [])),
    arrows,
    fates: arrows.flatMap(({ fate }) => fate ?? []),
    arrow: (from: string, to: string) => along(from, to).at(0),
    /** The first wording and the fate of each such arrow. */
    between: (from: string, to: string) =>
      along(from, to).map(({ text, fate }) => [text.split('|')[0], fate].filter(Boolean).join(': ')),
    /** The first wording of each arrow between exactly these nodes. */
    said: (from: string, to: string) =>
      arrows.filter((one) => one.from === from && one.to === to).map(({ text }) => text.split('|')[0]),
    gauge: (metric: string) => sumOfGauges(session, metric),
    count: (metric: string, afterSec = 0) => runViewOf(session).count(metric, press.atSec + afterSec),
  };
}

/** The lab as it opens, some seconds after a fault. The target's own card is opened too. */
export async function sceneAfterFault(id: string, action: string, target: string, laterSec: number) {
  const [{ lab: base }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  const lab = { ...base, ...lesson?.picture };
  const session = runFor(lab, FAULT_SEC + laterSec, {
    inputs: [`${FAULT_SEC}s ${action} ${target}`],
    knobs: lesson?.opening,
  });
  const request = detailsRequestOf(lab, session, lab.opening?.opened ?? []);
  const own = request.cards.some((card) => card.id === target) ? [] : [{ id: target }];
  const all = { ...request, cards: [...request.cards, ...own] };
  const { cards, arrows } = await detailsAt(session, all, { isFreePlay: true });
  const nodes: readonly SeenNode[] = session.sim.world.nodes;
  const logs = (card: string) => cards[card]?.widgets.filter((one) => one.is === 'log') ?? [];
  return {
    action,
    target,
    cards,
    arrows,
    nodes,
    node: (name: string) => nodes.filter((node) => node.id === name)[0],
    words: (card: string) => JSON.stringify(cards[card] ?? {}),
    entries: (card: string) =>
      logs(card).flatMap((log) =>
        log.form === 'row' ? log.rows.flatMap((row) => row.entries) : log.entries,
      ),
    count: (metric: string) => runViewOf(session).count(metric, FAULT_SEC),
  };
}
