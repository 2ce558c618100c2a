/** The context menu that all clips (inputs on the timeline) share. Right-click, Shift+F10 or a long press opens it. */
import { MenuAt } from '../../state/loading/menus';
import { clipActions } from './clip-actions';
import { useClipMenu } from './clip-menu-store';
import { useClipGroups } from './use-timeline-clips';

export function ClipMenu() {
  const { open, id, x, y } = useClipMenu();
  const clip = useClipGroups()
    .flatMap(({ clips }) => clips)
    .find(({ input }) => input.id === id);
  return (
    <MenuAt
      x={x}
      y={y}
      side="top"
      open={open && clip !== undefined}
      onOpen={(opens) => {
        if (!opens) useClipMenu.setState({ open: false });
      }}
      groups={() =>
        clip
          ? [
              {
                title: clip.words,
                items: clipActions(clip).map(({ refusal, ...action }) => ({
                  ...action,
                  id: action.title,
                  note: refusal,
                  disabled: refusal !== undefined,
                })),
              },
            ]
          : []
      }
      onClosed={() => {
        // The focus returns to the clip, if it still exists.
        document.querySelector<HTMLElement>(`[data-clip="${CSS.escape(id)}"]`)?.focus();
      }}
    />
  );
}
