import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  invitation: {
    is: 'Region east takes all writes. Standby west copies them, and dns sends it every fourth user.',
    try: 'Lose the east, and see how long its users wait.',
  },
  break: {
    button: 'Lose the east',
    inputs: ['0s crash east'],
    words: {
      trouble: 'east is lost',
      during:
        '{east} is lost. {dns} must notice it, {west} must take over, and users must ask anew: {#total request|requests} failed so far.',
      outcome:
        '{east} is lost, and the way to {west} takes long. {#total requests} have failed, and users still fail now.',
    },
  },
  harm: {
    says: 'requests failed in the last 2 s',
    metric: 'errorsPerSec',
    stat: 'count',
    fromSec: 6,
    toSec: 8,
  },
  cure: {
    button: 'Keep both regions live, switch fast',
    knobs: { 'regions.readiness': 'activeActive', 'dns.ttlMs': 1000, 'dns.checkEveryMs': 500 },
    setting: 'two live regions',
    words: {
      before: 'with a standby',
      now: 'with both live',
      during:
        'Same loss, but {west} is live and {dns} switches fast. Failed: {#total.before with a standby}, {#total with both live}.',
      outcome:
        '{dns} checked more often, and {west} had all servers running. Requests failed: {#total.before with a standby}, {#total with both live}.',
    },
  },
  price: {
    button: 'What does it cost?',
    inputs: [],
    figure: { says: 'servers a region, mean', metric: '*.runningServers', stat: 'mean' },
    words: {
      during:
        'Nothing is broken now. Mean servers a region: {#figure.before with a standby}, {#figure with both live}.',
      outcome:
        'The price: both regions run in full every day. Mean servers a region: {#figure.before with a standby}, {#figure with both live}.',
    },
  },
};
