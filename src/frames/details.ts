/** Computes the detail view of expanded node cards, after loading the code that their kinds need for it. */
import {
  parseBorrowedDetail,
  viewOfDetails,
  type DetailsRequest,
  type DetailsView,
  type ScreenContext,
} from '../run/cards/details';
import type { Session } from '../run/session';
import { loadDetails } from '../scenario/model/parts';
import { awaitCode } from './loading';

export async function detailsOf(
  session: Session,
  ask: DetailsRequest,
  onLoading: (loading: boolean) => void,
  screen?: ScreenContext,
): Promise<DetailsView> {
  const opened = ask.cards.flatMap(({ id }) => session.model.groups.get(id) ?? []);
  const kinds = opened.map((index) => session.sim.world.nodes[index].kind);
  const code = loadCardDetails(kinds, ask.cards);
  if (code) await awaitCode(code, onLoading);
  return viewOfDetails(session, ask, screen);
}

/** Loads the details of these kinds, and those that the cards borrow from others. Null when all are loaded. */
export function loadCardDetails(
  kinds: readonly string[],
  cards: DetailsRequest['cards'],
): Promise<unknown> | null {
  return loadDetails([...kinds, ...cards.map(({ shows }) => parseBorrowedDetail(shows)[0])]);
}
