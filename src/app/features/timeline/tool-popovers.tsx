/** The popovers of the timeline tools. They open above the speed menu's button. */
import { useEffect, type ComponentType, type ReactElement } from 'react';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { closeTools, openTool, useTimeTools, type TimeTool } from './tools';
import styles from './transport.module.css';

const ClipList = lazyComponent('The list of faults', async () => (await import('./clip-list')).ClipList);
const BranchList = lazyComponent(
  'The list of branches',
  async () => (await import('./branch-list')).BranchList,
);
const BookmarkList = lazyComponent(
  'The list of bookmarks',
  async () => (await import('./bookmark-list')).BookmarkList,
);
const UntilForm = lazyComponent(
  'The “Run until” form',
  async () => (await import('./until-questions')).UntilForm,
);

const TOOLS: readonly (readonly [tool: TimeTool, title: string, Content: ComponentType])[] = [
  ['clips', 'Faults and changes', ClipList],
  ['branches', 'Branches', BranchList],
  ['bookmarks', 'Bookmarks', BookmarkList],
  ['until', 'Run until', UntilForm],
];

/** @param onClosed moves the focus on, which a closing popover returns to its invisible anchor */
export function ToolPopovers({ onClosed }: { onClosed: () => void }): ReactElement[] {
  const open = useTimeTools((tools) => tools.open);
  useEffect(() => closeTools, []);
  return TOOLS.map(([tool, title, Content]) => (
    <PopoverButton
      key={tool}
      title={title}
      open={open === tool}
      onOpen={(opens) => {
        if (opens) openTool(tool);
        else closeTools();
      }}
      button={<span className={styles.anchor} tabIndex={-1} aria-hidden="true" onFocus={onClosed} />}
    >
      <Content />
    </PopoverButton>
  ));
}
