/** The timeline tools in the speed menu. */
import { currentBranch } from '../../../run/shared/log';
import type { MenuItem } from '../../../ui/menu';
import { shortcutOf } from '../../state/actions/keys';
import { controller } from '../../state/run/controller';
import { useHistory } from '../../state/run/history';
import { redo } from '../../state/run/log-changes';
import { takeStep } from '../../state/run/steps';
import { useLab } from '../../state/run/store';
import { openTool, type TimeTool } from './tools';

/** @param id the command with the same effect */
function item(id: string, title: string, action: () => unknown): MenuItem {
  return { id, title, shortcut: shortcutOf(id), run: () => void action() };
}

function opener(tool: TimeTool): () => void {
  return () => {
    openTool(tool);
  };
}

export function toolItems(withSteps: boolean): MenuItem[] {
  const { log } = useLab.getState();
  const undone = useHistory.getState().future.at(-1)?.words;
  const steps = [
    item('previous step', 'Previous step', () => takeStep('step', true)),
    item('next step', 'Next step', () => takeStep('step')),
  ];
  return [
    ...(withSteps ? steps : []),
    item('previous meaningful', 'Previous key event', () => takeStep('meaningful', true)),
    item('next meaningful', 'Next key event', () => takeStep('meaningful')),
    item('live', 'Live: to the latest moment', () => controller.goLive()),
    item('run until', 'Run until…', opener('until')),
    { ...item('redo', `Redo ${undone ?? ''}`, redo), disabled: undone === undefined },
    item('clips', `Faults and changes: ${log ? currentBranch(log).inputs.length : 0}`, opener('clips')),
    item('branches', `Branches: ${log?.branches.length ?? 0}`, opener('branches')),
    item('bookmarks', `Bookmarks: ${log?.bookmarks?.length ?? 0}`, opener('bookmarks')),
  ];
}
