import { withDisplay } from '../../display/index';
import { explains, summary, inspect } from './summary';
import { replication } from './lag';
import { whyWaiting } from './waits';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  inspect,
  narration: {
    whyWaiting,
    replication,
    spare: 'enough replicas are left',
    explains,
  },
  steps: {
    messages: {
      get: 'replica read',
      put: 'replica write',
      handOff: 'batch of hints',
      compare: 'Merkle tree',
      exchange: 'batch of differing keys',
      beat: 'heartbeat',
    },
    events: {
      disk: '{me} has saved a write on disk',
      handOff: 'it is time for {me} to deliver its hints',
      compare: 'it is time for {me} to run anti-entropy with another node',
      beat: 'it is time for {me} to send its heartbeats',
      settle: 'it is time for {me} to resolve a conflict',
      forget: 'it is time for {me} to purge expired tombstones',
    },
  },
});
