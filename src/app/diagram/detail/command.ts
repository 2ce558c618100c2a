/** The command that expands or collapses the card of the selected node. */
import type { Command } from '../../state/actions/action';
import { shortcutOf } from '../../state/actions/keys';
import type { LabState } from '../../state/run/store';
import { toggleCard } from './open-cards';

export function openCardCommand({ selection, opened }: LabState): Command {
  const node = opened?.nodes.find(({ id }) => selection?.kind === 'node' && id === selection.id);
  const disabledReason = node?.hasDetail ? null : 'This node has no internals to show.';
  return {
    id: 'open card',
    group: 'System',
    title: 'Expand or collapse the card',
    shortcut: shortcutOf('open card'),
    context: node?.id,
    keywords: ['inside', 'expand'],
    refusal: node ? disabledReason : 'Select a node first.',
    run: () => {
      if (node) toggleCard(node.id);
    },
  };
}
