import { OPTIONS } from '../../../patterns/tally/index';
import { withDisplay } from '../../display/index';
import { total } from '../reports';
import { shownVotes, statusOf } from './status';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'server',
  summary: (state) => ({
    headline: { value: total(shownVotes(state)), unit: 'votes shown', help: 'the sum over all options' },
    chip: statusOf(state),
    meters: [],
  }),
  inspect: (state) => ({
    says: statusOf(state).text,
    votes: Object.fromEntries(shownVotes(state).map((votes, i) => [OPTIONS[i], votes])),
  }),
  narration: {
    missed: 'nobody sees the result',
    whenBack: ({ gone }) => `nobody saw the current result while {${gone.id}} was unavailable`,
  },
  steps: { events: { look: '{me} polls for the standings' } },
});
