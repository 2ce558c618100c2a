/** What honest users do, one after the other. */
import type { HttpRequest } from '../../../patterns/edge/index';
import { ORDERS } from '../../../patterns/web-defences/index';
import { ACCOUNTS } from '../accounts';
import { formRequest } from '../messages';

const SEARCHES = ['lamp', 'boots', 'ring', 'credit union select card', 'kettle', 'chair', 'soap'];
const NAMES = ['Garcia', "O'Brien", 'Nguyen', 'Müller'];
const ROUND = 10;

/** The numbers of the requests that can be sent by hand. */
export const NAMED_REQUESTS: Readonly<Record<string, number>> = { browse: 0, search: 1, login: 7, pay: 8 };

/** The request with this number. */
export function honestRequest(number: number): HttpRequest {
  const round = Math.floor(number / ROUND);
  const pick = <T>(items: readonly T[]): T => items[round % items.length];
  const { name: user, password } = pick(ACCOUNTS);
  switch (number % ROUND) {
    case 1:
      return formRequest('GET', '/search', user, { text: pick(SEARCHES) });
    case 2:
      return formRequest(
        'GET',
        `/orders/${String(ORDERS.find(({ customer }) => customer === user)?.id)}`,
        user,
      );
    case 4:
      return formRequest('POST', '/comments', user, { text: 'A fine lamp!' });
    case 5:
      return formRequest('POST', '/address', user, { text: pick(NAMES) });
    case 7:
      return formRequest('POST', '/login', null, { user, password });
    case 8:
      return formRequest('POST', '/pay', user, { to: 'shop' });
    default:
      return formRequest('GET', '/', user);
  }
}
