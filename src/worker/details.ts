/** Computes the detail view of expanded node cards, after loading the code that their kinds need for it. */
import {
  parseBorrowedDetail,
  viewOfDetails,
  type DetailsRequest,
  type DetailsView,
} from '../run/cards/details';
import type { Session } from '../run/session';
import { loadDetails } from '../scenario/parts';
import { awaitCode } from './loading';

export async function detailsOf(
  session: Session,
  ask: DetailsRequest,
  onLoading: (loading: boolean) => void,
): Promise<DetailsView> {
  const opened = ask.cards.flatMap(({ id }) => session.model.groups.get(id) ?? []);
  const lenders = ask.cards.map(({ shows }) => parseBorrowedDetail(shows)[0]);
  const code = loadDetails([...opened.map((index) => session.sim.world.nodes[index].kind), ...lenders]);
  if (code) await awaitCode(code, onLoading);
  return viewOfDetails(session, ask);
}
