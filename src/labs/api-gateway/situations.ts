import type {
  ConfiguredSystem,
  SituationNumber,
  SituationTemplate,
  SituationRun,
} from '../../scenario/lab/situation-template';
import type { MetricFigure } from '../../scenario/lab/situations';
import type { KnobValues } from '../../scenario/model/build';
import { loadNumber } from '../numbers';

export const KONG = {
  title: 'Kong Gateway: Plugins, dynamic plugin ordering',
  url: 'https://github.com/Kong/developer.konghq.com/blob/bc1cd74260f0/app/_gateway_entities/plugin.md',
};
export const NGINX = {
  title: 'nginx: Limiting Access to Proxied HTTP Resources',
  url: 'https://github.com/nginx/documentation/blob/76d2906026e5/content/nginx/admin-guide/security-controls/controlling-access-proxied-http.md',
};
const OWASP = {
  title: 'OWASP Authentication Cheat Sheet: Account Lockout',
  url: 'https://github.com/OWASP/CheatSheetSeries/blob/6b8819da79e0/cheatsheets/Authentication_Cheat_Sheet.md#account-lockout',
};

export const FLOOD = ['0s do bot flood'];
export const USER_FAILURES = 'users.requests.{failed,rejected,timedOut,dropped}';

function errorRate(name: string): MetricFigure {
  return {
    name,
    better: 'lower',
    metric: USER_FAILURES,
    per: 'users.requests.{completed,failed,rejected,timedOut,dropped}',
    stat: 'count',
    unit: 'ratio',
  };
}

const FORGED = { unit: 'perSec', setting: 'bot.floodPerSec', reach: 'column' } as const;
const LIMIT = { unit: 'perSec', from: 1, to: 1000 } as const;

const ipLimit: SituationNumber = {
  ...LIMIT,
  id: 'ip-limit',
  name: 'limit per IP',
  setting: 'gateway.addressPerSec',
};
const userLimit: SituationNumber = {
  ...LIMIT,
  id: 'user-limit',
  name: 'limit per user',
  setting: 'gateway.userPerSec',
};

/** By default it is half of what auth can check, so only a limit causes errors. */
const forgedRate: SituationNumber = {
  ...FORGED,
  id: 'forged-rate',
  name: 'forged traffic',
  from: 5,
  to: 500,
  default: 50,
};

/** What one user sends in the lab. */
const USER_PER_SEC = 1.5;

const victimRate: SituationNumber = {
  id: 'victim-rate',
  name: 'traffic of the victim',
  unit: 'perSec',
  from: 0.1,
  to: 100,
  default: USER_PER_SEC,
  setting: 'users.ratePerSec',
  reach: 'column',
};

const ONLY_FORGERIES: KnobValues = { 'bot.ratePerSec': 0 };

/** Only the victim sends, so the errors of `users` are the victim's. */
const ONE_VICTIM: KnobValues = { ...ONLY_FORGERIES, 'users.users': 1 };

const LIMITS = ['gateway.addressPerSec', 'gateway.userPerSec'];
const GIVEN = [...LIMITS, 'gateway.burst', 'auth.workers', 'auth.serviceTimeMs'];

function checksPerSec({ setting }: ConfiguredSystem): number {
  return (1000 * setting('auth.workers')) / setting('auth.serviceTimeMs');
}

/** The flood lasts several times as long as it takes to empty a bucket, or to fill the queue of auth. */
function floodRun(system: ConfiguredSystem, leastSec: number, knobs: KnobValues = {}): SituationRun {
  const { setting } = system;
  const forged = setting('bot.floodPerSec');
  const fillSec = (room: number, excess: number): number => (excess > 0 ? room / Math.max(1, excess) : 0);
  const delaySec = Math.max(
    ...LIMITS.map((limit) => fillSec(setting('gateway.burst'), forged + USER_PER_SEC - setting(limit))),
    fillSec(
      Math.min(
        setting('auth.queueCapacity'),
        (checksPerSec(system) * setting('gateway.authTimeoutMs')) / 1000,
      ),
      forged + setting('users.ratePerSec') - checksPerSec(system),
    ),
  );
  const toSec = Math.ceil(Math.max(leastSec, 4 * delaySec));
  return { knobs: { ...knobs, 'bot.floodSec': Math.min(3600, toSec) }, inputs: FLOOD, toSec };
}

/** Long enough for 30 requests of the victim. */
const victimRun: SituationTemplate['run'] = (numbers, system) =>
  floodRun(system, Math.max(20, 30 / Math.max(victimRate.from, numbers['victim-rate'])));

export const situations: readonly SituationTemplate[] = [
  {
    id: 'flood',
    title: 'Flood of forged tokens',
    caption: '{flood}; source IPs: {addresses}; auth {load} busy; {ip-limit} per IP',
    numbers: [
      { ...FORGED, id: 'flood', name: 'flood', from: 10, to: 5000 },
      {
        id: 'addresses',
        name: 'attacker’s addresses',
        unit: 'count',
        from: 1,
        to: 1000,
        setting: 'bot.users',
        reach: 'column',
      },
      { ...loadNumber('users.ratePerSec', checksPerSec), reach: 'column' },
      ipLimit,
    ],
    knobs: ONLY_FORGERIES,
    given: GIVEN,
    assumes: 'All forged tokens carry the same name. With changing names, a limit per user would stop none.',
    run: (_, system) => {
      // More traffic comes from more users, who stay within their limits. The bot has other addresses.
      const users = Math.min(
        1000,
        Math.max(20, Math.ceil(system.setting('users.ratePerSec') / USER_PER_SEC)),
      );
      return floodRun(system, 4, { 'users.users': users, 'bot.firstUser': Math.max(99, users) });
    },
    figure: errorRate('failed requests of real users'),
    expected: {
      ordering: [['limit-by-ip-first', 'limit-by-user-first'], ['authenticate-first']],
      why: 'A cheap limit in front stops the flood before the costly token check. Without it, auth is overloaded for everyone.',
      source: KONG,
    },
  },
  {
    id: 'impersonation',
    title: 'Attacker poses as a user',
    caption: '{forged-rate} forge the victim’s name; {user-limit} per user',
    numbers: [forgedRate, userLimit, victimRate],
    knobs: ONE_VICTIM,
    given: GIVEN,
    run: victimRun,
    figure: errorRate('failed requests of the victim'),
    expected: {
      ordering: [['authenticate-first', 'limit-by-ip-first'], ['limit-by-user-first']],
      why: 'Before authentication a name is only a claim, so forged requests use up the victim’s limit and lock her out.',
      source: OWASP,
    },
  },
  {
    id: 'shared-address',
    title: 'Attacker on a shared IP',
    caption: '{forged-rate} forged at a user’s IP (NAT); {ip-limit} per IP',
    numbers: [forgedRate, ipLimit, victimRate],
    // The victim is bob. The bot has his address, and uses only the name ann.
    knobs: { ...ONE_VICTIM, 'users.firstUser': 1, 'bot.firstUser': 1, 'bot.floodSpreads': false },
    given: GIVEN,
    run: victimRun,
    figure: errorRate('failed requests of that user'),
    expected: {
      ordering: [['authenticate-first'], ['limit-by-ip-first', 'limit-by-user-first']],
      why: 'Forged requests use up the limit of the address, unless the token check has rejected them before.',
      source: NGINX,
    },
  },
];
