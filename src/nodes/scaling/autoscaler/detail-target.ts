/** Target tracking: the utilisation against its target, and the servers that are started and removed for it. */
import { stateOf, US_PER_MS, type SeenNode } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import type { Lent, Seen, Watched } from '../../display/details/contract';
import { remark } from '../../display/details/notes';
import type { Slot, Slots } from '../../display/details/slots';
import { counted, lasting, percent } from '../../wording/phrases';
import { AUTOSCALER } from '../kinds';
import type { ScalerContext, ScalerState } from './index';

export function againstTarget({ state, params }: Seen<ScalerState, ScalerContext['params']>): Slots {
  const { utilisation, wanted, present } = state;
  const load: Slot = {
    id: 'load',
    title: 'reported utilisation',
    short: 'utilisation',
    value: percent(utilisation),
    note: [
      `target ${percent(params.target)}, ${lasting(params.averageMs * US_PER_MS)} average`,
      `target ${percent(params.target)}`,
    ],
    state: utilisation > params.target ? 'warns' : 'held',
    life: Math.min(1, utilisation),
    lifeMark: params.target,
    isLoad: true,
  };
  const caption = params.on
    ? remark('calm', `has ${counted(present, 'server')}, wants ${wanted}`, `has ${present}, wants ${wanted}`)
    : remark('calm', 'switched off');
  return { is: 'slots', slots: [load], more: 0, caption };
}

function placeSlot(
  { mean }: Watched,
  { id, present, up, params }: SeenNode,
  scaler?: Readonly<ScalerState> | null,
): Slot {
  const named = { id, title: id };
  if (!present)
    return scaler?.coming.has(id)
      ? { ...named, state: 'loading', note: ['starting'] }
      : { ...named, state: 'absent', note: ['off'] };
  if (!up) return { ...named, state: 'missed', note: ['down'] };
  if (scaler?.retiring === id) return { ...named, state: 'dim', note: ['draining'] };
  const busy = Math.min(1, (mean(`${id}.busyWorkers`) || 0) / Number(params.workers));
  return {
    ...named,
    state: 'held',
    note: [`${percent(busy)} busy`, percent(busy)],
    life: busy,
    isLoad: true,
  };
}

/** A group as one card, with the servers that could still be started. */
export function fleet(seen: Watched): Lent {
  const { world, node, members, named } = seen;
  const owner = world.nodes.find(
    ({ kind, params }) => kind === AUTOSCALER && named(String(params.group)).includes(node),
  );
  const scaler = owner && stateOf(owner, AUTOSCALER);
  const slots = world.nodes
    .filter((one) => members.includes(one) || (one.kind === node.kind && !one.present))
    .map((one) => placeSlot(seen, one, scaler));
  const order = (text: string): Arrow[] =>
    owner ? [{ from: owner.id, to: String(owner.params.group), text, look: 'asks' }] : [];
  return {
    said: { value: members.filter(({ up }) => up).length, says: 'running' },
    widgets: [{ is: 'slots', slots, more: 0 }],
    arrows: [
      ...(scaler?.coming.size ? order(`add ${scaler.coming.size}`) : []),
      ...(scaler?.retiring ? order(`remove ${scaler.retiring}|remove`) : []),
    ],
  };
}
