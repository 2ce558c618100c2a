/** What an observer knows of the recent requests to a shop. */
import type { Message } from '../../kernel/index';
import type { HttpResponse } from '../../patterns/edge/index';
import { httpRequestIn, httpResponseIn } from '../serving/http';
import type { Watched } from '../serving/insides/contract';
import { formOf, type WebQuestion } from './messages';

/** An attack stays in sight for so many real seconds. */
export const SHOWN_SEC = 10;

export type Exchange = { from: string; request: WebQuestion; response: HttpResponse };

/** The requests that were answered lately, the oldest first. One that was forwarded is there for each hop. */
export function exchangesOf({ recent, nowUs, secondUs }: Watched): Exchange[] {
  const [asked, all] = [new Map<string, WebQuestion | null>(), [] as Exchange[]];
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'deliver' || atUs < nowUs - SHOWN_SEC * secondUs) continue;
    const message = subject as Message;
    const { role, from, to, call, body } = message;
    if (role === 'request') asked.set(`${from} ${call}`, httpRequestIn(message));
    const [request, response] = [asked.get(`${to} ${call}`), httpResponseIn(body)];
    if (role === 'reply' && request && response) all.push({ from: to, request, response });
  }
  return all;
}

/** What the sender has typed, or else the path. */
export function typedIn(request: WebQuestion): string {
  const { text, password } = formOf(request);
  return text ?? password ?? request.target;
}
