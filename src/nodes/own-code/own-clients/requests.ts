/** Sends the request of a client, and records how it ends. */
import { appendToLog } from '../../../kernel/index';
import { envelope } from '../messages';
import { FINAL_TRIES, TIMEOUT_US } from '../shared/rules';
import { workloads } from '../workloads/by-name';
import { isServed, type Answer, type Ask, type Op } from '../workloads/operation';
import type { Ctx } from './params';
import { itemsOf, type ClientsState } from './state';

export const NO_ANSWER: Answer = { end: 'none', code: -1, got: [] };

export function nextRequest(ctx: Ctx, { durable, extension }: ClientsState): Ask {
  const workload = workloads[ctx.params.workload];
  if (extension && workload.askFurther) return workload.askFurther(durable.asked + 1);
  return workload.ask(durable.asked + 1, (n) => ctx.below('ask', n), itemsOf(durable.ops));
}

/** @returns the `msg_id` of the request */
export function ask(
  ctx: Ctx,
  { open, durable }: ClientsState,
  node: string,
  body: Ask,
  finalTry = 0,
): number {
  const id = ++durable.asked;
  // A client has one request at a time.
  const busy = new Set([...open.values()].map(({ op }) => op.client));
  let free = 1;
  while (busy.has(`c${free}`)) free++;
  const client = `c${free}`;
  const op: Op = {
    $shared: true,
    ...NO_ANSWER,
    client,
    node,
    ask: body,
    askedUs: ctx.nowUs,
    endedUs: -1,
    event: 0,
    atUs: 0,
    finalTry,
    id,
  };
  ctx.beginRequest();
  open.set(id, { op, timer: ctx.setTimer('timeout', TIMEOUT_US, id) });
  const json = JSON.stringify({ src: client, dest: node, body: { ...body, msg_id: id } });
  ctx.send(node, body.type, envelope(json), json.length);
  return id;
}

export function end(
  ctx: Ctx,
  { open, durable }: ClientsState,
  id: number,
  answer: Answer,
  atUs: number,
): void {
  const waiting = open.get(id);
  if (!waiting) return;
  open.delete(id);
  ctx.cancelTimer(waiting.timer);
  const op: Op = { ...waiting.op, ...answer, endedUs: ctx.nowUs, event: ctx.observer.cause, atUs };
  const isGood = isServed(op);
  ctx.endRequest(isGood ? 'completed' : op.end === 'none' ? 'timedOut' : 'failed', op.askedUs);
  if (isGood) durable.answered++;
  if (op.ask.type === 'topology') return;
  appendToLog(durable.ops, op);
  ctx.stateChanged();
  if (op.finalTry > 0 && op.finalTry < FINAL_TRIES && (!isGood || workloads[ctx.params.workload].asksTwice))
    ctx.setTimer('again', Math.max(0, op.askedUs + TIMEOUT_US - ctx.nowUs), op);
}
