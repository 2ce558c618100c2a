import { withDisplay } from '../../display/index';
import { withoutCoordinator } from '../absence';
import { MESSAGE_NAMES } from '../message-names';
import { whyGroupLags } from '../waits';
import { summary, inspect, picture } from './summary';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'server',
  summary,
  inspect,
  pictures: [picture],
  narration: {
    whyWaiting: whyGroupLags,
    whileGone: withoutCoordinator,
    missed: 'nobody stores the committed offsets',
  },
  steps: {
    messages: MESSAGE_NAMES,
    events: {
      look: '{me} fetches the end offsets',
      round: 'the rebalance timeout at {me} expires',
      session: 'the session of a consumer expires at {me}',
    },
  },
});
