import type { Fact, Guide } from '../../../scenario/formats/guides/guide';

type Bounds = { atLeast?: number; atMost?: number };

/** Three customers send four SMS a second in all. */
const billed = (fromSec: number, bounds: Bounds): Fact => ({
  metric: 'billing.usesBilled',
  stat: 'rate',
  fromSec,
  ...bounds,
});
const wrong = (fromSec: number, bounds: Bounds): Fact => ({
  metric: 'billing.wrongCharges',
  stat: 'count',
  fromSec,
  ...bounds,
});
const NONE = { atMost: 0 };

const OFF = '17.1s set billing.bills false';
const RESTORE = '19s do billing restoreBalances';
const ON = '22s set billing.bills true';
const CURE = [OFF, RESTORE, '20.5s do redis makeWritable', ON];

export const guide: Guide = {
  id: 'tour',
  title: 'Cards charged again and again',
  stops: [
    {
      atSec: 4.2,
      clock: 'before 1:35 am PDT',
      caption:
        'Each SMS takes €1 from a balance in redis. When a balance is empty, billing charges the card €10 to fill it.',
      text: 'At 1:35 am a network fault made all replicas of Twilio’s billing Redis ask for a full resync at once. That overloaded their primary.',
      look: { chart: 'billing' },
      task: { says: 'Overload redis.', does: 'slow redis 200' },
      shows: [
        billed(1, { atLeast: 3.5 }),
        wrong(0, NONE),
        { metric: 'cards.charges', stat: 'count', atLeast: 1 },
      ],
    },
    {
      atSec: 9,
      clock: '2:39 am PDT',
      caption: 'redis responds too slowly, so billing fails. No card is charged wrongly.',
      text: 'Services that needed Twilio’s Redis began to fail. At 2:42 am it was restarted, to end the load.',
      look: { chart: 'billing' },
      pace: 0.1,
      task: { says: 'Restart redis.', does: 'kill redis' },
      inputs: ['9.3s heal'],
      mark: 'Restart',
      shows: [billed(6, NONE), wrong(0, NONE)],
    },
    {
      atSec: 9.4,
      clock: '2:42 am PDT',
      caption: 'redis runs again, and the load is gone.',
      look: { chart: 'billing' },
      pace: 1.25,
      question: {
        asks: 'Does billing recover?',
        answers: [
          { text: 'Yes, at once', when: [billed(12, { atLeast: 3.5 }), wrong(9, NONE)] },
          {
            text: 'Yes, after one wrong charge each',
            when: [billed(12, { atLeast: 3.5 }), wrong(9, { atLeast: 1 })],
          },
          { text: 'No, and no card is charged', when: [billed(12, NONE), wrong(12, NONE)] },
          { text: 'No, each SMS charges a card', when: [billed(12, NONE), wrong(12, { atLeast: 18 })] },
        ],
      },
      shows: [
        { node: 'redis', up: true },
        { metric: 'redis.queueLength', stat: 'now', ...NONE },
      ],
    },
    {
      atSec: 17,
      clock: '3:28 am PDT',
      caption: 'You are on call. redis is fast, but cards are charged again and again.',
      look: { chart: 'billing' },
      pace: 2,
      question: {
        asks: 'Why are the cards charged again?',
        answers: [
          { text: 'Responses get lost, and billing retries', when: [{ isRight: false }] },
          { text: 'Each balance is zero, and cannot rise', when: [{ isRight: true }] },
          { text: 'Each balance is stored, but soon expires', when: [{ isRight: false }] },
          { text: 'Each balance is right, but is misread', when: [{ isRight: false }] },
        ],
      },
      cure: { 'bills false': 'Billing off', restoreBalances: 'Restore', 'bills true': 'Billing on' },
      onCall: {
        symptoms: ['Customers report charges', 'No SMS is billed'],
        explains:
          'A wrong configuration file made redis start without its data, and read-only. Each SMS finds an empty balance and charges the card, but the payment is never stored.',
        untilSec: 30,
        over: [
          { ...billed(24, { atLeast: 3.5 }), says: 'SMS are billed' },
          { ...wrong(18, NONE), says: 'no more cards are overcharged' },
        ],
        acts: [
          {
            title: 'Turn billing off',
            inputs: [OFF],
            says: 'The wrong charges stop. But no SMS is billed, and the balances are still lost.',
            inReport: 'Twilio did this at 4:10 am. Calls and messages went on, without prices.',
            ends: false,
            shows: [wrong(18, NONE), billed(18, NONE)],
          },
          {
            title: 'Stop billing, restore the balances, start',
            inputs: [OFF, RESTORE, ON],
            says: 'The balances are back, but redis is still read-only. An account that is due for a recharge stays empty, so its card is charged at each SMS.',
            inReport:
              'Twilio restored the balances and turned billing on at 11:58 am, and the faults came back. The report does not say why: this reason is only the model’s.',
            ends: false,
            // One of the three accounts was empty when redis became slow. It has a third of 24 SMS.
            shows: [wrong(24, { atLeast: 7, atMost: 9 }), billed(18, NONE)],
          },
          {
            title: 'Make redis writable',
            inputs: ['18.1s do redis makeWritable'],
            says: 'Each card is charged wrongly once more, and then billing runs. But the money that customers had in their accounts is still lost.',
            ends: false,
            shows: [wrong(18, { atLeast: 3, atMost: 4 }), wrong(20, NONE), billed(24, { atLeast: 3.5 })],
          },
          {
            title: 'Stop billing, restore, make writable, start',
            inputs: CURE,
            says: 'No card is charged while billing is off. Then each balance is right and can rise, so one charge fills an empty account.',
            inReport:
              'Twilio restored the balances from a second record, replaced the Redis cluster and corrected the configuration.',
            ends: true,
            shows: [{ metric: 'cards.charges', stat: 'count', fromSec: 22, atLeast: 2, atMost: 6 }],
          },
          {
            title: 'Charge only if the balance can be written',
            inputs: ['17.1s set billing.failsSafe true'],
            says: 'This fail-safe stops the wrong charges at once. It fixes nothing: no SMS is billed until redis is fixed.',
            inReport: 'Twilio announced such a fail-safe after the incident.',
            ends: false,
            shows: [wrong(18, NONE), billed(18, NONE)],
          },
        ],
      },
      inputs: [...CURE, '22s set billing.failsSafe true'],
      shows: [wrong(12, { atLeast: 18 }), billed(12, NONE)],
    },
    {
      // The followed customer has just had a recharge, which has passed the fail-safe.
      atSec: 26.2,
      clock: '19 July, 8:14 pm PDT',
      caption:
        'Twilio turned billing off, restored the balances and replaced its Redis cluster. It announced a fail-safe for charges.',
      text: 'The faults came back when billing was first turned on, so it went off until the next day. Twilio also had to refund the wrong charges.',
      look: { chart: 'billing' },
      shows: [billed(24, { atLeast: 3.5 }), wrong(18, NONE)],
    },
  ],
};
