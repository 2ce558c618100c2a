/** The menu of the commands that compare runs. */
import { Columns2 } from 'lucide-react';
import { MenuButton } from '../../state/loading/menus';
import { Trigger } from '../panels/trigger';
import { useLab } from '../../state/run/store';
import { compareCommands } from './compare-commands';

export function CompareTrigger() {
  return (
    <MenuButton
      button={
        <Trigger title="Compare" icon={<Columns2 size={18} />}>
          the same run with another setting
        </Trigger>
      }
      align="end"
      groups={() => [
        {
          title: '',
          items: compareCommands(useLab.getState())
            .filter(({ refusal }) => typeof refusal !== 'string')
            .map(({ help, ...command }) => ({ ...command, note: help })),
        },
      ]}
    />
  );
}
