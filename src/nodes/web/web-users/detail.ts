/** The detail view of a shop's users: the browser of one user, with a search, or with a comment that has markup. */
import type { Arrow } from '../../serving/details/arrows';
import { defineDetail, type Period, type Watched } from '../../serving/details/contract';
import type { Screen } from '../../serving/details/screen';
import { WEB_APP, WEB_USERS } from '../kinds';
import { counted } from '../../serving/phrases';
import { userOf } from '../messages';
import { breakable, commentsIn, exchangesOf, ordersIn, typedIn, usualSearch } from '../tries';

function followed(seen: Watched) {
  const comments = commentsIn(exchangesOf(seen).filter(({ from }) => from === seen.node.id));
  return comments.find(({ runs }) => runs) ?? comments.at(0);
}

function searchOf(seen: Watched) {
  return usualSearch(
    exchangesOf(seen).filter(({ from }) => from === seen.node.id),
    seen,
  );
}

function searchScreen(seen: Watched): Screen {
  const [search, phone] = [searchOf(seen), { is: 'screen', title: 'Search my orders', of: '' } as const];
  if (!search) return { ...phone, who: 'one of the users', items: [] };
  const found = ordersIn(search.response).map(
    ({ id, customer, item }) => ({ id, form: 'row', text: `${customer}: ${item}` }) as const,
  );
  return {
    ...phone,
    who: `logged in as ${userOf(search.request) ?? 'a guest'}`,
    items: [
      { id: 'typed', form: 'bubble', small: 'typed', text: typedIn(search.request), state: 'own' },
      ...found,
    ],
    verdict: { text: 'Only your own orders.', stress: 'calm' },
  };
}

/** A browser does not print the markup that it runs. */
function printed(html: string): string {
  return html.replace(/<script.*<\/script>|<[^>]*>/gi, '').trim() || '…';
}

function screen(seen: Watched): Screen {
  const phone = { is: 'screen', title: 'The shop', of: '', who: 'one of the readers' } as const;
  const [product, comment] = [{ form: 'photo', text: 'The product' } as const, followed(seen)];
  if (!comment) return searchScreen(seen);
  const shown = {
    form: 'bubble',
    small: 'a comment',
    text: comment.runs ? printed(comment.html) : breakable(comment.html),
  } as const;
  if (!comment.runs)
    return { ...phone, items: [product, shown], verdict: { text: 'No script runs.', stress: 'calm' } };
  const alert = { form: 'value', small: 'Its hidden script runs', text: 'alert(1)', state: 'harm' } as const;
  return {
    ...phone,
    items: [product, shown, alert],
    verdict: { text: 'Injected script runs!', stress: 'hurts' },
  };
}

function arrows(seen: Watched): Arrow[] {
  const [comment, shop] = [followed(seen), seen.world.nodes.find(({ kind }) => kind === WEB_APP)];
  if (!shop) return [];
  const [page, search] = [{ from: shop.id, to: seen.node.id }, searchOf(seen)];
  if (!comment)
    return search
      ? [
          { from: page.to, to: page.from, text: 'search text|search', look: 'asks' },
          { ...page, text: counted(ordersIn(search.response).length, 'order'), look: 'answers' },
        ]
      : [];
  return [
    comment.runs
      ? { ...page, text: 'page + script|script', look: 'wrong' }
      : { ...page, text: 'page', look: 'answers' },
  ];
}

function period(seen: Watched): Period | undefined {
  const html = followed(seen)?.html;
  const exchange =
    html === undefined
      ? searchOf(seen)
      : exchangesOf(seen).findLast(
          (one) => one.from === seen.node.id && commentsIn([one]).some((comment) => comment.html === html),
        );
  return exchange && { fromUs: exchange.atUs, untilUs: exchange.atUs };
}

export const detail = defineDetail({
  kind: WEB_USERS,
  lasting: { screen },
  follows: (seen) => followed(seen)?.html,
  period,
  arrows,
});
