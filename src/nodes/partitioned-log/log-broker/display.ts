import { withDisplay } from '../../display/index';
import { MESSAGE_NAMES } from '../message-names';
import { withoutBroker } from '../absence';
import { whyBrokerWaits } from '../waits';
import { summary, inspect, picture } from './summary';
import { replication } from './lag';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'queue',
  summary,
  narration: {
    whyWaiting: whyBrokerWaits,
    replication,
    whileGone: withoutBroker,
    spare: 'other brokers have replicas',
  },
  inspect,
  pictures: [picture],
  steps: {
    messages: MESSAGE_NAMES,
    events: {
      alive: '{me} sends its heartbeat',
      tick: '{me} checks its partition replicas',
      storing: '{me} has stored a batch of records',
      copying: '{me} has stored records from the leader',
    },
  },
});
