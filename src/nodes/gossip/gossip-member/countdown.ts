/** The time until a suspected member is declared dead. Only an observer knows it for all members. */
import { stateOf, US_PER_MS, type SeenNode, type SeenWorld } from '../../../kernel/index';
import { suspicionPeriods } from '../../../patterns/gossip/index';
import { GOSSIP_MEMBER } from '../kinds';
import type { MemberContext, MemberParams } from './state';

/** The start of each running suspicion, by the member that has it and the suspect. */
type Starts = Map<string, number>;

const STARTS = 'starts of suspicions';

export function noteSuspicion({ id, nowUs, observer }: MemberContext, about: string, begins: boolean): void {
  const starts = observer.notes<Starts>(STARTS, () => new Map());
  if (begins) starts.set(`${id} ${about}`, nowUs);
  else starts.delete(`${id} ${about}`);
}

/** The suspicion that ends first, if no further accuser shortens one. */
export function countdownOf(
  about: string,
  members: readonly SeenNode[],
  { notes }: SeenWorld,
  { suspicionFactor, periodMs }: MemberParams,
): { dueUs: number; spanUs: number } | undefined {
  const starts = notes.get(STARTS) as Starts | undefined;
  const all = members.flatMap((node) => {
    const state = node.pauses > 0 ? null : stateOf(node, GOSSIP_MEMBER);
    const [suspicion, startUs] = [state?.suspicions.get(about), starts?.get(`${node.id} ${about}`)];
    if (!state || !suspicion || startUs === undefined) return [];
    const confirmations = Math.max(0, (state.list.get(about)?.accusers.length ?? 0) - 1);
    const spanUs = suspicionPeriods(suspicionFactor, suspicion.members, confirmations) * periodMs * US_PER_MS;
    return [{ dueUs: startUs + spanUs, spanUs }];
  });
  return all.sort((a, b) => a.dueUs - b.dueUs).at(0);
}
