/** [K-F10] Finds the fault that has dropped or holds a message. Of several, the oldest counts. */
import type { LastingAction, LinkFault } from '../shared/input';
import type { SimLink, World } from '../world';

/** The id of the open fault on a node that has one of these actions; empty for none. */
export function faultOnNode(
  { clips }: Pick<World, 'clips'>,
  node: number,
  ...actions: LastingAction[]
): string {
  return clips.find((clip) => clip.node === node && actions.includes(clip.action))?.id ?? '';
}

/** The id of the open fault that has put such a rule on a link; empty for none. */
export function faultOnLink({ rules }: SimLink, kind: LinkFault): string {
  return rules.find((rule) => rule.kind === kind && rule.clip !== '')?.clip ?? '';
}
