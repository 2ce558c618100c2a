/** The detail view of a collector: the traces that it holds until they end, one trace, and those that it has stored. */
import { stateOf, US_PER_MS } from '../../../kernel/index';
import { rowsOf, type Span } from '../../../patterns/telemetry/spans';
import { defineDetail, type Seen, type Watched } from '../../display/details/contract';
import { heldUs } from '../../display/details/sent';
import type { Strip } from '../../display/details/widgets';
import { NO_NUMBER, remark } from '../../display/details/notes';
import type { Parts } from '../../display/details/tries';
import { MOST_ITEMS, pileOf, type Vessel } from '../../display/details/vessel';
import { isFailedRoot, untracedPile } from '../../serving/service/detail-sampling';
import { COLLECTOR } from '../kinds';
import { logs } from './detail-logs';
import type { CollectorContext } from './index';
import type { CollectorState } from './state';

type Collector = Seen<CollectorState, CollectorContext['params']>;

/** The trace in sight changes after this time. */
const STEP_SEC = 2;
/** A failed request is preferred for so many real seconds. */
const RECENT_SEC = 10;
/** More traces in memory are shown as a cost. */
const MANY = 80;

function held({ state, params }: Collector): Vessel[] {
  const traces = [...state.undecided.keys()];
  if (!params.samplesTail && traces.length === 0) return [];
  const pile = pileOf('traces in memory', traces.length, (i) => ({
    id: traces[i],
    look: state.undecided.get(traces[i])?.some(({ error }) => error !== '') ? 'wrong' : 'repeat',
  }));
  const note =
    traces.length > MANY
      ? remark('warns', 'all buffered, though few will be kept')
      : remark('calm', 'held until they end');
  return [{ ...pile, note }];
}

function hasUntracedErrors({ node, world, count, secondUs }: Watched): boolean {
  const counting = world.nodes.filter(({ id, params }) => id === node.id || params.exportsTo === node.id);
  return counting.some(({ id }) => count(`${id}.untracedErrors`, RECENT_SEC * secondUs) > 0);
}

function rowOf(spans: readonly Span[], root: Span): Parts['rows'][number] {
  const rows = rowsOf(spans);
  const lanes = rows.map(({ service, span, call }) => {
    const { fromUs = 0, toUs = 0, error = '' } = span ?? call ?? {};
    return {
      name: service,
      bars: [{ to: service, try: 1, fromUs, untilUs: toUs, end: error === '' ? 'answer' : 'error' } as const],
    };
  });
  const origin = lanes.findLast(({ bars }) => bars[0].end === 'error');
  const cause = origin?.name;
  const marked = lanes.map((lane) =>
    lane === origin
      ? { ...lane, isLate: true, bars: [{ ...lane.bars[0], says: 'origin of the error' }] }
      : lane,
  );
  const hasFailed = root.error !== '';
  const notes =
    hasFailed && cause ? [`its trace blames ${cause}`] : ['the trace of one request', 'one trace'];
  return { request: root.request, fromUs: root.fromUs, untilUs: root.toUs, hasFailed, lanes: marked, notes };
}

/** The followed request comes first, and then a failed one: most of all one without a trace, which gives null. */
function shownTrace(seen: Watched<Collector['params']>): Parts['rows'][number] | null | undefined {
  const { node, params, nowUs, followed } = seen;
  const kept = [...(stateOf(node, COLLECTOR)?.kept.values() ?? [])];
  const whole = kept.slice(-MOST_ITEMS).flatMap(({ spans }) => {
    const root = spans.find(({ parentId }) => parentId === '');
    return root ? { spans, root } : [];
  });
  const own = whole.find(({ root }) => root.request === followed);
  if (!own && hasUntracedErrors(seen)) return null;
  const stepUs = heldUs(seen, STEP_SEC);
  const untilUs = Math.floor(nowUs / stepUs) * stepUs - (params.samplesTail ? params.waitMs * US_PER_MS : 0);
  const failed = whole.filter(
    ({ root }) => root.error !== '' && root.toUs > nowUs - heldUs(seen, RECENT_SEC),
  );
  const isDue = ({ root }: { root: Span }): boolean => root.toUs <= untilUs;
  const shown = own ?? failed.findLast(isDue) ?? failed.at(0) ?? whole.findLast(isDue);
  return shown && rowOf(shown.spans, shown.root);
}

function trace(seen: Collector): Parts {
  const row = shownTrace(seen);
  const form = { is: 'attempts', form: 'parts', spanUs: seen.params.slowMs * US_PER_MS, rows: [] } as const;
  if (row === null) return { ...form, missing: 'This request failed. It has no trace that could tell why.' };
  if (!row) return form;
  const [stepUs, tookUs] = [100 * US_PER_MS, (row.untilUs ?? row.fromUs) - row.fromUs];
  return {
    ...form,
    spanUs: Math.max(1, Math.ceil(tookUs / stepUs)) * stepUs,
    rows: [row],
    idle: 'No new trace',
  };
}

/** What it has stored so far: the errors while there are some, and else all traces. */
function stored(seen: Collector): Vessel {
  const isRecent = (metric: string): boolean => seen.count(metric, RECENT_SEC * seen.secondUs) > 0;
  if (isRecent('untracedErrors')) return untracedPile(seen, seen.node.id);
  const hasErrors = isRecent('errorsKept') || hasUntracedErrors(seen);
  const level = Math.round(seen.count(hasErrors ? 'errorsKept' : 'kept', seen.nowUs));
  const name = hasErrors ? `${level === 1 ? 'error' : 'errors'} with a trace` : 'traces stored';
  const undecided = [...seen.state.undecided.values()].flat().filter(isFailedRoot).length;
  return {
    ...pileOf(name, level, () => ({ look: 'asks' })),
    note: remark('calm', hasErrors && undecided > 0 ? `${undecided} more in memory` : 'since the start'),
  };
}

function stripOf({ params }: Collector): Strip {
  return params.samplesTail
    ? { is: 'on', says: ['Tail sampling: it keeps the errors, and drops most other traces', 'Tail sampling'] }
    : {
        is: 'off',
        says: [
          'Head sampling: a trace is kept at random, not because it failed',
          'It gets only the sampled traces',
          'Head sampling',
        ],
      };
}

export const detail = defineDetail<CollectorState, CollectorContext['params']>({
  kind: COLLECTOR,
  head: (seen) => ({
    setting: 'stores traces: where a request spent its time',
    said: NO_NUMBER,
    strip: stripOf(seen),
  }),
  parts: { traces: (seen) => [...held(seen), trace(seen), stored(seen)] },
  // A tail sampler decides about a trace only after a wait, so the trace is new until then.
  period: (seen) => {
    const { fromUs, untilUs } = shownTrace(seen) ?? {};
    const waitUs = seen.params.samplesTail ? seen.params.waitMs * US_PER_MS : 0;
    return fromUs === undefined ? undefined : { fromUs, untilUs: untilUs && untilUs + waitUs };
  },
  lends: { logs },
});
