/** The signals of the clients that the narration speaks of, in the windows of the charts. */
import { US_PER_MS } from '../../kernel/shared/time';
import { gridAt, windowStart, type SignalScope } from '../../scenario/lab/signals';
import { signalSourcesOf, type SignalSources } from '../metrics/scope';
import { signalsIn, signalsNow, type Signals } from '../metrics/signals';
import type { NarrationContext } from './context';
import type { NarrationPart } from './narration';
import { nodes, say } from '../shared/narration-parts';
import { countWords } from './quantities';

/** No response is expected sooner than this, however fast the baseline was. */
const MIN_EXPECTED_MS = 200;
const MAX_NAMED_CLIENTS = 3;

export interface Clients {
  context: NarrationContext;
  sources: SignalSources;
  /** ` from users`; empty when these are all the clients on screen. */
  from: NarrationPart[];
  /** The charts' last complete window, the one before it, the last before the action, and the time before the faults. */
  now: Signals;
  previous: Signals;
  beforeAction: Signals;
  baseline: Signals;
  /** How long a response may normally take. */
  expectedMs: number;
  /** When the oldest request was sent that may have been in flight at the first fault. */
  fromUs: number;
}

export function clientsOf(context: NarrationContext, scope: SignalScope): Clients {
  const { session, charts, nowUs, visibility } = context;
  const sources = signalSourcesOf(session.model, scope);
  const grid = gridAt(charts.step, nowUs);
  const now = signalsNow(session, scope, grid);
  const windowBefore = (toUs: number): Signals =>
    signalsIn(session, scope, [{ fromUs: toUs - grid.windowUs, toUs }])[0];
  const previous = windowBefore(now.toUs - grid.windowUs);
  const [baseline] = signalsIn(session, scope, [context.baseline]);
  const beforeAction =
    context.actionUs > context.startUs ? windowBefore(windowStart(grid, context.actionUs)) : baseline;
  const names =
    scope.victims && sources.nodes.every((i) => visibility.isDrawn(session.model.nodes[i].id))
      ? sources.names
      : [];
  const who = names.length > MAX_NAMED_CLIENTS ? countWords(names.length, 'client') : nodes(names);
  const from = names.length > 0 ? say` from ${who}` : [];
  const expectedMs = Math.max(MIN_EXPECTED_MS, 1.2 * baseline.p99Ms || 0);
  const fromUs = Math.max(0, Math.round(context.startUs - expectedMs * US_PER_MS));
  return { context, sources, from, now, previous, beforeAction, baseline, expectedMs, fromUs };
}
