import type { Act, Condition, Fact, Guide } from '../../../scenario/formats/guides/guide';

type Bounds = { atLeast?: number; atMost?: number };

/** The share of requests that find no free thread. */
const refused = (fromSec: number, bounds: Bounds): Fact => ({
  metric: 'users.requests.rejected',
  over: ['users.requests.arrived'],
  stat: 'count',
  fromSec,
  ...bounds,
});
const servers = (count: number): Fact => ({
  metric: 'autoscaler.consumers',
  stat: 'now',
  atLeast: count,
  atMost: count,
});
const failedSetups = (atLeast: number): Fact => ({
  metric: 'provision.requests.rejected',
  stat: 'count',
  atLeast,
});
/** Eighteen threads of 3 s answer 6 requests a second, and the other fifteen users send 19. */
const goesOn = (fromSec: number): Fact[] => [refused(fromSec, { atLeast: 0.25 }), servers(3)];
const isOver = (fromSec: number): Condition[] => [
  { ...refused(fromSec, { atMost: 0.05 }), says: 'almost no request is rejected' },
  { metric: 'users.requests.completed', stat: 'rate', fromSec, atLeast: 3, says: 'user requests succeed' },
];
const isSlow: Fact = { metric: 'users.responseTimeMs', stat: 'mean', fromSec: 47, atLeast: 1000 };

const NETWORK = 'gateway<->backends';
const REPAIR = '32.1s set provision.connections 200';
const CLEAR = '32.1s do autoscaler clear';

const acts: Act[] = [
  {
    title: 'Roll back today’s changes',
    inputs: [1, 2, 3].map((i) => `${32 + i}s..${32.5 + i}s kill web${i}`),
    says: 'The servers restart with the old code. Their threads wait for the same network as before.',
    inReport: 'Slack rolled back some changes early on. They were not the cause.',
    ends: false,
    shows: goesOn(47),
  },
  {
    title: 'Clear the broken servers',
    inputs: [CLEAR],
    says: 'The autoscaler requests new servers. Their provisioning fails in the same way, and they fill the group again.',
    inReport:
      'Responders cleared broken servers. Things improved once the provisioning service worked again.',
    ends: false,
    shows: [...goesOn(47), failedSetups(10)],
  },
  {
    title: 'Fix provision, and clear the broken servers',
    inputs: [REPAIR, CLEAR],
    says: 'New servers are provisioned, and there are threads for all users. Responses are still slow, because the network still drops packets.',
    inReport: 'Provisioning worked again at about 8:15. By 9:15 Slack was degraded, but no longer down.',
    ends: true,
    shows: [servers(8), isSlow],
  },
  {
    title: 'Have the gateway scaled up',
    inputs: [`32.1s restore ${NETWORK}`],
    says: 'No packet is lost, so threads are free again, and three servers are enough. But only the cloud provider can do this.',
    inReport: 'AWS added capacity manually. That was complete by 10:40, after Slack was serving again.',
    ends: true,
    shows: [servers(3), { metric: 'users.responseTimeMs', stat: 'p50', fromSec: 47, atMost: 200 }],
  },
];

export const guide: Guide = {
  id: 'tour',
  title: 'Scaling fails on a lossy network',
  stops: [
    {
      atSec: 6,
      clock: 'earlier that day',
      caption:
        'Web servers reach their backends through a network gateway. An autoscaler watches their CPU and their threads.',
      text: 'Many people were back at work after the holidays. Slack’s traffic rose faster than an AWS gateway could scale.',
      look: { chart: 'servers' },
      task: { says: 'Let the gateway drop packets', does: `loss ${NETWORK} 0.16` },
      pace: 1.5,
      shows: [servers(4), refused(0, { atMost: 0 })],
    },
    {
      atSec: 14,
      clock: 'around 7:00 am PST',
      caption: 'Threads wait for lost packets, so the CPU has less to do. The autoscaler removes a server.',
      text: 'Next, the usual small peak at 7:00 made the packet loss worse, and Slack went down. Slack also disabled scale-in; the report does not say when.',
      look: { chart: 'servers' },
      task: { says: 'Disable scale-in', does: 'set autoscaler.removeWaitMs 600000' },
      mark: 'More loss',
      inputs: ['14.1s..17s spike users 2', `14.1s loss ${NETWORK} 0.4`],
      pace: 1.5,
      shows: [servers(3), refused(6, { atMost: 0.2 })],
    },
    {
      atSec: 22,
      clock: '7:01 to 7:15 am PST',
      caption:
        'The network now drops far more packets. The thread pools are exhausted, so the autoscaler requests more servers.',
      text: 'Slack tried to add 1,200 servers.',
      look: { chart: 'servers' },
      question: {
        asks: 'Does this scale-out end the outage?',
        answers: [
          { text: 'Yes, the new servers take the load', when: isOver(27) },
          { text: 'No, still only three servers serve', when: goesOn(27) },
          { text: 'No, even eight servers are too few', when: [servers(8), refused(27, { atLeast: 0.25 })] },
        ],
      },
      shows: [...goesOn(17), { metric: 'autoscaler.changes', stat: 'count', fromSec: 14, atLeast: 2 }],
    },
    {
      atSec: 32,
      clock: 'before 8:15 am PST',
      caption:
        'You are on call. The autoscaler has asked for five more servers, but users are still rejected.',
      look: { chart: 'servers' },
      question: {
        asks: 'Why does scaling not help?',
        answers: [
          { text: 'New servers fail provisioning, and fill the group', when: [{ isRight: true }] },
          { text: 'The backends are at their limit, and reject calls', when: [{ isRight: false }] },
          { text: 'New servers pass provisioning, but crash at once', when: [{ isRight: false }] },
          { text: 'New servers await provisioning, and will join soon', when: [{ isRight: false }] },
        ],
      },
      cure: { provision: 'Fix provisioning' },
      onCall: {
        symptoms: ['All threads are busy', 'The network drops packets'],
        explains:
          'The slow network uses up the open files of the provisioning service. The servers that it fails to set up count towards the group’s size limit, so no others are added.',
        untilSec: 54,
        over: isOver(47),
        acts,
      },
      inputs: [REPAIR, CLEAR],
      pace: 3,
      shows: [...goesOn(27), failedSetups(5)],
    },
    {
      atSec: 54,
      clock: '9:15 am PST',
      caption:
        'Slack fixed provisioning and cleared the broken servers. It was then slow but up, on a network that was still bad.',
      text: 'The load balancers’ panic mode, retries and circuit breakers helped too. By 10:40 AWS had scaled up the gateway. Slack planned to load test provisioning, and to review its scaling.',
      look: { chart: 'servers' },
      shows: [...isOver(47), servers(8), isSlow],
    },
  ],
};
