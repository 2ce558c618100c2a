/** The actions of the clients. Each sends further requests, and one round of final requests follows them. */
import { US_PER_S, type NodeAction } from '../../../kernel/index';
import { limitExtension } from '../flood';
import { spentIn } from '../own-node/spending';
import { ASK_UNTIL_US } from '../shared/rules';
import { grouped } from '../words';
import { workloads } from '../workloads/by-name';
import { countOf, FURTHER_REQUESTS, MOST_REQUESTS, usualTimeUs, type ClientAction } from './extension';
import type { Ctx, params } from './params';
import { ask, nextRequest } from './requests';
import { itemsOf, type ClientsState, type Cost, type Extension } from './state';

const CLIENTS_OF_BURST = 10;
/** Well within the limits of the sandbox. Code that stores its whole state for each request gets a smaller burst. */
const BUDGET: Cost = { events: 28_000, polls: 2_000, bytes: 10 << 20 };

function costOf(ctx: Ctx): Cost {
  const { polls, bytes } = spentIn(ctx);
  return { events: ctx.observer.events, polls, bytes };
}

/** At most `size` items, spread evenly from the first one on. */
export function sampleOf<T>(items: readonly T[], size: number): T[] {
  const length = Math.min(size, items.length);
  return Array.from({ length }, (_, index) => items[Math.floor((index * items.length) / length)]);
}

export function continueBurst(ctx: Ctx, state: ClientsState): void {
  const { extension, ids } = state;
  if (!extension || extension.burstLeft === 0 || ctx.nowUs >= extension.burstUntilUs) return;
  const [cost, most] = [costOf(ctx), extension.burstBudget];
  if (cost.events > most.events || cost.polls > most.polls || cost.bytes > most.bytes) return;
  extension.burstLeft--;
  let body = workloads[ctx.params.workload].inBurst?.(state.durable.asked + 1) ?? nextRequest(ctx, state);
  // Reads add no state, and their responses grow with it. A workload may choose by the number, so that is skipped.
  if (body.type === 'read') {
    state.durable.asked++;
    body = nextRequest(ctx, state);
  }
  extension.inBurst.add(ask(ctx, state, ids[0], body));
}

type Start = (ctx: Ctx, state: ClientsState, extension: Extension, count: number) => void;

const startRequests: Start = (ctx, { timers, durable }, extension, count) => {
  const earlier = workloads[ctx.params.workload].revisits?.(itemsOf(durable.ops)) ?? [];
  extension.revisits = sampleOf(earlier, count >> 1);
  extension.sendUntilUs = Math.max(
    extension.sendUntilUs,
    ctx.nowUs + usualTimeUs(count, ctx.params.ratePerSec),
  );
  if (timers.arrival !== undefined) ctx.cancelTimer(timers.arrival);
  timers.arrival = ctx.setTimer('arrival', 0);
};

const startBurst: Start = (ctx, state, extension, count) => {
  const { events, polls, bytes } = costOf(ctx);
  extension.burstBudget = {
    events: events + BUDGET.events,
    polls: polls + BUDGET.polls,
    bytes: bytes + BUDGET.bytes,
  };
  extension.burstLeft = count;
  extension.burstUntilUs = Math.max(
    extension.burstUntilUs,
    ctx.nowUs + usualTimeUs(count, ctx.params.ratePerSec),
  );
  for (let open = extension.inBurst.size; open < CLIENTS_OF_BURST; open++) continueBurst(ctx, state);
};

type Action = NodeAction<ClientsState, typeof params>;

function sending(action: ClientAction, start: Start): Pick<Action, 'takesText' | 'isUnsearched' | 'run'> {
  return {
    takesText: true,
    isUnsearched: true,
    run: (ctx, state, argument) => {
      const count = countOf(action, argument);
      if (count === 0)
        return `${action} takes a number from 1 to ${grouped(MOST_REQUESTS)}, not ${argument}.`;
      if (state.ids.length === 0) return 'The clients have no nodes to call.';
      const extension = (state.extension ??= {
        sendUntilUs: ASK_UNTIL_US,
        revisits: [],
        burstLeft: 0,
        burstUntilUs: 0,
        inBurst: new Set(),
        burstBudget: BUDGET,
      });
      limitExtension(ctx);
      start(ctx, state, extension, count);
      const leftUs = Math.max(extension.sendUntilUs, extension.burstUntilUs) - ctx.nowUs;
      if (state.timers.final !== undefined) ctx.cancelTimer(state.timers.final);
      state.timers.final = ctx.setTimer('final', leftUs + Math.round(ctx.params.waitSec * US_PER_S));
      return null;
    },
  };
}

export const actions: Record<ClientAction, Action> = {
  requests: {
    title: 'Send more requests',
    help: `Sends about ${FURTHER_REQUESTS.requests} requests at the usual rate. Final requests follow.`,
    done: '{me} began to send more requests',
    ...sending('requests', startRequests),
  },
  burst: {
    title: 'Send a burst',
    help: `Sends up to ${grouped(FURTHER_REQUESTS.burst)} requests to the first node, ${CLIENTS_OF_BURST} at a time. Final requests follow.`,
    done: '{me} began a burst of requests',
    ...sending('burst', startBurst),
  },
};
