/** The inside of a shop's users: the browser of one reader, with a comment that has markup. */
import type { Arrow } from '../../serving/insides/arrows';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Screen } from '../../serving/insides/screen';
import { WEB_APP, WEB_USERS } from '../kinds';
import { breakable, commentsIn, exchangesOf } from '../tries';

function followed(seen: Watched) {
  const comments = commentsIn(exchangesOf(seen).filter(({ from }) => from === seen.node.id));
  return comments.find(({ runs }) => runs) ?? comments.at(0);
}

function screen(seen: Watched): Screen {
  const phone = { is: 'screen', title: 'The shop', who: 'a reader' } as const;
  const [product, comment] = [{ form: 'photo', text: 'The product' } as const, followed(seen)];
  if (!comment) return { ...phone, items: [product] };
  const shown = { form: 'bubble', small: 'a comment', text: breakable(comment.html) } as const;
  if (!comment.runs)
    return { ...phone, items: [product, shown], verdict: { text: 'No script runs.', stress: 'calm' } };
  const alert = { form: 'value', small: 'A pop-up opens', text: 'alert(1)', state: 'harm' } as const;
  return {
    ...phone,
    items: [product, shown, alert],
    verdict: { text: 'A foreign script runs!', stress: 'hurts' },
  };
}

function arrows(seen: Watched): Arrow[] {
  const [comment, shop] = [followed(seen), seen.world.nodes.find(({ kind }) => kind === WEB_APP)];
  if (!comment || !shop) return [];
  const page = { from: shop.id, to: seen.node.id };
  return [
    comment.runs
      ? { ...page, text: 'page + script|script', look: 'wrong' }
      : { ...page, text: 'page', look: 'answers' },
  ];
}

export const inside = defineInside({
  kind: WEB_USERS,
  lasting: { screen },
  follows: (seen) => followed(seen)?.html,
  arrows,
});
