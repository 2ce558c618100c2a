import { rowsOf } from '../../../patterns/telemetry/index';
import { withDisplay, type Picture } from '../../display/index';
import type { Trace, Traces } from '../view';
import type { CollectorState } from './state';
import { kind } from './index';

const TRACES_LISTED = 100;

/** The first span of a trace ends last. A trace is listed when it has come. */
const traces: Picture<Traces, CollectorState> = {
  name: 'traces',
  draw: ({ kept }) =>
    [...kept.values()].slice(-TRACES_LISTED).flatMap(({ number, spans }) => {
      const root = spans.find(({ parentId }) => parentId === '');
      return root ? [{ number, fromUs: root.fromUs, toUs: root.toUs, hasError: root.error !== '' }] : [];
    }),
};

const trace: Picture<Trace, CollectorState> = {
  name: 'trace',
  draw: ({ kept }, _params, number) => {
    const found = [...kept].find(([, one]) => one.number === number);
    return found ? { number, id: found[0], rows: rowsOf(found[1].spans) } : null;
  },
};

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary: ({ undecided }, { samplesTail }) => ({
    headline: { value: { metric: 'kept', stat: 'rate' }, unit: 'traces/s', help: 'traces kept per second' },
    chip: { text: samplesTail ? 'tail sampling' : 'keeps all traces', tone: 'muted' },
    meters: [
      { label: 'with an error', text: { metric: 'errorsKept', stat: 'rate' }, unit: '/s' },
      { label: 'buffered', text: String(undecided.size) },
    ],
  }),
  inspect: ({ undecided, kept }) => ({
    undecided: undecided.size,
    kept: kept.size,
    newest: [...kept.keys()].slice(-5),
  }),
  pictures: [traces, trace],
  narration: {
    explains: ({ state, it, isGone, count }) =>
      !isGone && state?.slowest === it && count('slowKept') > 0
        ? 'the newest slow trace spent the most time in {it}'
        : null,
    missed: 'no trace is kept any more',
    whenBack: ({ gone }) => `no trace was kept while {${gone.id}} was unavailable`,
  },
  steps: { events: { decision: '{me} decides whether to keep a trace' } },
});
