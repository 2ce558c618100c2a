/** Keeps a machine that stands for many operations with one of them, until its end has been seen. Pure. */
import type { CardDetail, MachineView, NodeDetails } from '../../../protocol/messages';

/** For so long an operation stays on screen after its end, in real time. */
export const LINGER_MS = 2_000;

export interface Following {
  /** The last snapshot of the node. */
  received: NodeDetails | null;
  /** The same, but with the followed operation if the node has forgotten it. */
  shown: NodeDetails | null;
  /** The operation has lingered, and the node may choose the next. */
  isReleased: boolean;
}

export const NOT_FOLLOWING: Following = { received: null, shown: null, isReleased: false };

/** The name in the description of a card's example: `order 197` of `order 197 for €77`. */
export function operationOfCard(card: CardDetail | undefined): string | undefined {
  return card?.follows?.split(' for ')[0];
}

function machineOfMany(details: NodeDetails | null): MachineView | undefined {
  return details?.machines.find(({ operation }) => operation);
}

/** The operation to ask the node for. */
export function followedOperation({ shown, isReleased }: Following): MachineView['operation'] {
  return isReleased ? undefined : machineOfMany(shown)?.operation;
}

/**
 * Takes in a snapshot.
 * @param requested the operations that go before the followed one
 */
export function follow(
  following: Following,
  received: NodeDetails,
  requested: readonly string[],
  isRunning: boolean,
): Following {
  const { shown, isReleased } = following;
  const [before, now] = [machineOfMany(shown), machineOfMany(received)];
  const next = { received, shown: received, isReleased: false };
  if (!before?.operation?.isOver || !now?.operation || shown?.id !== received.id) return next;
  if (received.atUs < shown.atUs || received.summary.sinceUs !== shown.summary.sinceUs) return next;
  const hasSkipped = !isRunning && received.atUs - shown.atUs > LINGER_MS * 1_000;
  if (hasSkipped) return { ...next, isReleased: now.operation.name === before.operation.name };
  if (now.operation.name === before.operation.name) return { ...next, isReleased };
  if (isReleased || requested.includes(now.operation.name)) return next;
  // A busy node soon forgets an operation that is over. Its last state is still true.
  const others = now.others && { ...now.others, [now.mode]: (now.others[now.mode] ?? 0) + 1 };
  if (others) others[before.mode] = (others[before.mode] ?? 1) - 1;
  const machines = received.machines.map((one) => (one === now ? { ...before, others } : one));
  return { ...next, shown: { ...received, machines } };
}
