import type { Lab } from '../../scenario/lab/types';
import { capacity } from './capacity';
import { experiments } from './experiments';
import { eachOf, scenario } from './scenario';

export const lab: Lab = {
  invitation: {
    is: 'Eight users chat in two rooms. Each gateway also holds 10,000 idle clients.',
    try: 'Stop gateway1: its clients all reconnect to gateway2.',
  },
  firstBreak: 'do gateway1 endProcess',
  scenario,
  knobs: [
    { target: 'crowds.jitterSec', range: [0, 60], section: 'Reconnecting' },
    { target: 'gateways.handshakesPerSec', range: [50, 10_000], section: 'Reconnecting' },
    { target: 'gateways.backlog', range: [10, 20_000], section: 'Reconnecting' },
    { target: 'crowds.clients', section: 'Reconnecting' },
    { target: 'crowds.heartbeatSec', range: [1, 60], section: 'Reconnecting' },
    { target: 'gateways.loginRows', section: 'Reconnecting' },
    { target: 'gateways.gathersPresence', section: 'Reconnecting' },
    { target: 'gateways.roomSize', section: 'Reconnecting' },
    { target: 'writers.namesMessages', section: 'Messages' },
    { target: 'writers.resumes', section: 'Messages' },
    { target: 'history.fences', section: 'Messages' },
    { target: 'writers.sortsByClock', section: 'Messages' },
    { target: 'writers.clockSpreadMs', range: [0, 10_000], section: 'Messages' },
    { target: 'gateways.numbersItself', section: 'Messages' },
    { target: 'writers.ratePerSec', title: 'Traffic', range: [0, 60], section: 'Messages' },
    { target: 'servers.schema', section: 'Events' },
    { target: 'notifier.isTolerant', section: 'Events' },
  ],
  mainKnobs: [
    'crowds.jitterSec',
    'gateways.handshakesPerSec',
    'writers.namesMessages',
    'writers.resumes',
    'history.fences',
  ],
  hasFewRequests: true,
  successes: 'chat messages',
  charts: [
    {
      id: 'arrivals',
      title: 'Connection attempts',
      unit: '/s',
      help: 'Connection attempts at the gateways, and those that are rejected.',
      series: [
        {
          label: 'attempts',
          metric: eachOf('gateways', 'arrivals'),
          stat: 'rate',
          colour: 'calm',
        },
        { label: 'rejected', metric: eachOf('gateways', 'refused'), stat: 'rate', colour: 'bad' },
      ],
    },
    {
      id: 'offline',
      title: 'Clients offline',
      unit: 'clients',
      help: 'Idle clients that are trying to reconnect.',
      series: [{ label: 'offline', metric: eachOf('crowds', 'offline'), stat: 'last', colour: 'warn' }],
    },
    {
      id: 'logins',
      title: 'Rows read for logins',
      unit: '/s',
      help: 'The load that connecting clients put on the users database.',
      series: [{ label: 'rows', metric: 'rowsRead', stat: 'rate', colour: 'calm' }],
    },
    {
      id: 'presence',
      title: 'Presence updates',
      unit: '/s',
      help: 'Updates that tell idle clients who came online.',
      series: [{ label: 'updates', metric: 'presenceNotices', stat: 'rate', colour: 'calm' }],
    },
    {
      id: 'delivery',
      title: 'Messages delivered',
      unit: '/s',
      help: 'Messages that a gateway has pushed, and missed ones that a device has fetched from the history.',
      series: [
        { label: 'pushed', metric: 'writers.pushed', stat: 'rate', colour: 'good' },
        { label: 'fetched later', metric: 'writers.fetched', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'notices',
      title: 'Notifications',
      unit: '/s',
      help: 'Notifications for members who are not online, and events that the notifier could not read.',
      series: [
        { label: 'sent', metric: 'notifier.notifications', stat: 'rate', colour: 'good' },
        { label: 'unreadable', metric: 'notifier.unreadable', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  opening: {
    cards: ['writers', 'gateway1', 'gateway2'],
    columns: [1, 2],
    opened: [{ id: 'writers', wide: 0.26 }, { id: 'gateway2' }],
  },
  names: {
    values: [
      'Lunch at one?',
      'Yes! Where?',
      'The usual place',
      'I am late',
      'No problem',
      'See you there',
      'Who pays?',
    ],
  },
  views: ['board', 'capacity', 'space-time'],
  folded: ['crowds'],
  parts: [
    { of: 'servers', lab: 'consistent-hashing', knobs: { 'router.virtualNodes': 'gateways.virtualNodes' } },
    {
      of: 'events',
      lab: 'work-queue',
      knobs: {
        'queue.visibilityTimeoutMs': 'events.visibilityTimeoutMs',
        'queue.maxAttempts': 'events.maxAttempts',
        'producers.ratePerSec': 'writers.ratePerSec',
      },
    },
  ],
  invariants: ['room-in-order', 'exactly-the-rest', 'shown-once'],
  capacity,
  experiments,
  code: [
    { title: 'Reconnecting', file: 'patterns/chat/reconnect.ts', functions: ['reconnectAtUs'] },
    {
      title: 'Gateway connections',
      file: 'nodes/chat/chat-gateway/connections.ts',
      functions: ['acceptConnections'],
    },
    { title: 'Room history', file: 'patterns/chat/room-log.ts', functions: ['append'] },
    { title: 'What a device shows', file: 'patterns/chat/timeline.ts' },
    { title: 'A room server', file: 'nodes/chat/room-server/index.ts' },
    { title: 'A device', file: 'nodes/chat/chat-devices/session.ts' },
    { title: 'Presence updates', file: 'patterns/chat/presence.ts' },
    { title: 'Event versions', file: 'patterns/chat/events.ts' },
  ],
};
