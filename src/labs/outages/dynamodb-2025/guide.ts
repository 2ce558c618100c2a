import type { Fact, Guide } from '../../../scenario/formats/guides/guide';

const answered = (fromSec: number, bounds: { atLeast?: number; atMost?: number }): Fact => ({
  metric: 'users.requests.completed',
  over: ['users.requests.arrived'],
  stat: 'count',
  fromSec,
  ...bounds,
});
const well = (fromSec: number): Fact => answered(fromSec, { atLeast: 0.9 });
const down = (fromSec: number): Fact => answered(fromSec, { atMost: 0 });
const exactly = (metric: string, count: number): Fact => ({
  metric,
  stat: 'now',
  atLeast: count,
  atMost: count,
});
const empty = exactly('dns.answered', 0);

const CURE = ['22s do dns repair'];

export const guide: Guide = {
  id: 'tour',
  title: 'A race leaves the DNS record empty',
  stops: [
    {
      atSec: 5,
      clock: 'before 11:48 pm PDT',
      caption:
        'The app finds DynamoDB through a DNS record. Programs called enactors write each new plan, a list of addresses, into it.',
      text: 'At AWS, several enactors ran independently of each other.',
      look: { chart: 'answers' },
      task: { says: 'Delay one enactor', does: 'do dns delayUpdate' },
      pace: 0.7,
      shows: [well(0), exactly('dns.answered', 3)],
    },
    {
      atSec: 7.9,
      clock: 'shortly before 11:48 pm PDT',
      caption: 'Enactor B is delayed. Enactor A goes on, and users notice nothing.',
      look: { chart: 'answers' },
      pace: 1,
      shows: [well(5), exactly('dns.answered', 3)],
    },
    {
      atSec: 13,
      clock: '11:48 pm PDT',
      caption: 'Some seconds later, the requests of users begin to fail.',
      look: { chart: 'answers' },
      question: {
        asks: 'New plans keep coming. Does the system recover?',
        answers: [
          { text: 'Yes, with the next plan', when: [well(18)] },
          {
            text: 'Partly: some requests get through',
            when: [answered(18, { atLeast: 0.01, atMost: 0.89 })],
          },
          { text: 'No, every request fails', when: [down(18), empty] },
        ],
      },
      pace: 1.5,
      shows: [empty, down(12.5)],
    },
    {
      atSec: 21,
      clock: 'after 11:48 pm PDT',
      caption: 'You are on call. The servers of DynamoDB are healthy, but every request fails.',
      text: 'By 12:38 am, engineers at AWS had found the source of the outage.',
      look: { chart: 'answers' },
      question: {
        asks: 'What keeps the outage going?',
        answers: [
          { text: 'The app has cached a bad answer, and asks no more', when: [{ isRight: false }] },
          { text: 'The active plan is new, but lists no healthy server', when: [{ isRight: false }] },
          { text: 'Enactor B is still delayed, so every update fails', when: [{ isRight: false }] },
          { text: 'The active plan is gone, so every update fails', when: [{ isRight: true }] },
        ],
      },
      cure: { repair: 'Repair manually' },
      onCall: {
        symptoms: ['The app cannot connect', 'DynamoDB gets no requests'],
        explains:
          'B checked its plan’s age only before the delay, and overwrote a newer one. A’s clean-up then deleted that stale plan. In the model an update must replace the active plan, and none is left.',
        untilSec: 35,
        over: [{ ...well(27), says: 'user requests succeed' }],
        acts: [
          {
            title: 'Restart the DynamoDB servers',
            inputs: ['d1', 'd2', 'd3'].map((id) => `22s..23s crash ${id}`),
            says: 'The servers come back as healthy as before. The record is still empty, so nobody finds them.',
            ends: false,
            shows: [down(22), empty, exactly('dns.listed', 3)],
          },
          {
            title: 'Restart the app to clear its cache',
            inputs: ['22s..23s crash app'],
            says: 'The app queries DNS again, and gets the same empty answer.',
            ends: false,
            shows: [down(22), exactly('app.listed', 0)],
          },
          {
            title: 'Add a server to force a new plan',
            inputs: ['22s join d4'],
            says: 'The new plans have four addresses. But no enactor can apply them, because the active plan is gone.',
            ends: false,
            shows: [down(22), empty, exactly('dns.listed', 4)],
          },
          {
            title: 'Restore the record manually',
            inputs: CURE,
            says: 'The record has an active plan again. The app recovers as soon as its cached empty answer expires.',
            inReport:
              'Operators had to correct the state manually, and all DNS information was restored by 2:25 am.',
            ends: true,
            shows: [exactly('app.listed', 3)],
          },
        ],
      },
      inputs: CURE,
      pace: 2.5,
      shows: [down(14), empty, exactly('dns.listed', 3)],
    },
    {
      atSec: 35,
      clock: '2:25 to 2:40 am PDT',
      caption:
        'Operators at AWS had to step in, and by 2:25 am the records were restored. Customers could connect again as their cached records expired.',
      text: 'By the time of its report, AWS had turned this automation off worldwide, until the race is fixed; in the model it runs on. Other services, such as EC2, needed many more hours to recover.',
      look: { chart: 'answers' },
      shows: [well(25), exactly('dns.answered', 3)],
    },
  ],
};
