/** Tells a traffic spike by the traffic that was measured, since clients that wait for responses fall short of it. */
import { US_PER_S } from '../../kernel/time';
import { formatRate } from '../../scenario/signal-format';
import { gridAt } from '../../scenario/signals';
import { signalSourcesOf } from '../metrics/scope';
import { signalsNow, type Span } from '../metrics/signals';
import { baselineBefore, type NarrationContext } from './context';
import { affectedNodes } from './group-faults';
import type { NarrationPart } from './narration';
import { node, say } from './parts';

/** A shortfall among fewer expected requests than this may be noise. */
const MIN_EXPECTED = 20;
/** A spike counts as delivered when this share of its requests is sent. */
const DELIVERED_SHARE = 0.5;

/** The sentence for an active spike; null for any other action. */
export function describeSpike(context: NarrationContext): NarrationPart[] | null {
  const { action, session, charts, nowUs, visibility } = context;
  const { input, healedUs } = action;
  if (input.action !== 'spike' || healedUs !== null || Number(input.args[0]) <= 1) return null;
  const sources = context.nodes.filter(({ id }) => affectedNodes(input).includes(id));
  const running = sources.filter(({ up, pauses }) => up && pauses === 0).map(({ id }) => id);
  if (sources.length > 0 && running.length === 0) return say`The spike has no effect`;
  // Clients that are not drawn cannot be named, so the rate must be that of the chart.
  const charted = signalSourcesOf(session.model, charts.scope).nodes;
  const isUnnamed = sources.every(({ id, index }) => !visibility.isDrawn(id) && charted.includes(index));
  const from = isUnnamed ? [] : say` from ${node(input.target)}`;
  const now = signalsNow(
    session,
    isUnnamed ? charts.scope : { victims: running },
    gridAt(charts.step, nowUs),
  );
  if (now.fromUs < input.atUs - 1 || now.toUs > nowUs) return say`A spike in traffic${from} began`;
  const rate = `${formatRate(now.offered)} req/s`;
  return fallsShort(context, running)
    ? say`A spike began, but traffic${from} is only ${rate}: each client waits for its response`
    : say`A spike began: offered traffic${from} is ${rate}`;
}

/** Whether the clients have sent far fewer requests than the factor asks for. */
function fallsShort(context: NarrationContext, ids: readonly string[]): boolean {
  const { input } = context.action;
  const baseline = baselineWithoutSpikes(context);
  const isChanged = context.session.branch.inputs.some(
    ({ action, atUs, muted }) =>
      action === 'set' && !muted && atUs > baseline.fromUs && atUs <= context.nowUs,
  );
  const metrics = ids.map((id) => `${id}.requests.arrived`);
  const perSec = metrics.reduce((sum, metric) => sum + context.rate(metric, baseline), 0);
  const expected = (Number(input.args[0]) * perSec * context.sinceUs) / US_PER_S;
  const sent = metrics.reduce((sum, metric) => sum + context.count(metric, input.atUs), 0);
  const hasRun = context.nodes.every(({ id, sinceUs }) => !ids.includes(id) || sinceUs <= input.atUs);
  return hasRun && !isChanged && expected >= MIN_EXPECTED && sent < DELIVERED_SHARE * expected;
}

/** The last baseline before the action into which no earlier spike reaches. */
function baselineWithoutSpikes({ session, action }: NarrationContext): Span {
  return session.branch.inputs
    .filter(({ action, muted }) => action === 'spike' && !muted)
    .reduceRight(
      (span, { atUs, untilUs }) =>
        atUs < span.toUs && (untilUs ?? Infinity) > span.fromUs ? baselineBefore(atUs) : span,
      baselineBefore(action.input.atUs),
    );
}
