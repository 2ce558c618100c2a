/** The context menu with all actions on a node, a link or a message. */
import { useEffect, useState } from 'react';
import type { NodeDetails } from '../../../protocol/messages';
import type { Action, ActionGroup } from '../../state/actions/action';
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

/** Disabled actions go to the end of their group, and a group without any other to the end of the menu. */
function enabledFirst(groups: readonly ActionGroup[]): ActionGroup[] {
  const rankOf = (action?: Action): number => Number(typeof action?.refusal === 'string');
  return groups
    .map(({ title, actions }) => ({ title, actions: actions.toSorted((a, b) => rankOf(a) - rankOf(b)) }))
    .sort((a, b) => rankOf(a.actions[0]) - rankOf(b.actions[0]));
}

/** The actions for an element. Those of a node wait for its details, so that they do not move under the pointer. */
function useActionGroups(selection: Selection | null): ActionGroup[] {
  const [details, setDetails] = useState<{ of: Selection | null; response: NodeDetails | null }>();
  const node = selection?.kind === 'node' ? selection.id : null;
  const summary = useLab((state) => (node === null ? undefined : state.summaries[node]));
  useEffect(() => {
    if (node === null) return;
    let isCancelled = false;
    void controller.tryRequest('inspect', { node }).then((response) => {
      if (!isCancelled) setDetails({ of: selection, response });
    });
    return () => {
      isCancelled = true;
    };
  }, [node, selection]);
  if (selection === null) return [];
  if (selection.kind === 'link') return linkActions(selection.from, selection.to);
  if (selection.kind === 'node')
    return summary && details?.of === selection ? enabledFirst(nodeActions(summary, details.response)) : [];
  const link = useLab.getState().opened?.links[selection.link];
  return link ? messageActions(link.from, link.to, selection.number) : [];
}
