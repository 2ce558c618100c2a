/** What a run shows of why it missed a target: a part that stood alone, a long wait for a dead one, a full one. */
import { standsFor } from '../../scenario/cards/stands-for';
import { takesDown, type Input } from '../../kernel/shared/input';
import type { ModelNode } from '../../kernel/model';
import { US_PER_S } from '../../kernel/shared/time';
import { describeFailureCause } from '../../run/why/without-fault/index';
import { hasMetric } from '../../run/metrics/metrics-of';
import type { Scenario } from '../../scenario/system/types';
import { wiresOf } from '../../scenario/model/warnings/wiring';
import { whyLost, whyRepeated, whyStale, whyUndone } from './data-cause';
import { BAD_ENDS, countIn, meets, sourcesOf, spanOf, valueOf, type Finished, type Span } from './figures';
import type { Target } from '../shared/types';

/** From this share of busy workers on, queues grow long. */
const FULL = 0.8;
/** Clients give up within this time. */
const FOLLOWED_SEC = 6;
/** Counters of the work of one part. */
const WORK = /\.(requests\.(arrived|completed)|writes)$/;

function longWait({ model }: Finished, { nodes }: Scenario, dead: readonly ModelNode[]): string | undefined {
  const patience = Math.min(
    ...model.nodes.map(({ kind, params }) => (kind.isSource && Number(params.timeoutMs)) || Infinity),
  );
  for (const { from, name, to, param } of wiresOf(model)) {
    const gone = to.find((node) => dead.includes(node));
    if (!gone || dead.includes(from) || param === 'takesFrom') continue;
    const { cacheTimeoutMs, downstreamTimeoutMs, data } = from.params;
    const isCacheAside = gone.kind.kind === 'cache' && param === 'data' && data !== name;
    const ms =
      nodes[model.nodes.indexOf(from)].callSettings?.[name]?.timeoutMs ??
      Number((isCacheAside && cacheTimeoutMs) || downstreamTimeoutMs);
    if (ms === 0 || 2 * ms >= patience)
      return `${from.group} waits ${ms === 0 ? 'for ever' : `${ms.toLocaleString('en')} ms`} for the dead ${gone.id}, and its workers are blocked meanwhile. Shorten its call timeout.`;
  }
  return undefined;
}

function deathOf(
  run: Finished,
  scenario: Scenario,
  inputs: readonly Input[],
  isFull: boolean,
): string | undefined {
  const dead = run.model.nodes.filter(({ id }) =>
    inputs.some(({ action, target, untilUs }) => takesDown(action) && target === id && untilUs === null),
  );
  const alone = wiresOf(run.model).find(({ to }) => to.every((node) => dead.includes(node)));
  if (!alone) return isFull ? longWait(run, scenario, dead) : undefined;
  const isRouter = standsFor(alone.to[0].kind) === 'driver';
  return (
    `When ${isRouter ? 'the router of ' : ''}${alone.name} is gone, nothing takes its place: it is a single ` +
    'point of failure.'
  );
}

/** The last one of a chain. A part that waits for a full or slow one is so too, and more of it would not help. */
function deepestOf({ model }: Finished, nodes: readonly ModelNode[]): string | undefined {
  const wires = wiresOf(model);
  const deepest = nodes.find((node) => {
    const behind = new Set([node]);
    for (const one of behind)
      for (const { from, to } of wires) if (from === one) to.forEach((next) => behind.add(next));
    return !nodes.some((one) => one.group !== node.group && behind.has(one));
  });
  return nodes.filter(({ group }) => group === deepest?.group).length === 1 ? deepest?.id : deepest?.group;
}

function fullIn(run: Finished, span: Span): string | undefined {
  const { model, view } = run;
  const isFull = ({ id, params }: ModelNode): boolean =>
    hasMetric(model, `${id}.busyWorkers`) &&
    view.mean(`${id}.busyWorkers`, ...span) >= FULL * Number(params.workers);
  return deepestOf(run, model.nodes.filter(isFull));
}

/** A slow part that still gets requests, and with them the workers of its callers. */
function slownessOf(run: Finished, inputs: readonly Input[], span: Span): string | undefined {
  for (const { action, target, args, untilUs } of inputs) {
    if (action !== 'slow' || (untilUs ?? Infinity) <= span[0] * US_PER_S) continue;
    const wire = wiresOf(run.model).find(({ to }) => to.some(({ id }) => id === target));
    if (wire && countIn(run, `${target}.requests.arrived`, span) > span[1] - span[0])
      return `${target} is ${Number(args[0]).toLocaleString('en')} times slower, and still gets requests from ${wire.from.group}.`;
  }
  return undefined;
}

