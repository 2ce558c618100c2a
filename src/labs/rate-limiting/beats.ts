import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: { 'gateways.limiter': false },
  invitation: {
    is: 'Twenty clients and one bot share api. The gateways let every request through.',
    try: 'Let the bot flood. Who pays for it?',
  },
  chart: { says: 'clients’ requests lost' },
  break: {
    button: 'Let the bot flood',
    inputs: ['0s spike bot 50x'],
    words: {
      trouble: 'bot sends 50 times as much',
      during:
        '{bot} sends a hundred requests a second, and nothing stops it. Other {clients} have lost {#total request|requests}.',
      outcome:
        '{bot} fills the queue of {api}, which refuses whoever comes next. Other {clients} lost {#total requests}.',
    },
  },
  harm: {
    says: 'honest requests failed',
    metric: 'clients.requests.{failed,rejected,timedOut,dropped}',
    stat: 'count',
  },
  cure: {
    button: 'Give each client a bucket',
    knobs: { 'gateways.limiter': true },
    setting: 'a limit',
    words: {
      during:
        'Now each request costs a token from its sender’s bucket. Others lost {#total.before without a limit}, {#total with it}.',
      outcome:
        '{bot} has emptied its own bucket, and only its own. Other {clients} lost {#total.before without a limit}, {#total with it}.',
    },
  },
  price: {
    button: 'Crash the store of the counts',
    inputs: ['0s crash store'],
    figure: { says: 'ms for an answer', metric: 'responseTimeMs', stat: 'mean' },
    words: {
      trouble: 'store is down',
      during:
        'Every request asks {store} for a token first. Now it is down, and the gateways wait for it in vain.',
      outcome:
        'The price: each request waits for {store}, which is down. An answer takes {#figure.before ms without a limit}, {#figure ms with it}.',
    },
  },
};
