import type {
  ConfiguredSystem,
  NumberValues,
  SituationNumber,
  SituationTemplate,
} from '../../scenario/lab/situation-template';
import { lasting, loadNumber } from '../numbers';

const NGINX = {
  title: 'nginx: Using nginx as HTTP load balancer',
  url: 'https://nginx.org/en/docs/http/load_balancing.html',
};
const SRE_BOOK = {
  title: 'Google SRE book: Load Balancing in the Datacenter',
  url: 'https://sre.google/sre-book/load-balancing-datacenter/',
};

const BY_LOAD = ['least-connections', 'least-response-time', 'two-choices'];
const BLIND = ['round-robin', 'weighted-round-robin', 'random'];
const BY_CLIENT = ['ip-hash', 'ring-hash'];

/** The variant *Weighted round robin* opens with a heavier s1. Here the weights follow the machines. */
const knobs = { 's1.weight': 1 };

/** A timeout would cap p99 at the same value for every policy, and a full queue would hide the longest waits. */
const latencyKnobs = {
  ...knobs,
  'clients.timeoutMs': 60_000,
  'lb.serverTimeoutMs': 60_000,
  'servers.queueCapacity': 1000,
};

const given = ['servers.workers', 'servers.serviceTimeMs', 'clients.clients', 'clients.timeoutMs'];

const servers: SituationNumber = {
  id: 'servers',
  name: 'number of servers',
  unit: 'count',
  from: 2,
  to: 10,
  setting: 'servers.present',
};

/** @param size that of one server, as a multiple of each other one */
function fleetCapacity({ setting }: ConfiguredSystem, { servers: count, size = 1 }: NumberValues): number {
  return (1000 * (count - 1 + size) * setting('servers.workers')) / setting('servers.serviceTimeMs');
}

const load = loadNumber('clients.ratePerSec', fleetCapacity);

/** Long enough for queues to form, and for a steady figure. */
function steadySec({ setting }: ConfiguredSystem, requests = 0): number {
  const requestsSec = Math.min(90, Math.max(600, requests) / setting('clients.ratePerSec'));
  return Math.max(15, requestsSec, setting('servers.serviceTimeMs') / 20);
}

export function failsFast(server: string, share = 1): string[] {
  return [`0s set ${server}.failsFast true`, `0s set ${server}.failureRatio ${share}`];
}

export const situations: readonly SituationTemplate[] = [
  {
    id: 'slow-server',
    title: 'Slow server',
    caption: '{load} busy; one of {servers} is {slowdown} slower for {slow-time}',
    numbers: [
      { id: 'slowdown', name: 'slowdown', unit: 'factor', from: 1.5, to: 100, default: 10 },
      load,
      servers,
      {
        id: 'slow-time',
        name: 'length of the slowdown',
        unit: 'ms',
        from: 1000,
        to: 120_000,
        default: 10_000,
      },
    ],
    distances: 'real',
    knobs: latencyKnobs,
    given,
    assumes:
      'A policy that watches load may send an extremely slow server so few requests that the percentile misses them.',
    run: (numbers, { present, setting }) => ({
      victims: present('servers'),
      inputs: [lasting(numbers['slow-time'], `slow $victim ${numbers.slowdown}`)],
      // The queue drains before the end, so the percentile includes the longest waits.
      toSec: (2.5 * numbers['slow-time'] + numbers.slowdown * setting('servers.serviceTimeMs')) / 1000,
    }),
    figure: { name: 'p99 latency', better: 'lower', signal: 'p99Ms' },
    expected: {
      ordering: [BY_LOAD, ['consistent-hash'], [...BLIND, ...BY_CLIENT]],
      why: 'Watching load spares a slow server. Counting connections keeps a very slow one out of p99; response times reveal it too late.',
      source: SRE_BOOK,
    },
  },
  {
    id: 'fails-fast',
    title: 'Server fails fast',
    caption: '{load} busy; one of {servers} fails {error-rate} of calls at once',
    numbers: [
      { id: 'error-rate', name: 'error rate', unit: 'ratio', from: 0.01, to: 1, default: 1 },
      load,
      servers,
    ],
    // Over a slowed link, an instant error takes about as long as the work.
    distances: 'real',
    knobs,
    given: [...given, 'lb.ejection'],
    run: (numbers, system) => ({
      victims: system.present('servers'),
      inputs: failsFast('$victim', numbers['error-rate']),
      // A dozen errors at least, even if they are rare.
      toSec: steadySec(system, (12 * numbers.servers) / numbers['error-rate']),
    }),
    figure: {
      name: 'failed requests',
      better: 'lower',
      unit: 'ratio',
      metric: 'errorsPerSec',
      per: 'clients.requests.{completed,failed,rejected,timedOut,dropped}',
      stat: 'count',
    },
    expected: {
      ordering: [
        [...BLIND, ...BY_CLIENT],
        ['consistent-hash', ...BY_LOAD],
      ],
      why: 'A server that fails at once looks idle and fast, so policies that watch load send it more.',
      source: SRE_BOOK,
    },
  },
  {
    id: 'bigger-server',
    title: 'Unequal servers',
    caption: '{peak-load} busy; one of {servers} is {size} times as big',
    numbers: [
      {
        ...loadNumber('clients.ratePerSec', fleetCapacity),
        id: 'peak-load',
        name: 'peak load',
        default: 0.8,
        reach: 'fault',
      },
      { id: 'size', name: 'size of the big server', unit: 'count', from: 2, to: 16, default: 2 },
      servers,
    ],
    distances: 'real',
    // Where a hash puts the busiest clients is luck that no seed changes, so all are equally busy.
    knobs: { ...latencyKnobs, 'clients.clientSkew': 0 },
    given,
    run: (numbers, system) => ({
      victims: system.present('servers'),
      inputs: [
        `0s set $victim.workers ${numbers.size * system.setting('servers.workers')}`,
        `0s set $victim.weight ${numbers.size}`,
        `0s set clients.ratePerSec ${Number((numbers['peak-load'] * fleetCapacity(system, numbers)).toPrecision(4))}`,
      ],
      toSec: Math.max(20, steadySec(system)),
    }),
    figure: { name: 'p99 latency', better: 'lower', signal: 'p99Ms' },
    expected: {
      ordering: [
        ['weighted-round-robin', ...BY_LOAD],
        ['round-robin', 'random', ...BY_CLIENT],
      ],
      why: 'Weights or load data send the big server more. Without them the small servers are overloaded.',
      source: SRE_BOOK,
    },
  },
  {
    id: 'sticky-sessions',
    title: 'Sticky sessions',
    caption: '{load} busy; one of {servers} servers leaves',
    numbers: [servers, load],
    knobs,
    given,
    run: (_, system) => ({
      victims: system.present('servers'),
      inputs: ['0s leave $victim'],
      toSec: steadySec(system),
    }),
    figure: {
      name: 'requests that switch server',
      better: 'lower',
      unit: 'ratio',
      metric: 'lb.serverSwitches',
      per: 'clients.requests.arrived',
      stat: 'count',
    },
    expected: {
      ordering: [BY_CLIENT, ['consistent-hash'], [...BLIND, ...BY_LOAD]],
      why: 'These hashes move only the lost server’s clients; hash mod N would move most. A load bound moves more, and the rest all the time.',
      source: NGINX,
    },
  },
];
