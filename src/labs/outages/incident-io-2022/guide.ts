import type { Act, Fact, Guide } from '../../../scenario/formats/guides/guide';
import { lab } from './lab';

/** The share of web requests that get no answer. */
const unanswered = (fromSec: number, bounds: { atLeast?: number; atMost?: number }): Fact => ({
  metric: 'users.requests.timedOut',
  over: ['users.requests.arrived'],
  stat: 'count',
  fromSec,
  ...bounds,
});
const app = (up: boolean): Fact => ({ node: 'app', up });
/** The event returns every 8 s, so the last 16 s of an act would have two crashes. */
const FROM_SEC = 22;

const acts: Act[] = [
  {
    title: 'Restart the app after each crash',
    inputs: ['14.1s restart app', '21.5s restart app', '29.5s restart app'],
    says: 'Each restart brings the app back, so it is down for less time. But the event is still in the queue, and crashes it again.',
    inReport: 'One engineer watched for crashes and restarted the app. The crashes went on.',
    ends: false,
    shows: [app(false), unanswered(FROM_SEC, { atLeast: 0.05, atMost: 0.35 })],
  },
  {
    title: 'Switch off the event producers',
    inputs: ['14.1s set events.ratePerSec 0'],
    says: 'No new event comes, but the bad one is already in the queue. The app goes on crashing.',
    inReport: 'Beside the purge, the team switched off some less important features that start such work.',
    ends: false,
    shows: [app(false), unanswered(FROM_SEC, { atLeast: 0.4 })],
  },
  {
    title: 'Purge the queue',
    inputs: ['14.1s do pubsub purge'],
    says: 'The bad event is deleted, so the app stays up. The good events in the queue are lost with it.',
    inReport: 'The team purged several subscriptions, and at 16:12 the crashes stopped.',
    ends: true,
    shows: [app(true), { metric: 'pubsub.redeliveries', stat: 'count', fromSec: 15, atMost: 0 }],
  },
  {
    title: 'Deploy a handler that catches panics',
    inputs: ['14.1s set app.poisonDoes refused'],
    says: 'The bad event still fails each time. But now only its handler fails, and the process lives.',
    inReport: 'The team deployed this at 16:48, after the crashes had stopped.',
    ends: true,
    shows: [app(true), { metric: 'pubsub.refusals', stat: 'count', atLeast: 1 }],
  },
  {
    title: 'Run web in its own process',
    inputs: ['14.1s join web', '14.1s set users.to web'],
    says: 'User requests succeed again. The event handlers still crash, so events are late.',
    inReport: 'This split was running by 17:24, after the crashes had stopped.',
    ends: true,
    shows: [app(false), { node: 'web', up: true }],
  },
];

export const guide: Guide = {
  id: 'tour',
  title: 'One message crashes the app again and again',
  stops: [
    {
      atSec: 4,
      clock: 'before 15:40 GMT',
      caption: 'One process serves web requests, and also handles events from a queue.',
      text: 'At incident.io, web, workers and cron jobs ran as one Go program.',
      look: { chart: 'users' },
      task: { says: 'Send one bad event', does: 'do pubsub poison' },
      pace: 0.5,
      shows: [app(true), unanswered(0, { atMost: 0 })],
    },
    {
      atSec: 6,
      clock: '15:40 GMT',
      caption:
        'A handler crashes on the event (a panic), and the whole process exits. Web requests time out.',
      text: 'The app had code to catch panics. But the client of the queue ran handlers in new goroutines, which that code did not cover.',
      look: { chart: 'users' },
      task: { says: 'Restart the app', does: 'restart app' },
      mark: 'Restart',
      pace: 0.7,
      shows: [app(false), { metric: 'users.requests.completed', stat: 'count', fromSec: 5, atMost: 0 }],
    },
    {
      atSec: 9,
      clock: '15:42 GMT',
      caption: 'After the restart the app serves again.',
      text: 'The team restarted the app manually, and it came back.',
      look: { chart: 'users' },
      question: {
        asks: 'Has it recovered?',
        answers: [
          { text: 'Yes, the app stays up', when: [app(true), unanswered(9, { atMost: 0 })] },
          { text: 'No, it crashes again', when: [app(false)] },
          { text: 'It stays up, but is too slow', when: [app(true), unanswered(9, { atLeast: 0.01 })] },
        ],
      },
      shows: [app(true), unanswered(7, { atMost: 0 })],
    },
    {
      atSec: 14,
      clock: '15:47 GMT',
      caption: 'You are on call. The app served for a few seconds, and is down again.',
      look: { chart: 'users' },
      question: {
        asks: 'Why does it last?',
        answers: [
          { text: 'The backlog of events exhausts its memory', when: [{ isRight: false }] },
          { text: 'Users overload the app after each start', when: [{ isRight: false }] },
          { text: 'The queue redelivers the same event', when: [{ isRight: true }] },
          { text: 'The queue delivers a new bad event', when: [{ isRight: false }] },
        ],
      },
      cure: { restart: 'Restart', purge: 'Purge', poisonDoes: 'Catch', join: 'Split' },
      onCall: {
        symptoms: ['The pager reports a crash', 'A restart helps for a while'],
        explains:
          'The app crashes before it acknowledges the bad event. So the queue delivers that event again, and it crashes the next process too: a poison message.',
        untilSec: 38,
        over: [{ ...unanswered(FROM_SEC, { atMost: 0 }), says: 'the app stays up and serves every request' }],
        acts,
      },
      inputs: [
        '14.1s do pubsub purge',
        '14.2s restart app',
        '26s set app.poisonDoes refused',
        '32s join web',
        '32s set users.to web',
      ],
      pace: 3.5,
      shows: [app(false), { metric: 'pubsub.redeliveries', stat: 'count', atLeast: 1 }],
    },
    {
      atSec: 38,
      clock: '16:00 to 17:24 GMT',
      caption:
        'incident.io purged the suspect queues, and the crashes stopped. Then it caught such panics, and split web from workers.',
      text: 'The team could drop events, because it treated them as best effort. Between 15:40 and 16:12 the app was down for 13 minutes.',
      look: { chart: 'users', picture: { ...lab.opening, unused: [['users', 'app']] } },
      shows: [app(true), { node: 'web', up: true }, unanswered(FROM_SEC, { atMost: 0 })],
    },
  ],
};
