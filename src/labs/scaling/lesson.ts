import type { FixLesson } from '../../scenario/lab/lesson';
import { stateless, diagrams, variants } from './variants';

const STICKY_SESSIONS = {
  'clients.mirrors': false,
  'servers.inMemory': true,
  'big.inMemory': true,
  'lb.strategy': 'ipHash',
  'autoscaler.on': false,
};

export const lesson: FixLesson = {
  // The autoscaler and the job are not in the diagram, so they send nothing until they are used.
  opening: STICKY_SESSIONS,
  variants,
  diagrams,
  invitation: {
    is: 'Sticky sessions: each user goes to one of four servers, which keeps the session in memory.',
    try: 'Add a fifth server. What can go wrong?',
  },
  broken: { 'sessions-kept': 'A session was not found' },
  break: {
    button: 'Add a fifth server',
    inputs: ['0s join s5'],
    words: {
      breaks: 'sessions-kept',
      trouble: 's5 joins',
      during:
        '{lb} moves some users to the new {s5}, which does not know them. Logged out so far: {#total user|users}.',
      outcome:
        'Nothing crashed, but {#total users} were logged out. {lb} moved them to {s5}, and their sessions stayed behind.',
    },
  },
  impact: { says: 'users logged out', metric: 'clients.sessionsLost', stat: 'count' },
  cure: {
    button: 'Keep sessions in a store',
    knobs: stateless.knobs,
    setting: 'a session store',
    words: {
      during:
        'Now all servers read sessions from {sessions}. Logged out: {#total.before without a store}, {#total with it}.',
      outcome:
        'The sessions are in {sessions}, so the new {s5} finds them too. Logged out: {#total.before without a store}, {#total with it}.',
    },
  },
  price: {
    button: 'Crash the session store',
    inputs: ['0s crash sessions'],
    figure: {
      says: 'requests failed',
      metric: 'clients.errors',
      stat: 'count',
    },
    words: {
      trouble: 'sessions is down',
      during:
        'Now {sessions} crashes, and every request needs it. Failed: {#total.before without a store}, {#total with it}.',
      outcome:
        'Trade-off: all servers depend on {sessions}. Requests failed: {#total.before without a store}, {#total with it}.',
    },
  },
};
