import type { FixLesson } from '../../scenario/lab/lesson';
import { activeActive, diagrams, variants } from './variants';

const FAST_DNS = { 'dns.ttlMs': 1000, 'dns.checkEveryMs': 500 };
const CRASH = ['0s crash east'];

export const lesson: FixLesson = {
  opening: FAST_DNS,
  variants,
  diagrams,
  invitation: {
    is: 'Region east takes all writes. Standby west replicates them, and gets no users until a failover.',
    try: 'Crash east, and see how long its users wait.',
  },
  figures: { lost: { says: 'writes lost', metric: 'lostWrites', stat: 'count' } },
  broken: {
    'primary-has-acknowledged-writes': 'Unreplicated writes were lost in the failover',
    'writes-outlive-their-region': 'Unreplicated writes were lost with a region',
    'no-write-dropped': 'A write was dropped in a conflict',
  },
  break: {
    button: 'Crash east',
    inputs: CRASH,
    words: {
      trouble: 'east is lost',
      breaks: 'primary-has-acknowledged-writes',
      during:
        '{east} is lost. {dns} must notice it, {west} must take over, and users must re-resolve: {#total request|requests} failed so far.',
      outcome:
        '{east} is lost, with any unreplicated write. The standby {west} was not ready for all users: {#total requests} failed.',
    },
  },
  impact: {
    says: 'requests failed in the last 2 s',
    metric: 'errorsPerSec',
    stat: 'count',
    fromSec: 6,
    toSec: 8,
  },
  cure: {
    button: 'Go active-active',
    knobs: activeActive.knobs,
    setting: 'active-active',
    words: {
      breaks: 'primary-has-acknowledged-writes',
      before: 'with a standby',
      now: 'with active-active',
      during:
        'Now {west} already runs all its servers, for its own users. Failed: {#total.before with a standby}, {#total with active-active}.',
      outcome:
        '{west} has room for all; the crash itself lost {#lost acked write|acked writes}. Failed: {#total.before with a standby}, {#total with active-active}.',
    },
  },
  price: {
    button: 'Show the trade-off',
    inputs: [],
    figure: { says: 'servers running in west', metric: 'west.runningServers', stat: 'last' },
    chart: { says: 'servers provisioned in west' },
    words: {
      before: 'as a standby',
      now: 'when active',
      during:
        'Nothing is broken now, and both regions are active. Servers that run in {west}: {#figure.before as a standby}, {#figure when active}.',
      outcome:
        'Trade-off: each region pays for spares, in case the other fails. Servers provisioned in {west}: {#figure.before as a standby}, {#figure when active}.',
    },
  },
};
