/** The inside of clients with sessions: the phone of one user, with the last pages and who has served them. */
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { counted } from '../../serving/phrases';
import { LATELY_SEC, visitsOf, type Visit } from '../visits';

type Clients = Watched<{ to: string; clients: number }>;

/** Without news, the user in sight changes after this time. */
const STEP_SEC = 4;

function itemOf({ request: id, server, end, session }: Visit): ScreenItem {
  const row = { id, form: 'row', text: server === undefined ? 'Page' : `Page from ${server}` } as const;
  if (end !== 'answer') return { ...row, small: 'error', state: 'harm' };
  if (session === 'lost') return { ...row, small: 'Please log in again', state: 'harm' };
  return { ...row, small: 'logged in', state: 'good' };
}

function screen(seen: Clients): Screen {
  const { params, nowUs, secondUs } = seen;
  const ended = visitsOf(seen).filter(({ door, end }) => door === params.to && end);
  const before = (visit: Visit): Visit | undefined =>
    ended.findLast(({ client, fromUs }) => client === visit.client && fromUs < visit.fromUs);
  const stepUs = STEP_SEC * secondUs;
  const lately = ended.filter((visit) => visit.fromUs > nowUs - LATELY_SEC * secondUs && before(visit));
  const hasMoved = (visit: Visit): boolean => before(visit)?.server !== visit.server;
  const newest = lately.filter(({ fromUs }) => fromUs >= (Math.floor(nowUs / stepUs) - 1) * stepUs);
  const last =
    lately.find(({ session }) => session === 'lost') ??
    lately.find(({ end }) => end !== 'answer') ??
    newest.find(hasMoved) ??
    newest.at(0);
  const phone = {
    is: 'screen',
    title: 'Your account',
    who: `one of ${counted(params.clients, 'user')}`,
    of: '',
  } as const;
  if (!last) return { ...phone, items: [] };
  const items = [before(last) ?? [], last].flat().map(itemOf);
  if (last.end !== 'answer')
    return { ...phone, items, verdict: { text: 'The page does not load.', stress: 'hurts' } };
  if (last.session === 'lost')
    return { ...phone, items, verdict: { text: 'You were logged out.', stress: 'hurts' } };
  return {
    ...phone,
    items,
    verdict: {
      text: hasMoved(last) ? 'You are still logged in.' : 'Logged in.',
      stress: 'calm',
    },
  };
}

export const inside = defineInside({ kind: 'session-clients', lasting: { screen } });
