/**
 * A client of a PBFT cluster. It sends a request to the primary, after a timeout to all replicas, and accepts a result
 * once it has f + 1 matching replies.
 */
import { counter, defineNode, gauge, isAnswered, US_PER_MS } from '../../../kernel/index';
import type { Context, Received, Status, Timer } from '../../../kernel/index';
import { countReply, primaryOf, repliesNeeded, type Reply, type Request } from '../../../patterns/pbft/index';
import { beginAsking, endAsking, noUsers, think, users } from '../../toolkit/traits/users';
import { timeout } from '../../toolkit/traits/timeout';
import { outcomeOfRequest } from '../../toolkit/outcomes';
import { requestAction } from '../../toolkit/request-action';
import { addUserEntry } from '../../toolkit/user-entries';
import { PBFT_CLIENT } from '../kinds';
import type { PbftMessages } from '../messages';
import { quoted } from '../words';
import { params } from './params';
import { sayAsked, sayGaveUp, sayReply, sayRetry } from './steps';
import type { Open, ClientState } from './state';

export type ClientContext = Context<typeof params, PbftMessages>;

/** The user of the action. It does not think. */
const BY_HAND = -1;
/** The same for the action `request`. Each has a session of its own, so several can be pending. */
const SENT = -2;
const LARGEST_AMOUNT = 9;

function ask(ctx: ClientContext, state: ClientState, user: number): void {
  const id = beginAsking(ctx, state);
  const amount = 1 + ctx.below('amounts', LARGEST_AMOUNT);
  const request: Request = {
    $shared: true,
    id,
    client: ctx.id,
    session: `${ctx.id}/${user === SENT ? `sent ${id}` : user}`,
    amount,
  };
  if (user === SENT)
    addUserEntry(ctx, {
      request: id,
      group: ctx.params.to,
      session: request.session,
      label: 'your request',
      text: quoted(request),
    });
  const timer = ctx.setTimer('timeout', ctx.params.timeoutMs * US_PER_MS, id);
  state.open.set(id, { request, user, startedAtUs: ctx.nowUs, timer, replies: new Map() });
  const { replicas } = state.durable;
  if (replicas.length === 0) return;
  ctx.count('sent');
  const options = { policies: 'primary', request: id };
  const primary = primaryOf(replicas, state.view);
  if (ctx.isStepping) ctx.step(sayAsked, { request, primary });
  ctx.call(primary, 'request', { type: 'request', signed: request }, options);
}

function askAll(ctx: ClientContext, state: ClientState, timer: Timer): void {
  const open = state.open.get(Number(timer.data));
  if (!open) return;
  if (ctx.nowUs - open.startedAtUs >= ctx.params.giveUpAfterMs * US_PER_MS) {
    ctx.step(sayGaveUp, open.request);
    end(ctx, state, open, null, []);
    return;
  }
  ctx.step(sayRetry, open.request);
  ctx.count('retries');
  ctx.count('sent', state.durable.replicas.length);
  for (const to of state.durable.replicas) ctx.send(to, 'request', { type: 'request', signed: open.request });
  open.timer = ctx.setTimer('timeout', ctx.params.timeoutMs * US_PER_MS, timer.data);
}

export function neededOf({ durable }: Pick<ClientState, 'durable'>, believesFirst: boolean): number {
  return believesFirst ? 1 : Math.max(1, repliesNeeded(durable.replicas.length));
}

function onReply(ctx: ClientContext, state: ClientState, from: string, reply: Reply): void {
  const open = state.open.get(reply.result.id);
  if (!open || !state.durable.replicas.includes(from)) return;
  const needs = neededOf(state, ctx.params.believesFirst);
  const isAgain = open.replies.get(from)?.sum === reply.result.sum;
  const believed = countReply(open.replies, from, reply, needs);
  if (ctx.isStepping)
    ctx.step(sayReply, {
      request: open.request,
      replies: open.replies,
      from,
      sum: reply.result.sum,
      needs,
      isAgain,
    });
  if (!believed) return;
  state.view = believed.view;
  ctx.cancelTimer(open.timer);
  ctx.count('answered');
  if (open.replies.size > believed.from.length) ctx.count('disputed');
  end(ctx, state, open, believed.sum, believed.from);
}

function end(ctx: ClientContext, state: ClientState, open: Open, sum: number | null, from: string[]): void {
  const { request, user, startedAtUs } = open;
  const status: Status = sum === null ? 'timedOut' : 'completed';
  state.open.delete(request.id);
  state.last = { $shared: true, request, startedAtUs, sum, from };
  endAsking(ctx, state, { status, startedAtUs });
  ctx.stateChanged();
  if (user !== BY_HAND && user !== SENT) think(ctx, state, user);
}

export const kind = defineNode({
  kind: PBFT_CLIENT,
  title: 'PBFT client',
  params,
  metrics: {
    answered: counter('requests', 'requests with an accepted reply', 'more'),
    retries: counter('requests', 'requests retried to all replicas', 'less'),
    disputed: counter('requests', 'requests whose replies differed', 'less'),
    sent: counter('messages', 'messages that it has sent', 'less'),
    inFlight: gauge('requests', 'pending requests', 'less', 'memory'),
  },
  traits: [timeout('primary', 'giveUpAfterMs'), users(ask)],
  disk: (ctx) => ({ replicas: [...ctx.members(ctx.params.to)] }),
  state: (_ctx, durable): ClientState => ({ ...noUsers(), durable, view: 0, open: new Map(), last: null }),
  timers: { timeout: askAll },
  expects: { received: { reply: 'result' }, answers: { request: 'result' } },
  onMessage: (ctx, state, message: Received<PbftMessages>) => {
    if (message.type === 'reply') onReply(ctx, state, message.from, message.body);
  },
  onOutcome: (ctx, state, ended) => {
    if (isAnswered(ended)) onReply(ctx, state, ended.to, ended.answer);
  },
  actions: {
    request: requestAction((ctx: ClientContext, state: ClientState) => {
      ask(ctx, state, SENT);
      return null;
    }),
    ask: {
      isUnlisted: true,
      title: 'Send a request',
      help: 'Asks the replicas once to add an amount to the sum.',
      refuse: ({ open }) =>
        [...open.values()].some(({ user }) => user === BY_HAND)
          ? 'The last request sent by hand is still pending.'
          : null,
      outcome: outcomeOfRequest,
      run: (ctx, state) => {
        ask(ctx, state, BY_HAND);
        return null;
      },
    },
  },
  noteMeaning: () => 'news',
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
