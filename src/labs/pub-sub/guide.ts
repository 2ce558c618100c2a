import type { Fact, Guide } from '../../scenario/formats/guides/guide';

const missed = (id: string, has: boolean): Fact => ({
  metric: `${id}.missed`,
  stat: 'count',
  ...(has ? { atLeast: 1 } : { atMost: 0 }),
});

export const guide: Guide = {
  id: 'tour',
  title: 'Who misses a message?',
  stops: [
    {
      run: { inputs: ['18s heal'] },
      atSec: 10,
      caption: 'shops publish each message once. broker fans it out to the subscribers.',
      text: 'broker acknowledges to the shops at once. They do not know who listens. This tour is about screen and mail.',
      shows: [{ metric: 'broker.published', stat: 'count', atLeast: 80 }],
    },
    {
      atSec: 13,
      caption: 'screen has an ephemeral subscription, and mail has a durable one.',
      text: 'An ephemeral subscription ends with its connection. A durable one stays.',
      look: { nodes: ['screen', 'mail'] },
      question: {
        asks: 'Both lose their connection for a while. Who will miss messages?',
        answers: [
          { text: 'screen', node: 'screen', when: [missed('screen', true), missed('mail', false)] },
          { text: 'mail', node: 'mail', when: [missed('screen', false), missed('mail', true)] },
          { text: 'Both', when: [missed('screen', true), missed('mail', true)] },
        ],
      },
      task: { says: 'Isolate both from broker.', does: 'partition screen,mail | broker' },
      shows: [missed('screen', false), missed('mail', false)],
    },
    {
      atSec: 23,
      caption: 'The connections are back. screen missed 78 messages, and mail missed none.',
      text: 'broker retained the messages for mail and delivered them later. The shops noticed nothing.',
      look: { nodes: ['screen', 'mail'] },
      pace: 2,
      task: { says: 'Crash mail, and leave it down.', does: 'crash mail' },
      shows: [
        { metric: 'screen.missed', stat: 'count', atMost: 78, atLeast: 78 },
        missed('mail', false),
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 37,
      caption: 'broker retains every message for mail, and the backlog grows without limit.',
      text: 'That is the trade-off of a durable subscription.',
      look: { nodes: ['broker'] },
      pace: 3,
      task: { says: 'Restart mail.', does: 'restart mail' },
      shows: [{ metric: 'broker.waiting', stat: 'now', atLeast: 150 }],
    },
    {
      atSec: 64,
      caption: 'mail has drained its backlog, and has missed nothing.',
      text: 'Choose durable when every message counts, and ephemeral when only the latest value matters.',
      look: { nodes: ['mail'] },
      shows: [missed('mail', false), { metric: 'broker.waiting', stat: 'now', atMost: 10 }],
    },
  ],
};
