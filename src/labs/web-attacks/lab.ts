import type { Lab, LabKnob } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import { ALL_DEFENCES, experiments } from './experiments';
import { matrix } from './matrix';

const OPEN_SHOP = {
  binds: false,
  output: 'raw',
  csp: 'off',
  sameSite: 'None',
  postOnly: false,
  checksOwner: false,
  limitsLogins: false,
};

function section(title: string, ...targets: string[]): LabKnob[] {
  return targets.map((target) => ({ target, section: title }));
}

function tries(label: string, end: 'good' | 'bad'): ChartSeries {
  return { label, metric: matrix.rows.map((row) => row[end]), stat: 'rate', colour: end };
}

export const lab: Lab = {
  invitation: {
    is: 'All defences of this shop are off. Each stops only some kinds of attack.',
    try: 'Attack the shop, switch a defence on, and attack again.',
  },
  firstBreak: 'do attacker injection',
  scenario: {
    version: 2,
    title: 'Web attacks',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'users',
        kind: 'web-users',
        at: [0, 0],
        params: { to: 'edge', visits: 'attacker', thinkTimeMs: 1000 },
      },
      { id: 'attacker', kind: 'attacker', at: [0, 220], params: { to: 'edge' } },
      {
        id: 'edge',
        kind: 'edge-filter',
        at: [340, 110],
        params: { to: 'shop', filters: false },
      },
      {
        id: 'shop',
        kind: 'web-app',
        at: [680, 110],
        params: { database: 'db', allowsFreeText: true, ...OPEN_SHOP },
      },
      {
        id: 'db',
        kind: 'database',
        at: [1020, 110],
        params: { workers: 8, queueCapacity: 100, serviceTimeMs: 5, writeTimeMs: 10 },
      },
    ],
    links: [
      { between: ['users', 'edge'], latencyMs: 50 },
      { between: ['attacker', 'edge'], latencyMs: 50 },
      { between: ['users', 'attacker'], latencyMs: 50 },
      { between: ['edge', 'shop'], latencyMs: 30 },
      { between: ['shop', 'db'], latencyMs: 20 },
    ],
  },
  network: {
    spans: [
      ['users', 'edge', 'user'],
      ['attacker', 'edge', 'user'],
      ['users', 'attacker', 'user'],
      ['edge', 'shop', 'zone'],
      ['shop', 'db', 'zone'],
    ],
    // Users pause for the 200 ms that their requests no longer travel, so they offer the same load.
    knobs: { 'users.thinkTimeMs': 1200 },
  },
  knobs: [
    ...section('Against injection', 'edge.filters', 'shop.validates', 'shop.allowsFreeText', 'shop.binds'),
    ...section('Against XSS', 'shop.output', 'shop.csp'),
    ...section('Against CSRF', 'shop.sameSite', 'shop.postOnly', 'shop.csrfTokens'),
    ...section('Accounts', 'shop.checksOwner', 'shop.limitsLogins', 'shop.wrongPerMinute'),
    { target: 'users.users', range: [1, 200], section: 'Load' },
  ],
  mainKnobs: ['shop.binds', 'shop.output', 'shop.csp', 'shop.sameSite', 'shop.postOnly'],
  presets: [
    {
      id: 'defended',
      title: 'A defended shop',
      help: 'Each attack meets a defence that stops it here.',
      knobs: ALL_DEFENCES,
    },
  ],
  charts: [
    {
      id: 'attacks',
      title: 'Attack attempts',
      unit: '/s',
      help: 'Attempts of all five attacks, by outcome.',
      series: [tries('got through', 'bad'), tries('stopped', 'good')],
    },
    {
      id: 'honest',
      title: 'Legitimate requests',
      unit: '/s',
      help: 'User requests that succeeded, and those that a defence rejected.',
      series: [
        { label: 'succeeded', metric: 'users.requests.completed', stat: 'rate', colour: 'good' },
        { label: 'rejected', metric: 'users.requests.rejected', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  views: ['matrix', 'sql-bench', 'sanitiser'],
  tableTitle: 'Attacks and defences',
  matrix,
  opening: {
    cards: ['attacker', 'shop'],
    columns: [1, 1],
    opened: [
      { id: 'attacker', apart: 136 },
      { id: 'shop', wide: 3.4 },
    ],
  },
  invariants: [
    'injection-stopped',
    'script-stopped',
    'forgery-stopped',
    'guessing-stopped',
    'object-stopped',
    'honest-are-served',
  ],
  experiments,
  code: [
    {
      title: 'Defences',
      file: 'patterns/web-defences/defences.ts',
      functions: ['searchOrders', 'renderComment', 'isValid', 'looksLikeAttack', 'fateOf', 'checkCsrfToken'],
    },
    { title: 'The shop', file: 'nodes/web/web-app/pages.ts' },
    {
      title: 'Concatenated and bound',
      file: 'patterns/web-defences/orders.ts',
      functions: ['concatenateSql'],
    },
    { title: 'Payloads', file: 'patterns/web-defences/payloads.ts' },
    { title: 'Browsers', file: 'nodes/web/web-users/index.ts' },
  ],
};
