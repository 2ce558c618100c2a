/** The insides of opened cards, with the code that their kinds need for them. */
import { lentIn, showInsides, type InsidesAsk, type ShownInsides } from '../run/cards/insides';
import type { Session } from '../run/session';
import { loadInsides } from '../scenario/parts';
import { loading } from './loading';

export async function insidesOf(
  session: Session,
  ask: InsidesAsk,
  say: (loading: boolean) => void,
): Promise<ShownInsides> {
  const opened = ask.cards.flatMap(({ id }) => session.model.groups.get(id) ?? []);
  const lenders = ask.cards.map(({ shows }) => lentIn(shows)[0]);
  const code = loadInsides([...opened.map((index) => session.sim.world.nodes[index].kind), ...lenders]);
  if (code) await loading(code, say);
  return showInsides(session, ask);
}
