/** The way of one request through its plan: what each step asks, and what its answer means. */
import { copyPlain, type CallEnd, type Good, type Message, type Plain } from '../../../kernel/index';
import { clientFields } from '../client-fields';
import type { AsideMessages, FeedMessages, RequestBody, Row } from '../messages';
import { verdictOf } from './orders';
import type { Plan, Step } from './plan';

export type Errand = {
  plan: Plan;
  /** The place of the present step, and the node or group that it asks. */
  at: number;
  to: string;
  status: Good;
  answer: Plain;
  /** The answer comes from a cache or a store. Later answers do not replace it. */
  hasRow: boolean;
  cache: 'unasked' | 'hit' | 'miss';
  /** After a miss: the lease that lets the service fill the cache. A write in between ends it. */
  token: number;
};

export function beginErrand(plan: Plan): Errand {
  return {
    plan,
    at: -1,
    to: '',
    status: 'completed',
    answer: null,
    hasRow: false,
    cache: 'unasked',
    token: 0,
  };
}

/** Messages of queues and topics count as writes. */
export function isWrite({ type }: Message): boolean {
  return type === 'write' || type === 'delivery' || type === 'news';
}

/** The request in a message. That of a queue or a topic is the write that it brings. */
export function requestIn(message: Message): Pick<Message, 'type' | 'body'> {
  if (message.type === 'delivery') {
    const body = message.body as Partial<FeedMessages['delivery']['question']> | null;
    return { type: 'write', body: body?.message ?? null };
  }
  if (message.type !== 'news') return message;
  const { subject = 1, id = 0 } = (message.body ?? {}) as Partial<FeedMessages['news']['question']>;
  return { type: 'write', body: { client: 0, key: subject - 1, op: 'write', value: id } };
}

/** Tells whether the answers so far make a step needless. */
export function isNeedless({ cache, hasRow, status }: Errand, { does }: Step): boolean {
  if (does === 'fill') return cache !== 'miss' || !hasRow || status !== 'completed';
  return does === 'store' && cache === 'hit';
}

/** Tells whether a request goes on when this step fails. */
export function isOfCache({ does }: Step): boolean {
  return does === 'look' || does === 'fill' || does === 'forget';
}

/** The question of a step. `by` sends all questions about one key to the same member of a group. */
export function questionOf(errand: Errand, message: Message): { type: string; body: Plain; by?: number } {
  const request = requestIn(message);
  const { does } = errand.plan.steps[errand.at];
  if (does === 'downstream' || does === 'call') return request;
  if (does === 'report') return { type: 'verdict', body: verdictOf(errand) };
  const { client = 0, key = 0, value = 0 } = clientFields(request);
  if (does === 'look') return aside('get', { key, rule: 'lease' });
  if (does === 'forget') return aside('delete', { key });
  if (does === 'fill') {
    const row = (errand.answer ?? {}) as Partial<Row>;
    const copy = { key, value: row.value ?? 0, version: row.version ?? 0 };
    return aside('set', { ...copy, rule: 'lease', token: errand.token, loadMs: 0 });
  }
  const op = isWrite(message) ? 'write' : 'read';
  const body: RequestBody = { client, key, op, value };
  return { type: op, body, by: key };
}

function aside<T extends keyof AsideMessages>(type: T, body: AsideMessages[T]['question']) {
  return { type, body, by: body.key };
}

/** Takes the good answer to the present step. */
export function takeAnswer(errand: Errand, { status, answer }: CallEnd): void {
  const { does } = errand.plan.steps[errand.at];
  if (status === 'degraded') errand.status = status;
  if (does === 'look') {
    const { hit, value = 0, version = 0, token = 0 } = (answer ?? {}) as AsideMessages['get']['answer'];
    errand.cache = hit === true ? 'hit' : 'miss';
    errand.token = token;
    if (hit === true) keep(errand, { value, version }, true);
  } else if (does === 'store') keep(errand, answer, true);
  else if (does === 'downstream' || does === 'call') keep(errand, answer, false);
}

function keep(errand: Errand, answer: Plain, isRow: boolean): void {
  if (errand.hasRow) return;
  errand.answer = copyPlain(answer);
  errand.hasRow = isRow;
}

/** A fallback replaces the answer to the present step. */
export function fallBack(errand: Errand, why: string): void {
  errand.status = 'degraded';
  keep(errand, { fallback: why }, false);
}
