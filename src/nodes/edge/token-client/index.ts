/**
 * Users of an API: each logs in, sends HTTP requests with a token, and logs in again after a 401. On demand the node
 * also plays attackers: invalid requests, a flood of forged tokens, and a thief with a stolen token.
 */
import { counter, defineNode, US_PER_S, withHarm, type NodeAction, type Timer } from '../../../kernel/index';
import { signToken } from '../../../patterns/tokens/index';
import { sendAction, TYPED } from '../../toolkit/exchanges';
import type { HttpMessages } from '../../toolkit/http';
import { timeout } from '../../toolkit/traits/timeout';
import { arrivals, noArrivals } from '../../toolkit/traits/arrivals';
import { outcomeOfTests } from '../../toolkit/outcomes';
import { requestAction } from '../../toolkit/request-action';
import { TOKEN_CLIENT } from '../kinds';
import { AUDIENCE, ISSUER, userName } from '../site';
import { OFFICE, requestWith, TOKEN, usualRequests, wrongRequests } from './requests';
import { ask, onOutcome, renewStolenToken } from './sessions';
import { clientParams, type ClientContext, type ClientParams, type ClientState } from './state';

/** The card tells of a foreign page until so many good ones have come. */
export const PAGES_TOLD = 60;
/** No run reaches the end of a longer gap. */
const LONGEST_GAP_US = 1e12;

function gapUs(ctx: ClientContext, purpose: string, perSec: number): number {
  return Math.min(
    LONGEST_GAP_US,
    ctx.sample(purpose, { name: 'exponential', mean: US_PER_S / perSec, cv: 1 }),
  );
}

function goOnFlooding(ctx: ClientContext, state: ClientState, timer: Timer): void {
  const { params } = ctx;
  const { flood } = state;
  if (flood === null || ctx.nowUs >= flood.untilUs) {
    state.flood = null;
    return;
  }
  ctx.repeatTimer(timer, gapUs(ctx, 'flood', params.floodPerSec));
  const request = requestWith(flood.token, 'GET', '/orders');
  const user = params.firstUser + (params.floodSpreads ? ctx.below('flood address', params.users) : 0);
  ask(ctx, state, { user, request, by: 'flood', label: '' });
}

function askAsUser(ctx: ClientContext, state: ClientState): void {
  const { params } = ctx;
  const { theft } = state;
  const user = params.firstUser + ctx.below('user', params.users);
  const choices = usualRequests(params, user);
  const request = choices[ctx.below('request', choices.length)];
  renewStolenToken(ctx, state);
  if (theft)
    ask(ctx, state, { user, request: requestWith(theft.token, 'GET', '/posts'), by: 'thief', label: '' });
  ask(ctx, state, { user, request, by: 'usual', label: '' });
}

export const inOffice = ({ site }: ClientParams): boolean => site === 'office';
const isAlone = (params: ClientParams): boolean => inOffice(params) && params.users === 1;

type ClientAction = NodeAction<ClientState, typeof clientParams, HttpMessages>;

function theftAction(title: string, help: string, takesRefreshToken: boolean): ClientAction {
  return {
    title,
    help,
    offered: isAlone,
    refuse: ({ theft, sessions }, { firstUser }) =>
      theft
        ? 'The thief has the token already.'
        : sessions.get(firstUser)?.token
          ? null
          : 'There is no token yet.',
    run: (ctx, state) => {
      const { token = '', refreshToken = '', renewAtUs = 0 } = state.sessions.get(ctx.params.firstUser) ?? {};
      const copy = { token, refreshToken: takesRefreshToken ? refreshToken : '', renewAtUs };
      state.theft = { ...copy, earlier: [], isLoggingIn: false, isRefused: false };
      ctx.log('loses the token to a thief', { detail: true });
      return null;
    },
  };
}

