/** Models a slow ramp in load for autoscalers: all their instances are started before they are needed. */
import type { Input } from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';
import type { ParamSpec } from '../../kernel/shared/params';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';

/** A load balancer needs a few health checks before it uses a new instance. */
const HEALTH_CHECKS_SEC = 5;
const MAX_NODES = 100;

const isScaledGroupParam = (spec: ParamSpec | undefined): boolean =>
  spec?.type === 'ref' && spec.port?.type === 'members';

function findAutoscalers({ nodes, groups }: Model) {
  return nodes
    .filter(
      ({ kind, present, params }) => isScaledGroupParam(kind.params.group) && present && params.on === true,
    )
    .map(({ id, params }) => {
      const members = (groups.get(String(params.group)) ?? []).map((index) => nodes[index]);
      const most = Math.min(Number(params.min) + Number(params.extra), members.length, MAX_NODES);
      const waitMs = Number(params.lookEveryMs) + Number(params.bootMs);
      return { id, most, waitMs, grows: most > members.filter(({ present }) => present).length };
    })
    .filter(({ grows }) => grows);
}

/** The time until all instances are in service; null when no autoscaler can add one. */
export function scalingUs(model: Model): number | null {
  const waits = findAutoscalers(model).map(({ waitMs }) => Math.ceil((waitMs * US_PER_MS) / US_PER_S));
  return waits.length === 0 ? null : (Math.max(...waits) + HEALTH_CHECKS_SEC) * US_PER_S;
}

/** Inputs at time 0 that pin each autoscaler to its maximum size. */
export function scalingInputs(model: Model): Input[] {
  return findAutoscalers(model).flatMap(({ id, most }) =>
    Object.entries({ min: most, extra: 0 }).map(([param, value]): Input => {
      const target = `${id}.${param}`;
      return { id: target, atUs: 0, untilUs: null, action: 'set', target, args: [value], muted: false };
    }),
  );
}
