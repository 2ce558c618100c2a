/** The inside of an API's client: the phone of one user, with the responses to one request. */
import type { Message } from '../../../kernel/index';
import { hidesFailure } from '../../../patterns/http-api/index';
import { httpResponseIn } from '../../serving/http';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { entriesOf } from '../../serving/insides/own-entries';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { API_CLIENT } from '../kinds';
import { statusWords } from '../status-words';

/** In real seconds: so long a request stays on the phone. */
const STAYS_SEC = 3;
const TRIES_SHOWN = 4;

/** The responses to the newest of the requests that had the most tries lately. */
function followed({ node, recent, nowUs, secondUs }: Watched): Message[] {
  const replies = entriesOf(node, recent).flatMap(({ kind, subject }) => {
    const message = subject as Message;
    return kind === 'deliver' && message.role === 'reply' && httpResponseIn(message.body) ? message : [];
  });
  const lately = replies.filter(({ sentAtUs }) => sentAtUs > nowUs - STAYS_SEC * secondUs);
  const last = lately.sort((a, b) => a.attempt - b.attempt).at(-1) ?? replies.at(-1);
  return replies.filter(({ call }) => call === last?.call);
}

function shown(replies: readonly Message[]): Pick<Screen, 'items' | 'verdict'> {
  const response = httpResponseIn(replies.at(-1)?.body ?? null);
  if (!response) return { items: [] };
  if (hidesFailure(response))
    return {
      items: [{ form: 'hole', text: 'An empty page', small: `after ${statusWords(response.status)}` }],
      verdict: { text: 'Gets nothing, and nobody knows.', stress: 'hurts' },
    };
  if (response.status < 400)
    return {
      items: [{ form: 'photo', text: 'The product' }],
      verdict: { text: 'Gets the page.', stress: 'calm' },
    };
  if (replies.length === 1)
    return {
      items: [
        {
          form: 'hole',
          text: 'Sorry, it failed',
          small: `after ${statusWords(response.status)}`,
          state: 'waits',
        },
      ],
      verdict: { text: 'Is told the truth.', stress: 'warns' },
    };
  const items = replies.slice(-TRIES_SHOWN).map(({ attempt, body }): ScreenItem => ({
    form: 'row',
    text: `try ${attempt}`,
    end: String(httpResponseIn(body)?.status),
    state: attempt > 1 ? 'harm' : 'waits',
  }));
  return { items, verdict: { text: 'Tries again, in vain.', stress: 'hurts' } };
}

function page(seen: Watched): Screen {
  return { is: 'screen', title: 'The shop', of: '', who: 'one of the users', ...shown(followed(seen)) };
}

export const inside = defineInside({ kind: API_CLIENT, parts: { page } });