const actions: Record<string, ClientAction> = {
  flood: {
    title: 'Flood with forged tokens',
    help: 'Sends many requests, by default from one IP address. Their token claims to be from ann, and has an invalid signature.',
    offered: (params) => !inOffice(params) && (params.users === 1 || params.floodSpreads),
    refuse: ({ flood }) => flood && 'The flood is running already.',
    run: (ctx, state) => {
      const claims = { iss: ISSUER, aud: AUDIENCE, sub: userName(0), exp: 999_999, jti: '999999' };
      state.flood = {
        token: signToken(claims, 'guessed0'),
        untilUs: ctx.nowUs + ctx.params.floodSec * US_PER_S,
      };
      ctx.setTimer('flood', 0);
      return null;
    },
  },
  steal: theftAction(
    'Steal the token',
    'From now on a thief sends requests from another device. The thief has the token and any refresh token, but not the password.',
    true,
  ),
  stealAccess: theftAction(
    'Steal only the access token',
    'The thief gets no refresh token, as when a request leaks into a log, and so cannot renew the access token.',
    false,
  ),
  endTheft: {
    title: 'Remove the thief',
    help: 'Only the user sends requests again.',
    offered: isAlone,
    refuse: ({ theft }) => (theft ? null : 'There is no thief.'),
    run: (_ctx, state) => (state.theft = null),
  },
  usePhone: {
    title: 'Read from a new phone',
    help: 'The user herself reads the posts once, from a device that the company does not manage.',
    offered: isAlone,
    outcome: outcomeOfTests,
    run: (ctx, state) => {
      ask(ctx, state, { user: ctx.params.firstUser, request: OFFICE[0], by: 'phone', label: '' });
      return null;
    },
  },
  wrong: {
    title: 'Send bad requests',
    help: 'Sends each bad example in the Exchange view once.',
    outcome: outcomeOfTests,
    run: (ctx, state) => {
      for (const { title, request } of wrongRequests(state, ctx.params))
        ask(ctx, state, { user: ctx.params.firstUser, request, by: 'test', label: title });
      return null;
    },
  },
  tryAll: {
    title: 'Try everything',
    help: 'Each user reads, writes and deletes a post, and reads the payroll, whatever the role allows.',
    offered: inOffice,
    outcome: outcomeOfTests,
    run: (ctx, state) => {
      const { firstUser, users } = ctx.params;
      for (let user = firstUser; user < firstUser + users; user++)
        for (const request of OFFICE) ask(ctx, state, { user, request, by: 'test', label: '' });
      return null;
    },
  },
  request: requestAction(
    (ctx, state, { operation }) => {
      const path = inOffice(ctx.params) ? '/posts' : '/orders';
      const request = requestWith(TOKEN, operation === 'write' ? 'POST' : 'GET', path);
      ask(ctx, state, { user: ctx.params.firstUser, request, by: 'usual', label: '' });
      return null;
    },
    () => ({ operations: ['read', 'write'] }),
  ),
  send: sendAction(
    ({ params }) => usualRequests(params, params.firstUser)[0],
    (ctx, state, request) => {
      ask(ctx, state, { user: ctx.params.firstUser, request, by: 'test', label: TYPED });
    },
  ),
};

export const kind = defineNode({
  kind: TOKEN_CLIENT,
  title: 'Users with tokens',
  params: clientParams,
  metrics: {
    logins: counter('logins', 'login attempts', 'less'),
    prompts: counter('logins', 'times that a user was asked for the password of this API', 'less'),
    droppedTokens: withHarm(counter('tokens', 'tokens discarded after a 401', 'less'), {
      to: 'users',
      one: 'user had to log in again',
      many: 'users had to log in again',
      rank: 1,
    }),
    foreignPages: withHarm(counter('responses', 'responses that were meant for another user', 'less'), {
      to: 'users',
      one: 'page went to the wrong user',
      many: 'pages went to the wrong user',
    }),
    stolenAnswers: withHarm(counter('responses', 'successful requests of the thief', 'less'), {
      to: 'users',
      one: 'request of the thief succeeded',
      many: 'requests of the thief succeeded',
      rank: -1,
    }),
    stolenRejected: counter('requests', 'unsuccessful requests of the thief'),
  },
  traits: [timeout('request'), arrivals(askAsUser, (ctx, rate) => gapUs(ctx, 'arrivals', rate))],
  state: (): ClientState => ({
    sessions: new Map(),
    spares: { mail: '', test: '', previous: '', expired: '' },
    ...noArrivals(),
    flood: null,
    theft: null,
    sinceForeignPage: PAGES_TOLD,
    exchanges: new Map(),
  }),
  timers: { flood: goOnFlooding },
  onOutcome,
  actions,
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
  roots: ['flood'],
});
