/** Hedged requests: sends a second attempt when the first has no response after a delay. The first success wins. */
import { PASS, REJECT, US_PER_MS, type PolicyDecision, type PolicyContext } from '../../../../kernel/index';
import { defineDisplayedPolicy } from '../policy-display';
import {
  adaptDelay,
  beforeAttempt,
  createHedging,
  useHedgeSettings,
  type Hedging,
  type HedgeSettings,
} from '../../../../patterns/tail-tolerance/index';
import { hedgeParams, hedgeSettings } from './params';

type HedgeContext = PolicyContext<typeof hedgeParams>;

/** State of the policy in the caller. */
export type HedgePolicyState = {
  settings: HedgeSettings;
  hedging: Hedging;
  /** Number of sent copies, and of copies that the budget did not allow. */
  copies: number;
  held: number;
};

/** The memo of a copy. The memo of a first request is the delay. */
const IS_COPY = -1;

/** The verdicts for a copy. */
const COPY = [false, true].map((tellsCallee): PolicyDecision => ({ do: 'pass', tellsCallee, memo: IS_COPY }));

export const policy = defineDisplayedPolicy({
  id: 'hedge',
  title: 'Hedged requests',
  params: hedgeParams,
  init: (ctx: HedgeContext): HedgePolicyState => {
    const settings = hedgeSettings(ctx.params);
    return { settings, hedging: createHedging(settings), copies: 0, held: 0 };
  },
  before: ({ params: { tellsCallee } }, state, { others }) => {
    const decision = beforeAttempt(state.hedging, state.settings, others);
    if (typeof decision === 'number')
      return { do: 'pass', hedgeAfterUs: decision, tellsCallee, memo: decision };
    if (decision === 'budgetExhausted') {
      state.held++;
      return REJECT;
    }
    state.copies++;
    return COPY[Number(tellsCallee)] ?? PASS;
  },
  after: ({ nowUs }, { hedging, settings }, { memo, attemptAtUs }, status) => {
    if (memo !== IS_COPY) adaptDelay(hedging, settings, nowUs - attemptAtUs, memo, status !== 'cancelled');
    return null;
  },
  onParams: (ctx, state) => {
    state.settings = hedgeSettings(ctx.params);
    useHedgeSettings(state.hedging, state.settings);
  },
  inspect: ({ hedging, copies, held }, { limit }) => ({
    delayMs: Math.round(hedging.delayUs) / US_PER_MS,
    copies,
    ...(limit ? { copiesNotSent: held } : {}),
  }),
});
