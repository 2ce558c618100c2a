import { choice, int, onOff, real, ref, type Context, type Shared } from '../../../kernel/index';
import type { HttpRequest } from '../../../patterns/edge/index';
import { rateParam } from '../../toolkit/params/distribution';
import type { ExchangeLog } from '../../toolkit/exchanges';
import type { HttpMessages } from '../../toolkit/http';
import type { Arrivals } from '../../toolkit/traits/arrivals';

const shop = { param: 'site', is: ['shop'] };

export const clientParams = {
  to: ref({ title: 'Sends to', help: 'The gateway that gets the requests and the logins.' }),
  site: choice({
    title: 'Requests',
    help: 'What the users request.',
    options: [
      { value: 'shop', title: 'shop', help: 'products, and their own orders' },
      { value: 'office', title: 'office', help: 'posts and the payroll, as far as their roles allow' },
    ],
    default: 'shop',
    restarts: true,
  }),
  ratePerSec: { ...rateParam, default: 10 },
  users: int({
    title: 'Users',
    help: 'Number of users. Each has an IP address and a token.',
    unit: '',
    min: 1,
    max: 1000,
    default: 1,
    logScale: true,
    restarts: true,
  }),
  firstUser: int({
    title: 'First user',
    help: 'Number of the first user: 0 is ann, 1 is bob, 2 is cleo.',
    unit: '',
    min: 0,
    max: 1_000_000,
    default: 0,
    restarts: true,
  }),
  timeoutMs: real({
    title: 'Client timeout',
    help: 'How long a user waits for a response.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 4000,
    logScale: true,
  }),
  thiefHasDevice: onOff({
    title: 'Thief uses the owner’s device',
    help: 'The thief’s requests come from the owner’s managed device, as with malware, so no policy can tell them from hers.',
    default: false,
    when: { param: 'site', is: ['office'] },
  }),
  floodPerSec: real({
    title: 'Flood',
    help: 'Number of requests with a forged token per second, once the flood is started.',
    unit: '/s',
    min: 1,
    max: 10_000,
    default: 500,
    logScale: true,
    when: shop,
  }),
  floodSpreads: onOff({
    title: 'Flood from all addresses',
    help: 'Each request of a flood comes from the IP address of a random user, as from a botnet. Otherwise all come from that of the first.',
    default: false,
    when: shop,
  }),
  floodSec: real({
    title: 'Flood duration',
    help: 'The flood ends by itself after this time.',
    unit: 's',
    min: 1,
    max: 3600,
    default: 20,
    logScale: true,
    when: shop,
  }),
};

export type ClientContext = Context<typeof clientParams, HttpMessages>;
export type ClientParams = ClientContext['params'];

/** The kernel numbers logical requests from 1. */
export const NO_REQUEST = 0;

/** A logical request, or a request of a thief who sends beside the user. The latter has the number `NO_REQUEST`. */
export type Errand = Shared & {
  readonly number: number;
  readonly sinceUs: number;
  readonly user: number;
  readonly request: HttpRequest;
  /** `usual` is a user's own work. Only after such a request does a 401 cost the token. */
  readonly by: 'usual' | 'test' | 'flood' | 'thief' | 'phone';
  /** Its label in the view `exchange`; empty for one by its status. */
  readonly label: string;
};

/** A user with a token. The times are those of the client's timers, which no wrong clock changes. */
export type Session = {
  /** Empty for none. */
  token: string;
  refreshToken: string;
  renewAtUs: number;
  endsAtUs: number;
  isLoggingIn: boolean;
  /** A 401 has taken the token, and there is no new one yet. */
  isLoggedOut: boolean;
  /** Requests that wait for the login. */
  waiting: Errand[];
};

/** Further tokens of the first user, for wrong requests. Each is empty until there is one. */
export type Spares = { mail: string; test: string; previous: string; expired: string };

export type ClientState = Arrivals & {
  sessions: Map<number, Session>;
  spares: Spares;
  flood: { token: string; untilUs: number } | null;
  /** A thief's copy of the session. `isRefused` is about his last request, and `earlier` has his last few tokens. */
  theft:
    | (Pick<Session, 'token' | 'refreshToken' | 'renewAtUs' | 'isLoggingIn'> & {
        isRefused: boolean;
        earlier: string[];
      })
    | null;
  /** Good answers since a user last got the page of another one. */
  sinceForeignPage: number;
  exchanges: ExchangeLog;
};
