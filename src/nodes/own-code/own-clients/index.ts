/**
 * The clients of a coding exercise. They send requests to random nodes for 7 s, then to every node at 10 s and every 5
 * s after that.
 */
import {
  appendToLog,
  choice,
  createLog,
  defineNode,
  failRequests,
  real,
  ref,
  US_PER_S,
  type Context,
} from '../../../kernel/index';
import { envelope } from '../messages';
import {
  ASK_FROM_US,
  ASK_UNTIL_US,
  FAULT_SETS,
  FINAL_TRIES,
  RECOVERY_US,
  TIMEOUT_US,
  WORKLOADS,
} from '../rules';
import { jsonOf, noteMeaning } from '../words';
import { bodyOf, readAnswer } from '../workloads/answers';
import { gridOf } from '../workloads/broadcast';
import { workloads } from '../workloads/by-name';
import { isOk, isServed, type Answer, type Ask, type Op } from '../workloads/operation';
import { itemsOf, OWN_CLIENTS, type ClientsState } from './state';
import { sayAnswer, sayTimeout, steps } from './steps';

const MOST_PER_SEC = 100;
/** Some bugs show only when logs are short or long. The seeds take these factors of the rate in turns. */
const RATES = [0.1, 1, 0.5, 2, 0.2, 1, 0.3];
const FINAL_EVERY_US = 5 * US_PER_S;
const NO_ANSWER: Answer = { end: 'none', code: -1, got: [] };

const params = {
  nodes: ref({ title: 'Nodes', help: 'The group that the clients call.', restarts: true }),
  workload: choice({
    title: 'Workload',
    help: 'What the clients send, and the invariant that the responses must satisfy.',
    default: 'echo',
    restarts: true,
    options: WORKLOADS.map((value) => ({
      value,
      title: value,
      help: `The messages of the workload ${value}.`,
    })),
  }),
  ratePerSec: real({
    title: 'Request rate',
    help: 'Requests per second with seed 1. Other seeds have from a tenth to twice as many.',
    unit: '/s',
    min: 1,
    max: MOST_PER_SEC,
    default: 20,
    restarts: true,
  }),
  waitSec: real({
    title: 'Wait at the end',
    help: 'The time from the end of the requests to the final request.',
    unit: 's',
    min: RECOVERY_US / US_PER_S,
    max: 50,
    default: RECOVERY_US / US_PER_S,
    restarts: true,
  }),
  faults: choice({
    title: 'Faults to survive',
    help: 'After any other fault, a wrong response is reported and does not count.',
    default: 'all',
    restarts: true,
    options: Object.entries(FAULT_SETS).map(([value, { title }]) => ({
      value,
      title: value,
      help: `The exercise has ${title}.`,
    })),
  }),
};
type Ctx = Context<typeof params>;

function ask(ctx: Ctx, { open, durable }: ClientsState, node: string, body: Ask, finalTry = 0): void {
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
}

function end(ctx: Ctx, { open, durable }: ClientsState, id: number, answer: Answer, atUs: number): void {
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

export const kind = defineNode({
  kind: OWN_CLIENTS,
  title: 'Clients of an exercise',
  glyph: 'clients',
  isSource: true,
  params,
  roots: ['arrival', 'final'],
  disk: () => ({ asked: 0, answered: 0, ops: createLog<Op>() }),
  state: (ctx, durable): ClientsState => ({
    ids: [...ctx.places(ctx.params.nodes)],
    open: new Map(),
    durable,
  }),
  onStart: (ctx, state) => {
    if (state.ids.length === 0) return;
    if (ctx.params.workload === 'broadcast') {
      const topology = gridOf(state.ids);
      for (const id of state.ids) ask(ctx, state, id, { type: 'topology', topology });
    }
    ctx.setTimer('arrival', ASK_FROM_US);
    const waitUs = Math.round(ctx.params.waitSec * US_PER_S);
    ctx.setTimer('final', Math.max(waitUs, ASK_UNTIL_US + waitUs - ctx.nowUs));
  },
  timers: {
    arrival: (ctx, state, timer) => {
      if (ctx.nowUs >= ASK_UNTIL_US) return;
      const { ids, durable } = state;
      const workload = workloads[ctx.params.workload];
      const body = workload.ask(durable.asked + 1, (n) => ctx.below('ask', n), itemsOf(durable.ops));
      const receivers = workload.receivers?.(ctx.nowUs, ids) ?? ids;
      if (receivers.length > 0) ask(ctx, state, receivers[ctx.below('node', receivers.length)], body);
      const rate = Math.min(
        MOST_PER_SEC,
        ctx.params.ratePerSec * RATES[ctx.observer.seed % RATES.length] * Math.max(0.1, ctx.trafficFactor),
      );
      ctx.repeatTimer(timer, Math.ceil(((2 * US_PER_S) / rate) * ctx.uniform('gap')));
    },
    final: (ctx, state, timer) => {
      const { ids, durable } = state;
      const [workload, ops] = [workloads[ctx.params.workload], itemsOf(durable.ops)];
      for (const id of ids) ask(ctx, state, id, workload.final(durable.asked + 1, ops), 1);
      const confirmed = ops.filter((op) => isOk(op) || durable.confirmedLate?.includes(op.id ?? 0));
      for (const [i, body] of (workload.rechecks?.(confirmed) ?? []).entries())
        ask(ctx, state, ids[i % ids.length], body, 1);
      ctx.repeatTimer(timer, FINAL_EVERY_US);
    },
    again: (ctx, state, { data }) => {
      const { node, ask: body, finalTry } = data as Op;
      // No value is written twice.
      ask(
        ctx,
        state,
        node,
        'value' in body ? { ...body, value: state.durable.asked + 1 } : body,
        finalTry + 1,
      );
    },
    timeout: (ctx, state, { data }) => {
      ctx.step(sayTimeout, state.open.get(data as number)?.op);
      end(ctx, state, data as number, NO_ANSWER, ctx.nowUs - TIMEOUT_US);
    },
  },
  onMessage: (ctx, state, message) => {
    failRequests(ctx, state, message);
    ctx.step(sayAnswer, jsonOf(message));
    const body = bodyOf(jsonOf(message));
    const id = typeof body.in_reply_to === 'number' ? body.in_reply_to : 0;
    const asked = state.open.get(id)?.op.ask.type;
    const { fields, rechecks } = workloads[ctx.params.workload];
    if (asked) end(ctx, state, id, readAnswer(body, asked, fields), message.sentAtUs);
    else if (rechecks && body.type !== 'error') (state.durable.confirmedLate ??= []).push(id);
  },
  inspect: ({ open, durable: { asked, answered } }) => ({ asked, answered, waiting: open.size }),
  steps,
  noteMeaning,
  unaffectedBy: { slow: 'does no work of its own', skew: 'compares no clocks' },
});
