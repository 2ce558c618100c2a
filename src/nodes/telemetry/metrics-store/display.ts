import { inspectLookup } from '../../toolkit/traits/looking-up';
import { abridged } from '../../wording/phrases';
import { withDisplay } from '../../display/index';
import { alertWords, summary, monitoring, table } from './summary';
import { isBlind } from './state';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  inspect: ({ burn, isBurning: burnAlert, silent, lookup }) => ({
    burn,
    burnAlert,
    silent,
    ...inspectLookup(lookup),
  }),
  pictures: [monitoring, table],
  narration: {
    explains: ({ state, params }) => {
      if (state === null) return null;
      const alert = alertWords(state, params);
      if (alert !== null) return `{me} fires an alert${abridged(`: ${alert}`)}`;
      return isBlind(state) ? '{me} sees nothing, so no error can fire an alert' : null;
    },
    missed: 'nobody reads the metrics, so no alert can fire',
    whenBack: ({ gone }) => `no alert could fire while {${gone.id}} was unavailable`,
  },
  steps: { events: { scrape: '{me} scrapes the metrics of its servers' } },
});
