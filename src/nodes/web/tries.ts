/** What an observer knows of the recent requests to a shop. */
import type { Message } from '../../kernel/index';
import { headerOf, jsonObjectOf, type HttpResponse } from '../../patterns/edge/index';
import { fateOf, ORDERS } from '../../patterns/web-defences/index';
import { httpRequestIn, httpResponseIn } from '../serving/http';
import type { Watched } from '../serving/details/contract';
import { WEB_USERS } from './kinds';
import { formOf, type CommentView, type WebQuestion } from './messages';

/** An attack stays in sight for so many real seconds. */
export const SHOWN_SEC = 10;

/** A longer text does not fit a pill. */
export const LETTERS = 14;

export type Exchange = {
  from: string;
  to: string;
  atUs: number;
  request: WebQuestion;
  response: HttpResponse;
};

/** The requests that were answered lately, the oldest first. One that was forwarded is there for each hop. */
export function exchangesOf({ recent, nowUs, secondUs }: Watched): Exchange[] {
  const [asked, all] = [new Map<string, WebQuestion | null>(), [] as Exchange[]];
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'deliver' || atUs < nowUs - SHOWN_SEC * secondUs) continue;
    const message = subject as Message;
    const { role, from, to, call, body } = message;
    if (role === 'request') asked.set(`${from} ${call}`, httpRequestIn(message));
    const [request, response] = [asked.get(`${to} ${call}`), httpResponseIn(body)];
    if (role === 'reply' && request && response) all.push({ from: to, to: from, atUs, request, response });
  }
  return all;
}

/** What the sender has typed, or else the path. */
export function typedIn(request: WebQuestion): string {
  const { text, password } = formOf(request);
  return text ?? password ?? request.target;
}

export function ordersIn({ body }: HttpResponse): typeof ORDERS {
  const content = jsonObjectOf(body);
  const found = (Array.isArray(content?.orders) ? content.orders : [content]) as ({ id?: number } | null)[];
  return ORDERS.filter(({ id }) => found.some((one) => one?.id === id));
}

/** The different comments with markup that pages have brought to readers, and whether a browser runs each. */
export function commentsIn(exchanges: readonly Exchange[]): { html: string; runs: boolean }[] {
  const fates = new Map<string, boolean>();
  for (const { response } of exchanges) {
    const comments = response.body.includes('postedAtUs') ? jsonObjectOf(response.body)?.comments : null;
    for (const { html } of Array.isArray(comments) ? (comments as CommentView[]) : [])
      if (/<|&lt;/.test(html))
        fates.set(html, fateOf(html, headerOf(response, 'Content-Security-Policy')) === 'runs');
  }
  return [...fates].map(([html, runs]) => ({ html, runs }));
}

/** Lets a line break between two tags. */
export function breakable(html: string): string {
  return html.replace(/(?<=\S)<\//, ' </');
}

/** The last search before this second in which a user has found an order. It changes slowly, so that it can be read. */
export function usualSearch(
  exchanges: readonly Exchange[],
  { nowUs, secondUs, named }: Watched,
): Exchange | undefined {
  return exchanges.findLast(
    ({ from, request, response, atUs }) =>
      // Only the hop to the browser counts, so that the shop and the phone show the same search.
      named(from).some(({ kind }) => kind === WEB_USERS) &&
      atUs <= nowUs - (nowUs % secondUs) &&
      !request.attack &&
      request.target.startsWith('/search') &&
      typedIn(request).length <= LETTERS &&
      ordersIn(response).length > 0,
  );
}
