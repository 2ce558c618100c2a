/** The table of an import: what became of each box, and of each arrow that is not as it was drawn. */
import type { Scenario } from '../../scenario/system/types';
import { cardOf } from '../../scenario/cards/cards';
import type { Kinds } from '../kinds';
import type { Link } from './arrows';
import { ARROW_CHOICES, arrowKey, BOX_CHOICES } from './choices';
import { OTHER_KIND, type Guess, type Names } from './parts';

export const HEADS = ['Your box', 'Becomes', 'How many', 'Because'];

export interface Row {
  /** The key of its choice. */
  key: string;
  isArrow: boolean;
  yours: string;
  /** The choice that it stands at; empty for a member of another part. */
  is: string;
  becomes: string;
  /** The name of its card, or of the card of which it is a member. */
  card?: string;
  count?: number;
  because: string;
  isDoubtful: boolean;
}

const short = (text: string): string => (text.length > 60 ? `${text.slice(0, 59)}…` : text);

/** Doubtful rows come first. */
export function rowsOf(
  kinds: Kinds,
  scenario: Scenario,
  guesses: readonly Guess[],
  links: readonly Link[],
  names: Names,
): Row[] {
  const labels = new Map(
    guesses.map(({ key, box, label }) => [key, short(box?.lines[0] ?? `${label} (added)`)]),
  );
  const boxes = guesses.map((guess): Row => {
    const { key, host, part, because, isDoubtful } = guess;
    const card = names.get(host ?? guess);
    const inherits = !isDoubtful && !guess.isChosen && host?.isDoubtful === true;
    return {
      key,
      isArrow: false,
      yours: labels.get(key) ?? key,
      is: host || part === OTHER_KIND ? '' : part,
      becomes: host
        ? `One of ${card ?? ''}`
        : (BOX_CHOICES.get(part) ?? kinds.kind(guess.card?.front.kind ?? '')?.title ?? part),
      card,
      count: host ? undefined : cardOf(scenario, card ?? '')?.count,
      because: [...because, ...(inherits ? ['That component is doubtful.'] : [])].join(' '),
      isDoubtful: isDoubtful || inherits,
    };
  });
  const arrows = links.flatMap(({ arrow, is, because, isDoubtful = false }): Row[] => {
    if (!arrow || because === undefined) return [];
    const yours = [arrow.from, arrow.to].map((id) => labels.get(id)).join(' → ');
    const becomes = ARROW_CHOICES.get(is) ?? is;
    return [{ key: arrowKey(arrow), isArrow: true, yours, is, becomes, because, isDoubtful }];
  });
  return [...boxes, ...arrows].sort((a, b) => Number(b.isDoubtful) - Number(a.isDoubtful));
}