/** The part whose answers take at least half of the time that is allowed. */
function whySlow(run: Finished, { atMost = 0 }: Target, span: Span): string {
  const isSlow = ({ id, kind }: ModelNode): boolean =>
    !kind.isSource &&
    hasMetric(run.model, `${id}.responseTimeMs`) &&
    run.view.quantile(`${id}.responseTimeMs`, 0.95, ...span) >= atMost / 2;
  const slow = deepestOf(run, run.model.nodes.filter(isSlow));
  return slow
    ? `Slow requests spend much of their time at ${slow}.`
    : 'No single component is slow, but the latencies on the path add up.';
}

/** Follows the requests of the second in which most have failed. */
function failureOf(run: Finished, { at }: Target, [from, to]: Span): string | undefined {
  const ids = sourcesOf(run, at).map(({ id }) => id);
  const failures = Array.from({ length: to - from }, (_, i) =>
    ids
      .flatMap((id) => BAD_ENDS.map((end) => countIn(run, `${id}.requests.${end}`, [from + i, from + i + 1])))
      .reduce((a, b) => a + b, 0),
  );
  if (!failures.some(Boolean)) return undefined;
  const endSec = from + failures.indexOf(Math.max(...failures)) + 1;
  const fromUs = Math.max(0, endSec - FOLLOWED_SEC) * US_PER_S;
  const cause = describeFailureCause(run.traced(), ids, fromUs, endSec * US_PER_S);
  return cause && `Requests fail: ${cause}.`;
}

function fallbackOf(run: Finished, span: Span): string | undefined {
  const node = run.model.nodes.find(
    ({ id, kind }) => kind.kind === 'service' && countIn(run, `${id}.requests.degraded`, span) > 0,
  );
  return node && `${node.group} falls back when a call fails or times out. That is a degraded response.`;
}

function whyUnserved(
  run: Finished,
  scenario: Scenario,
  all: readonly Input[],
  target: Target,
): string | undefined {
  const span = spanOf(run, target);
  const inputs = all.filter(({ atUs }) => atUs < span[1] * US_PER_S);
  const full = fullIn(run, span);
  const fault =
    deathOf(run, scenario, inputs, full !== undefined) ??
    (full || target.of === 'p95' ? slownessOf(run, inputs, span) : undefined);
  if (fault) return fault;
  // Behind a rate limiter, a busy part need not be the one that refuses.
  const isLimited =
    target.of !== 'p95' && run.model.nodes.some(({ id }) => countIn(run, `${id}.refused`, span) > 0);
  const refusal = isLimited && failureOf(run, target, span);
  if (refusal) return refusal;
  if (full) return `${full} is saturated: its workers are busy nearly all the time.`;
  if (target.of === 'p95' && valueOf(run, target, span) !== null) return whySlow(run, target, span);
  if (target.of === 'answered' && meets(target, valueOf(run, { ...target, of: 'any-answer' }, span)))
    return fallbackOf(run, span);
  return failureOf(run, target, span);
}

/** Empty where the run shows none, as for a counter that only an own challenge knows. */
export function missOf(run: Finished, scenario: Scenario, inputs: readonly Input[], target: Target): string {
  const { of, metric = '', over, atLeast } = target;
  const [part] = metric.split('.');
  if (of === 'stale') return whyStale(run) ?? '';
  if (metric === 'lostWrites') return whyLost(run) ?? '';
  if (of === 'twice' || (atLeast === undefined && over && WORK.test(metric)))
    return (
      whyRepeated(run) ??
      `A request reaches ${part} more than once: a caller retries on another server, or two links lead there.`
    );
  if (!WORK.test(metric) || sourcesOf(run, part).length > 0)
    return whyUnserved(run, scenario, inputs, target) ?? '';
  return (
    (target.beforeAnswer ? undefined : whyUndone(run, inputs, target)) ??
    fallbackOf(run, spanOf(run, target)) ??
    (over && countIn(run, over, spanOf(run, target)) > 0
      ? `Requests get a response without waiting for ${part}.`
      : (whyUnserved(run, scenario, inputs, target) ?? ''))
  );
}
