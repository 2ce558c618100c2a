import { Columns2 } from 'lucide-react';
import { MenuButton } from '../../state/loading/menus';
import { Door } from '../panels/door';
import { useLab } from '../../state/run/store';
import { compareCommands } from './compare-commands';

/** The menu of everything that compares runs. */
export function CompareDoor() {
  return (
    <MenuButton
      button={
        <Door title="Compare" icon={<Columns2 size={18} />}>
          the same run with another setting
        </Door>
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
