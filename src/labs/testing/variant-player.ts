/** Plays the variants of one lab, and reads their counters and the cards of their diagrams. */
import { viewOfDetails, type DetailsRequest, type Widget } from '../../run/cards/details';
import { runViewOf } from '../../run/metrics/view';
import type { KnobValues } from '../../scenario/model/build';
import { ownPress, type Figure, type Lesson } from '../../scenario/lab/lesson';
import { loadDetails } from '../../scenario/model/parts';
import { diagramOf } from '../../scenario/lab/variants';
import { openLab } from './open-lab';
import { knobReaderOf, playVariant } from './variants';

export interface PlayedVariant {
  /** The lab's figure. */
  value: number;
  /** The increase of a counter, from so many seconds after the fault. */
  count: (metric: string, afterSec?: number) => number;
  mean: (metric: string) => number;
  /** The data of an opened card and its arrows, as JSON. */
  drawn: (card: DetailsRequest['cards'][number]) => string;
  widgets: <N extends Widget['is']>(card: string, is: N) => Extract<Widget, { is: N }>[];
}

type Player = (
  id: string,
  inputs: readonly string[],
  toSec?: number,
  options?: Partial<Figure> & { knobs?: KnobValues },
) => PlayedVariant;

/** @param settleSec the time after the fault that `count` leaves out by default */
export async function variantPlayer(labId: string, lesson: Lesson, settleSec = 0): Promise<Player> {
  const { lab } = await openLab(labId);
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  return (id, inputs, toSec = 6, { knobs, ...figure } = {}) => {
    const { session, value } = playVariant(lab, lesson, id, {
      fault: { inputs },
      figure: { ...figure, toSec },
      knobs,
    });
    const [view, { atSec }] = [runViewOf(session), ownPress(lab)];
    const cards = diagramOf(lab, lesson, knobReaderOf(session))?.opened ?? [];
    return {
      value,
      count: (metric, afterSec = settleSec) => view.count(metric, atSec + afterSec),
      mean: (metric) => view.mean(metric, atSec),
      drawn: (card) => JSON.stringify(viewOfDetails(session, { cards: [card], names: {} })),
      widgets: (card, is) =>
        (viewOfDetails(session, { cards, names: {} }).cards[card]?.widgets ?? []).filter(
          (one): one is Extract<Widget, { is: typeof is }> => one.is === is,
        ),
    };
  };
}
