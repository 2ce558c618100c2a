import type { LostMessage, SeenNode } from '../../kernel/index';
import type { Watched } from '../serving/details/contract';

/** The loads that an application still waits for, although a link has lost their question or their answer. */
export function lostLoads(node: SeenNode, { recent }: Watched): number {
  return recent().filter(({ kind, subject }) => {
    if (kind !== 'drop') return false;
    const { from, to, type, role, call, callSlot } = (subject as LostMessage).message;
    return (
      type === 'read' && (role === 'reply' ? to : from) === node.id && node.calls.at(callSlot)?.id === call
    );
  }).length;
}
