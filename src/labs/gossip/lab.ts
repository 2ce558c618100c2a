import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';
import { experiments } from './experiments';
import { ids, MEMBERS, ofAll } from './members';

const LATENCY_MS = 50;

const members: ScenarioNode[] = ids.map((id, i) => ({
  id,
  kind: 'gossip-member',
  group: 'members',
  present: i < MEMBERS,
  at: [360 + 240 * (i % 5), 140 * Math.floor(i / 5)],
  params: { group: 'members' },
}));

export const lab: Lab = {
  invitation: {
    is: '30 members send each other requests. Each probes one other a second, and gossips what it learns.',
    try: 'Crash m7 and watch the update spread.',
  },
  firstBreak: 'crash m7',
  scenario: {
    version: 2,
    title: 'Gossip',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 350],
        params: { to: 'members', ratePerSec: 60, triesOthers: true, timeoutMs: 500 },
      },
      ...members,
    ],
    links: ['clients', ...ids].flatMap((from, i) =>
      ids.slice(i).map((to) => ({ between: [from, to] as const, latencyMs: LATENCY_MS })),
    ),
  },
  knobs: [
    { target: 'members.present', title: 'Members', range: [10, 50], section: 'Group' },
    { target: 'members.lossRatio', range: [0, 0.5], section: 'Group' },
    { target: 'members.workMs', range: [0, 100], section: 'Group' },
    { target: 'clients.ratePerSec', range: [1, 600], section: 'Group' },
    { target: 'members.periodMs', range: [500, 5000], section: 'Probes' },
    { target: 'members.probeTimeoutMs', range: [10, 1000], section: 'Probes' },
    { target: 'members.helpers', range: [0, 5], section: 'Probes' },
    { target: 'members.order', section: 'Probes' },
    { target: 'members.suspicionFactor', range: [2, 8], section: 'Probes' },
    { target: 'members.stretches', section: 'Probes' },
    { target: 'members.nacks', section: 'Probes' },
    { target: 'members.newsMs', range: [0, 2000], section: 'Dissemination' },
    { target: 'members.exchangeMs', range: [0, 60_000], section: 'Dissemination' },
    { target: 'members.rumourStyle', section: 'Dissemination' },
    { target: 'members.rumourPatience', range: [0, 10], section: 'Dissemination' },
    { target: 'members.suspectsFirst', section: 'Safeguards' },
    { target: 'members.keepsIncarnation', section: 'Safeguards' },
    { target: 'members.callsDead', section: 'Safeguards' },
    { target: 'members.remembersDead', section: 'Safeguards' },
    { target: 'members.checksums', section: 'Safeguards' },
  ],
  mainKnobs: [
    'members.present',
    'members.lossRatio',
    'members.helpers',
    'members.periodMs',
    'members.suspicionFactor',
  ],
  presets: [
    {
      id: 'memberlist',
      title: 'memberlist, as in Consul and Serf',
      help:
        'Updates are also gossiped every 200 ms. A member lengthens its probe interval when its indirect ' +
        'probes return no nack.',
      knobs: { 'members.newsMs': 200, 'members.stretches': true, 'members.nacks': true },
    },
  ],
  charts: [
    {
      id: 'news',
      title: 'Spread of an update',
      unit: 'entries',
      help: 'Entries in all lists that say suspected or dead. After one crash, each is one member that knows.',
      series: [
        { label: 'dead', metric: ofAll('dead'), stat: 'last', colour: 'bad' },
        { label: 'suspected', metric: ofAll('suspected'), stat: 'last', colour: 'warn' },
      ],
    },
    {
      id: 'mistakes',
      title: 'False positives',
      unit: '/s',
      help: 'Running members that hear that they are suspected or dead, and running members that are declared dead.',
      series: [
        { label: 'refuted', metric: 'refutations', stat: 'rate', colour: 'warn' },
        { label: 'declared dead', metric: 'falseDeaths', stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'probes',
      title: 'Probes',
      unit: '/s',
      help: 'Probes of all members, those that failed, and all gossip messages.',
      series: [
        { label: 'probes', metric: 'probes', stat: 'rate', colour: 'calm' },
        { label: 'failed', metric: 'failedProbes', stat: 'rate', colour: 'bad' },
        { label: 'messages', metric: 'gossip', stat: 'rate', colour: 'muted' },
      ],
    },
    {
      id: 'rumour',
      title: 'Who knows the rumour',
      unit: 'members',
      help: 'Members that have heard the rumour. Each member has the action Start a rumour.',
      series: [{ label: 'know it', metric: ofAll('knowsRumour'), stat: 'last', colour: 'calm' }],
    },
  ],
  opening: { cards: ['clients', 'members'], columns: [1, 1], opened: [{ id: 'members', asOne: true }] },
  views: ['board', 'statechart', 'space-time'],
  invariants: [
    'only-owner-raises',
    'incarnation-never-falls',
    'time-to-refute',
    'dead-stay-dead',
    'all-agree',
  ],
  experiments,
  code: [
    {
      title: 'Suspicion and refutation',
      file: 'patterns/gossip/beliefs.ts',
      functions: ['onProbeFailed', 'refute', 'applyUpdate'],
    },
    { title: 'Probes', file: 'patterns/gossip/probing.ts', functions: ['onAckTimeout'] },
    { title: 'Member status', file: 'patterns/gossip/machine.ts' },
    { title: 'Suspicion timeout', file: 'patterns/gossip/suspicion.ts' },
    { title: 'Dissemination', file: 'patterns/gossip/spreading.ts' },
    { title: 'Rumours', file: 'patterns/gossip/rumour.ts' },
    { title: 'A protocol period', file: 'patterns/gossip/handle.ts' },
  ],
};
