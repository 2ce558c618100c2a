import type { Lab } from '../../scenario/lab/types';
import { experiments } from './experiments';

const helper = { workers: 4, serviceTimeMs: 5, queueCapacity: 100 };

export const lab: Lab = {
  invitation: {
    is: 'gateway checks the tokens of ann and staff, and queries policy before a request may reach app.',
    try: 'Crash policy and see how long gateway keeps serving requests.',
  },
  firstBreak: 'crash policy',
  scenario: {
    version: 2,
    title: 'Zero trust',
    seed: 2,
    pace: 1,
    nodes: [
      {
        id: 'ann',
        kind: 'token-client',
        at: [0, 100],
        params: { to: 'gateway', site: 'office', ratePerSec: 10 },
      },
      {
        id: 'staff',
        kind: 'token-client',
        at: [0, 300],
        params: { to: 'gateway', site: 'office', ratePerSec: 15, users: 2, firstUser: 1 },
      },
      {
        id: 'gateway',
        kind: 'api-gateway',
        at: [300, 200],
        params: {
          to: 'app',
          tokens: 'verifies',
          auth: 'auth',
          fetchMs: 3000,
          policy: 'policy',
          audit: 'audit',
          // Enough for the audit log to be down for over five minutes.
          recordsKept: 10_000,
        },
      },
      { id: 'auth', kind: 'auth-service', at: [600, 0], params: { ...helper, tokenSec: 20 } },
      { id: 'policy', kind: 'policy-engine', at: [600, 140], params: helper },
      { id: 'audit', kind: 'audit-log', at: [600, 280], params: helper },
      { id: 'app', kind: 'service', at: [600, 420], params: { workers: 8, serviceTimeMs: 30 } },
    ],
    links: [
      { between: ['ann', 'gateway'], latencyMs: 60 },
      { between: ['staff', 'gateway'], latencyMs: 60 },
      ...['auth', 'policy', 'audit', 'app'].map((id) => ({
        between: ['gateway', id] as const,
        latencyMs: 40,
      })),
    ],
  },
  network: {
    spans: [
      ['ann', 'gateway', 'user'],
      ['staff', 'gateway', 'user'],
      ...['auth', 'policy', 'audit', 'app'].map((id) => ['gateway', id, 'zone'] as const),
    ],
  },
  knobs: [
    { target: 'auth.tokenSec', range: [3, 3600], section: 'Tokens' },
    { target: 'auth.refreshTokens', section: 'Tokens' },
    { target: 'auth.rotation', section: 'Tokens' },
    { target: 'gateway.leewaySec', range: [0, 60], section: 'Tokens' },
    { target: 'gateway.fetchMs', range: [100, 60_000], section: 'Tokens' },
    { target: 'gateway.checksAlgorithm', section: 'Checks' },
    { target: 'gateway.checksSignature', section: 'Checks' },
    { target: 'gateway.checksIssuer', section: 'Checks' },
    { target: 'gateway.checksAudience', section: 'Checks' },
    { target: 'gateway.checksExpiry', section: 'Checks' },
    { target: 'policy.checksRoles', section: 'Policy' },
    { target: 'policy.risk', section: 'Policy' },
    { target: 'ann.thiefHasDevice', section: 'Policy' },
    { target: 'gateway.decisionMs', range: [1, 60_000], section: 'Policy' },
    { target: 'gateway.policyTimeoutMs', range: [50, 2000], section: 'Policy' },
    { target: 'gateway.failsOpen', section: 'Policy' },
    { target: 'gateway.auditsRefusals', section: 'Audit' },
    { target: 'gateway.recordsKept', range: [10, 10_000], section: 'Audit' },
    { target: 'audit.skipsRepeats', section: 'Audit' },
    { target: 'staff.ratePerSec', title: 'Traffic from staff', range: [0, 200], section: 'Traffic' },
  ],
  mainKnobs: [
    'auth.tokenSec',
    'gateway.fetchMs',
    'gateway.checksSignature',
    'gateway.decisionMs',
    'gateway.failsOpen',
  ],
  charts: [
    {
      id: 'thief',
      title: 'The thief',
      unit: '/s',
      help: 'Successful requests per second with a stolen token.',
      series: [{ label: 'succeeded', metric: 'ann.stolenAnswers', stat: 'rate', colour: 'bad' }],
    },
    {
      id: 'statuses',
      title: 'Gateway responses',
      unit: '/s',
      help: 'Responses per second by their status.',
      series: [
        { label: 'served', metric: 'gateway.served', stat: 'rate', colour: 'good' },
        { label: '401 invalid token', metric: 'gateway.status401', stat: 'rate', colour: 'warn' },
        { label: '403 forbidden', metric: 'gateway.status403', stat: 'rate', colour: 'muted' },
        { label: '503 fail closed', metric: 'gateway.status503', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'decisions',
      title: 'Decisions',
      unit: '/s',
      help: 'Requests per second that policy decides, that get a cached decision, and that pass without one.',
      series: [
        { label: 'by policy', metric: ['policy.allowed', 'policy.denied'], stat: 'rate', colour: 'calm' },
        { label: 'cached', metric: 'gateway.oldDecisions', stat: 'rate', colour: 'warn' },
        { label: 'none (fail open)', metric: 'gateway.undecided', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'records',
      title: 'Buffered audit records',
      unit: 'records',
      help: 'Audit records on the gateway’s disk that the audit log has not acknowledged.',
      series: [{ label: 'buffered', metric: 'gateway.records', stat: 'mean', colour: 'warn' }],
    },
  ],
  victims: ['ann', 'staff'],
  opening: {
    cards: ['auth', 'gateway'],
    columns: [2],
    opened: [{ id: 'auth', shows: ['token'], high: 0.7 }, { id: 'gateway' }],
  },
  views: ['exchange', 'beliefs', 'matrix', 'waterfall'],
  tableTitle: 'Who requested what',
  invariants: ['nobody-beyond-rights', 'one-record-each'],
  experiments,
  code: [
    { title: 'Validating a token', file: 'patterns/tokens/verify.ts', functions: ['verifyToken'] },
    { title: 'The policy', file: 'patterns/access/index.ts', functions: ['authorise'] },
    {
      title: 'Refresh tokens',
      file: 'patterns/tokens/refresh.ts',
      functions: ['redeemRefreshToken', 'detectReuse'],
    },
    { title: 'Signing a token', file: 'patterns/tokens/token.ts' },
    { title: 'Querying the policy engine', file: 'nodes/edge/api-gateway/passing.ts' },
    { title: 'Audit records', file: 'nodes/edge/api-gateway/auditing.ts' },
  ],
};
