import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { keysParam, sessionParams } from '../../toolkit/client-sessions';

export const storeClientParams = {
  to: ref({
    title: 'Store',
    help: 'The group of nodes that the client uses. Any of them can coordinate a request.',
    restarts: true,
  }),
  ...sessionParams,
  deleteRatio: real({
    title: 'Delete ratio',
    help: 'Fraction of operations that delete their key. Operations that neither write nor delete are reads.',
    unit: '',
    min: 0,
    max: 1,
    default: 0,
  }),
  keys: keysParam,
  timeoutMs: int({
    title: 'Request timeout',
    help: 'How long a session waits for a response. A write that times out may still have been applied.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1500,
    logScale: true,
  }),
  avoidMs: int({
    title: 'Node ejection time',
    help: 'After a timeout, the client does not use the node for this time. 0 switches this off.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 3000,
    logScale: true,
  }),
  readsItsWrites: choice({
    title: 'Read your writes',
    help: 'How a session makes sure that it sees at least what it has already seen.',
    options: [
      { value: 'byChance', title: 'not guaranteed', help: 'only quorums can ensure it' },
      { value: 'pinned', title: 'with a sticky session', help: 'for some time after a write' },
      {
        value: 'token',
        title: 'with a session token',
        help: 'reads contain what the session has seen, and wait until a replica has it',
      },
    ],
    default: 'byChance',
  }),
  pinMs: int({
    title: 'Sticky duration',
    help: 'How long after a write a session uses the node that coordinated it.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 1000,
    logScale: true,
    when: { param: 'readsItsWrites', is: ['pinned'] },
  }),
  script: int({
    title: 'Script',
    help: 'Clients with the same script send the same requests at the same times, whatever the responses are. A session sends its next request only after its last one must have ended. 0 uses no script.',
    unit: '',
    min: 0,
    max: 99,
    default: 0,
    restarts: true,
  }),
  forgetsContext: onOff({
    title: 'Write without context',
    help: 'Writes do not say which versions their writer has seen.',
    default: false,
    breaks: 'every write becomes a sibling of all earlier ones, so versions pile up',
  }),
};
