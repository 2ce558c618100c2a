/** The context menu with all actions on a node, a link or a message. */
import { useEffect, useState } from 'react';
import type { NodeDetails } from '../../../protocol/messages';
import type { ActionGroup } from '../../state/actions/action';
import { linkActions, messageActions, nodeActions } from '../../state/actions/actions';
import { MenuAt } from '../../state/loading/menus';
import { controller } from '../../state/run/controller';
import { useLab, type Selection } from '../../state/run/store';
import { useActionMenu } from './open-menu';

/** One menu serves all views. A right-click, Shift+F10 or a long press opens it. */
export function ActionMenu() {
  const { about, x, y } = useActionMenu();
  const groups = useActionGroups(about);
  return (
    <MenuAt
      x={x}
      y={y}
      open={about !== null && groups.length > 0}
      onOpen={(open) => {
        if (!open) useActionMenu.setState({ about: null });
      }}
      groups={() =>
        groups.map(({ title, actions }) => ({
          title,
          items: actions.map(({ refusal, ...action }) => {
            const isDisabled = typeof refusal === 'string';
            return { ...action, note: isDisabled ? refusal : undefined, disabled: isDisabled };
          }),
        }))
      }
    />
  );
}

/** The actions for an element. Those specific to a node's kind appear once the worker has sent the node's details. */
function useActionGroups(selection: Selection | null): ActionGroup[] {
  const [details, setDetails] = useState<NodeDetails | null>(null);
  const node = selection?.kind === 'node' ? selection.id : null;
  const summary = useLab((state) => (node === null ? undefined : state.summaries[node]));
  useEffect(() => {
    if (node === null) return;
    let isCancelled = false;
    void controller.tryRequest('inspect', { node }).then((response) => {
      if (!isCancelled) setDetails(response);
    });
    return () => {
      isCancelled = true;
    };
  }, [node]);
  if (selection === null) return [];
  if (selection.kind === 'link') return linkActions(selection.from, selection.to);
  if (selection.kind === 'node')
    return summary ? nodeActions(summary, details?.id === node ? details : null) : [];
  const link = useLab.getState().opened?.links[selection.link];
  return link ? messageActions(link.from, link.to, selection.number) : [];
}
