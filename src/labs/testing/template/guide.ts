/** The guided tour. A test checks the facts in `shows` against the run. */
import type { Fact, Guide } from '../../../scenario/formats/guides/guide';

const TIMEOUTS = { metric: 'clients.requests.timedOut', stat: 'count' } satisfies Fact;
const REJECTED = { metric: 'clients.requests.rejected', stat: 'count' } satisfies Fact;

export const guide: Guide = {
  id: 'tour',
  title: 'A long queue and a short one',
  stops: [
    {
      atSec: 10,
      caption: 'Clients send 30 req/s, and api serves them all.',
      text: 'A request waits in the queue only while all four workers are busy, which is rare.',
      task: { says: 'Make api five times slower.', does: 'slow api 5' },
      shows: [{ metric: 'errorsPerSec', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 13,
      caption: 'Requests now arrive faster than api serves them.',
      text: 'The excess waits in the queue, which has room for 200 requests.',
      question: {
        asks: 'What do the clients see next?',
        answers: [
          { text: 'Timeouts', when: [{ ...TIMEOUTS, atLeast: 1 }] },
          { text: 'Rejected requests', when: [{ ...REJECTED, atLeast: 1 }] },
        ],
      },
      shows: [{ metric: 'api.queueLength', stat: 'now', atLeast: 10 }],
    },
    {
      atSec: 20,
      caption: 'Requests wait so long that they time out.',
      text: 'The workers are busy with requests whose clients have already given up.',
      task: { says: 'Limit the queue to 8 requests.', does: 'set api.queueCapacity 8' },
      shows: [{ metric: 'api.servedLate', stat: 'count', atLeast: 1 }],
    },
    {
      atSec: 24,
      caption: 'api rejects new requests while its backlog drains.',
      text: 'A rejection takes no worker, and the client learns of it at once.',
      shows: [{ ...REJECTED, atLeast: 1 }],
    },
    {
      atSec: 34,
      caption: 'api is still slow, but no request times out.',
      text: 'It serves as many requests as it can, and rejects the rest.',
      shows: [{ ...TIMEOUTS, fromSec: 30, atMost: 0 }],
    },
  ],
};
