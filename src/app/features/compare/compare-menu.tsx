/** The menu of the commands that compare runs, and its two buttons. */
import { ChevronDown, Columns2 } from 'lucide-react';
import { MenuButton } from '../../state/loading/menus';
import { useOpenViews } from '../../state/open-views';
import { Trigger } from '../panels/trigger';
import { useLab } from '../../state/run/store';
import { isUnderCompare } from '../../state/view-choice';
import viewStyles from '../../views/view-area.module.css';
import { compareCommands } from './compare-commands';

function menuGroups() {
  const items = compareCommands(useLab.getState())
    .filter(({ refusal }) => typeof refusal !== 'string')
    .map(({ help, ...command }) => ({ ...command, note: help }));
  return [{ title: '', items }];
}

/** The entry in *More*. */
export function CompareTrigger() {
  return (
    <MenuButton
      button={
        <Trigger title="Compare" icon={<Columns2 size={18} />}>
          the same run with another setting
        </Trigger>
      }
      align="end"
      groups={menuGroups}
    />
  );
}

/** The entry below the diagram: during a comparison, and in a lab that compares systems. */
export function CompareButton() {
  const labId = useLab((state) => state.labId);
  const isOpen = useOpenViews((views) => views.labId === labId && views.open.some(isUnderCompare));
  const hasOtherRun = useLab(({ baseline, lab }) => baseline !== null || lab?.sideBySide !== undefined);
  if (!isOpen && !hasOtherRun) return null;
  return (
    <MenuButton
      button={
        <button type="button" className={viewStyles.view}>
          Compare <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
      align="end"
      groups={menuGroups}
    />
  );
}
