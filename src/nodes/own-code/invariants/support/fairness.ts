/** What may be asked of a solution under the faults of a run. Users make faults by hand that no check has. */
import { isCut, isHealing, type ActionName, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import { ASK_FROM_US, FAULT_SETS, type FaultSet } from '../../shared/rules';

/** Actions that do no harm to own nodes, besides those that heal. */
const HARMLESS: readonly ActionName[] = ['deliver', 'slow', 'memory', 'spike'];

/** The fault of an exercise that covers an action. */
const COVERED_BY: Readonly<Partial<Record<ActionName, ActionName>>> = {
  kill: 'crash',
  isolate: 'partition',
  cut: 'partition',
  drop: 'partition',
  loss: 'partition',
  copy: 'duplicate',
  delay: 'latency',
  reorder: 'latency',
};

type Fault = { action: ActionName; target: string; atUs: number };

/** Why a solution need not survive a fault; empty when it must. */
export function excuseFor({ action, target, atUs }: Fault, { id, params }: SeenNode): string {
  if (!isFault({ action })) return '';
  const fault = COVERED_BY[action] ?? action;
  const { title, actions }: { title: string; actions: readonly string[] } =
    FAULT_SETS[params.faults as FaultSet];
  if (!actions.includes(fault)) return `this exercise has ${actions.length > 0 ? 'only ' : ''}${title}`;
  if (target === id && fault !== 'partition') return 'the clients had a fault';
  if (target === 'lin-kv' && ['skew', 'drift'].includes(fault)) return 'the clock of lin-kv was wrong';
  if (fault === 'duplicate' && target.includes(id)) return 'a request of a client may have come twice';
  return atUs < ASK_FROM_US && params.workload === 'broadcast'
    ? 'a fault began before the first request'
    : '';
}

export const isFault = ({ action }: Pick<Fault, 'action'>): boolean =>
  !isHealing(action) && !HARMLESS.includes(action);
export const hasFault = ({ clips }: SeenWorld): boolean => clips.some(isFault);

/** The one node that is down, paused or cut off, while the others are a majority without any fault. */
export function absentOf({ nodes, links, clips }: SeenWorld, ids: readonly string[]): string | undefined {
  const own = nodes.filter(({ id }) => ids.includes(id));
  const isAway = ({ up, pauses }: SeenNode): boolean => !up || pauses > 0;
  // A wrong clock may hold up an election for any time.
  if (own.length < 3 || clips.some(({ action }) => action === 'skew' || action === 'drift')) return undefined;
  return own.find(
    (node) =>
      own.every((other) => other === node || !isAway(other)) &&
      links.every((link) => {
        const ends = [nodes[link.from], nodes[link.to]];
        if (!ends.includes(node)) return link.rules.length === 0;
        // What it has sent over a slow link may still arrive.
        if (!ends.every((end) => own.includes(end)) || isCut(link)) return true;
        return isAway(node) && link.rules.length === 0;
      }),
  )?.id;
}
