/** What a run shows of why it missed a target: a part that stood alone, a long wait for a dead one, a full one. */
import { takesDown, type Input } from '../kernel/input';
import type { ModelNode } from '../kernel/model';
import { hasMetric } from '../run/measuring/metrics-of';
import type { Scenario } from '../scenario/types';
import { wiresOf } from '../scenario/wiring';
import type { Finished, Span } from './figures';

/** From this share of busy workers on, queues grow long. */
const FULL = 0.8;

function longWait({ model }: Finished, { nodes }: Scenario, dead: readonly ModelNode[]): string | undefined {
  const patience = Math.min(
    ...model.nodes.map(({ kind, params }) => (kind.isSource && Number(params.timeoutMs)) || Infinity),
  );
  for (const { from, name, to, param } of wiresOf(model)) {
    const gone = to.find((node) => dead.includes(node));
    if (!gone || dead.includes(from) || param === 'takesFrom') continue;
    const ms =
      nodes[model.nodes.indexOf(from)].callSettings?.[name]?.timeoutMs ??
      Number(from.params.downstreamTimeoutMs);
    if (ms === 0 || 2 * ms >= patience)
      return `${from.group} waits ${ms === 0 ? 'for ever' : `${ms.toLocaleString('en')} ms`} for the dead ${gone.id}, and its workers are blocked meanwhile. Shorten its call timeout.`;
  }
  return undefined;
}

export function causeOf(run: Finished, scenario: Scenario, inputs: readonly Input[], span: Span): string {
  const { model, view } = run;
  const dead = model.nodes.filter(({ id }) =>
    inputs.some(({ action, target, untilUs }) => takesDown(action) && target === id && untilUs === null),
  );
  const wires = wiresOf(model);
  const alone = wires.find(({ to }) => to.every((node) => dead.includes(node)));
  if (alone) {
    const isRouter = alone.to[0].kind.kind.endsWith('-router');
    return `When ${isRouter ? 'the router of ' : ''}${alone.name} is gone, nothing takes its place.`;
  }
  const full = model.nodes.filter(({ id, params }) => {
    const gauge = `${id}.busyWorkers`;
    return hasMetric(model, gauge) && view.mean(gauge, ...span) >= FULL * Number(params.workers);
  });
  // A part that waits for a full one is full too, and more of it would not help.
  const deepest = full.find(
    (node) =>
      !wires.some(
        ({ from, to }) => from === node && to.some((one) => one.group !== node.group && full.includes(one)),
      ),
  );
  const isOnlyOne = full.filter(({ group }) => group === deepest?.group).length === 1;
  const says =
    deepest && `${isOnlyOne ? deepest.id : deepest.group} is full: its workers are busy nearly all the time.`;
  return longWait(run, scenario, dead) ?? says ?? '';
}
