/** The inside of a shop: its defences as gates, with a lane for its users and for each recent attack. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Gate, GateLane, Gates } from '../../serving/insides/gates';
import type { Inside } from '../../serving/insides/instruments';
import { ATTACKS, type Attack, type Layer } from '../attacks';
import { WEB_APP } from '../kinds';
import { exchangesOf, SHOWN_SEC, typedIn } from '../tries';
import type { WebAppContext, WebAppState } from './state';

type Shop = Seen<WebAppState, WebAppContext['params']>;

/** For each attack its name, the layers that look at it, and what it does behind them. */
const WAYS: Readonly<Record<Attack, { who: string; layers: readonly Layer[]; does: string }>> = {
  injection: { who: 'injection', layers: ['filter', 'validation', 'binding'], does: 'leak orders' },
  script: { who: 'script', layers: ['filter', 'validation', 'output', 'csp'], does: 'run in browsers' },
  forgery: { who: 'forgery', layers: ['sameSite', 'postOnly'], does: 'pay' },
  guessing: { who: 'guesses', layers: ['loginLimit'], does: 'are tried' },
  object: { who: 'others’ orders', layers: ['ownership'], does: 'leak orders' },
};
/** The layers of these attacks are always shown. */
const USUAL: readonly Attack[] = ['injection', 'script'];
/** A longer text does not fit a pill. */
const LETTERS = 14;

/** In the order in which a request meets them. The first stands in front of the shop, and the last in the browser. */
function layersOf({ params, node, world }: Shop): [Layer, Gate][] {
  const edge = world.nodes.find((one) => one.present && one.params.to === node.id && 'filters' in one.params);
  const gate = (name: string, hint: string, isOn: boolean): Gate => ({ name, hint, isOff: !isOn });
  return [
    ['filter', gate('Edge filter|Filter', 'known texts', edge?.params.filters === true)],
    ['sameSite', gate('SameSite', 'cookie', params.sameSite !== 'None')],
    ['postOnly', gate('POST only|POST', 'to pay', params.postOnly)],
    ['validation', gate('Validation', 'of letters', params.validates)],
    ['binding', gate('Bound values|Binding', 'text is no SQL', params.binds)],
    ['ownership', gate('Owner check|Owner', 'of an order', params.checksOwner)],
    ['loginLimit', gate('Login limit|Limit', 'per account', params.limitsLogins)],
    ['output', gate('Encoding', 'text is no HTML', params.output !== 'raw')],
    ['csp', gate('Script policy|Scripts', 'in the browser', params.csp !== 'off')],
  ];
}

function gates(seen: Shop): Gates {
  const count = (metric: string): number => seen.count(metric, SHOWN_SEC * seen.secondUs);
  const attacks = ATTACKS.filter((one) => count(`${one}.through`) + count(`${one}.stopped`) > 0);
  const shown = layersOf(seen).filter(([layer]) =>
    [...USUAL, ...attacks].some((one) => WAYS[one].layers.includes(layer)),
  );
  const exchanges = exchangesOf(seen);
  const lanes = attacks.flatMap((attack): GateLane[] => {
    const { who, layers, does } = WAYS[attack];
    const typed = exchanges.flatMap(({ request }) => (request.attack === attack ? [typedIn(request)] : []));
    const skips = shown.flatMap(([layer], i) => (layers.includes(layer) ? [] : [i]));
    const ends = [...shown.map(([layer]) => count(`${attack}.${layer}`)), count(`${attack}.through`)];
    return ends.flatMap((tries, passed) => {
      if (tries === 0) return [];
      const words = `${String(tries)} ${passed < shown.length ? 'stopped' : does}`;
      // Where the tries end differently, one text cannot stand for a lane.
      const isAlike = ends.filter((one) => one > 0).length === 1;
      const carries = isAlike ? typed.find(({ length }) => length <= LETTERS) : undefined;
      return { who, carries, isHarmful: true, passed, skips, ends: [words, String(tries)] };
    });
  });
  const search = exchanges.findLast(
    ({ request, response }) =>
      !request.attack && request.target.startsWith('/search') && response.status < 400,
  );
  const honest = search && {
    who: 'a user',
    small: 'searches',
    carries: typedIn(search.request),
    passed: shown.length,
    skips: shown.flatMap(([layer], i) => (WAYS.injection.layers.includes(layer) ? [] : [i])),
    ends: ['own orders', '200'],
  };
  return { is: 'gates', gates: shown.map(([, gate]) => gate), lanes: honest ? [honest, ...lanes] : lanes };
}

/** The end of the query for the search text of an injection, or else of a user. */
function head(seen: Shop): Pick<Inside, 'said'> {
  const searches = exchangesOf(seen).filter(({ request }) => request.target.startsWith('/search'));
  const search = searches.find(({ request }) => request.attack) ?? searches.at(-1);
  if (!search) return {};
  const [text, { binds }] = [typedIn(search.request), seen.params];
  if (binds) return { said: { value: '', says: `SQL: … AND item = ?, and the value ${text}` } };
  const stress = search.request.attack && search.response.status < 400 ? 'hurts' : 'calm';
  return { said: { value: '', says: `SQL: … AND item = '${text}'`, stress } };
}

export const inside = defineInside<WebAppState, Shop['params']>({
  kind: WEB_APP,
  head,
  parts: { gates },
});
