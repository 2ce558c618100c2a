/** The inside of an attacker: what it has typed, and what it got. */
import { jsonObjectOf } from '../../../patterns/edge/index';
import { ATTACKER, ORDERS } from '../../../patterns/web-defences/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import type { Attack } from '../attacks';
import { exchangesOf, SHOWN_SEC, typedIn, type Exchange } from '../tries';

const WORDS: Readonly<Record<Attack, readonly [title: string, through: string]>> = {
  injection: ['Search my orders', 'Orders of others!'],
  script: ['Post a comment', 'Readers run it!'],
  forgery: ['Its own site', 'Visitors pay!'],
  guessing: ['Log in', 'It may guess on.'],
  object: ['Show an order', 'Orders of others!'],
};
const ROWS = 3;
const LETTERS = 20;

function resultsOf({ request, response: { status, body } }: Exchange): ScreenItem[] {
  if (status >= 400) return [{ form: 'row', text: `Error ${status}` }];
  if (request.attack === 'script') return [{ form: 'row', text: 'Posted' }];
  if (request.attack === 'guessing') return [{ form: 'row', text: 'Logged in', state: 'harm' }];
  const content = jsonObjectOf(body);
  const found = (Array.isArray(content?.orders) ? content.orders : [content]) as ({ id?: number } | null)[];
  const orders = ORDERS.filter(({ id }) => found.some((one) => one?.id === id)).slice(0, ROWS);
  if (orders.length === 0) return [{ form: 'row', text: 'No order found', small: 'it is only a text' }];
  return orders.map(({ id, customer, item }) => ({
    id,
    form: 'row',
    text: `Order of ${customer}`,
    small: item,
    ...(customer !== ATTACKER && { state: 'harm' }),
  }));
}

function screen(seen: Watched): Screen {
  const tries = exchangesOf(seen).filter(({ from, request }) => from === seen.node.id && request.attack);
  // An attack goes round its texts. The screen stays on the first, so that it can be read.
  const first = tries.find(({ request }) => request.attack === tries.at(-1)?.request.attack);
  const last = first && tries.findLast(({ request }) => typedIn(request) === typedIn(first.request));
  const [attack, who] = [last?.request.attack, `logged in as ${ATTACKER}`];
  if (!last || !attack)
    return {
      is: 'screen',
      title: WORDS.injection[0],
      who,
      items: [{ form: 'row', text: 'Search box', small: 'no attack yet' }],
    };
  const [title, through] = WORDS[attack];
  const count = (end: string): number => seen.count(`${attack}.${end}`, SHOWN_SEC * seen.secondUs);
  const text = typedIn(last.request);
  const typed: ScreenItem = {
    id: 'typed',
    form: 'bubble',
    small: 'typed',
    text: text.length > LETTERS ? `${text.slice(0, LETTERS - 1)}…` : text,
    state: 'own',
  };
  return {
    is: 'screen',
    title,
    who,
    items: [typed, ...resultsOf(last)],
    ...(count('stopped') > 0 && { verdict: { text: 'The attack fails.', stress: 'calm' } }),
    ...(count('through') > 0 && { verdict: { text: through, stress: 'hurts' } }),
  };
}

export const inside = defineInside({ kind: 'attacker', lasting: { screen } });
