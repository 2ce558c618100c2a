/** The name of the selected node in its action bar. For a member of a group, it opens a menu of all members. */
import { ChevronDown } from 'lucide-react';
import type { MenuGroup } from '../../../ui/menu';
import { faultOf } from '../../../drawing/diagram/fault-labels';
import { MenuButton } from '../../state/loading/menus';
import { groupOfNode, presentMembers } from '../../state/run/nodes';
import { useLab } from '../../state/run/store';
import styles from './action-bar.module.css';
import { selectMember } from './anchor';

function memberMenu(selected: string): MenuGroup[] {
  const state = useLab.getState();
  const group = groupOfNode(state, selected);
  const items = presentMembers(state, group).map((id) => {
    const fault = faultOf(state.summaries[id]);
    return {
      id,
      title: fault === '' ? id : `${id} · ${fault}`,
      chosen: { of: 'one', is: id === selected } as const,
      run: () => {
        selectMember(id);
      },
    };
  });
  return [{ title: group, items }];
}

export function MemberMenu({ id }: { id: string }) {
  const isInGroup = useLab((state) => presentMembers(state, groupOfNode(state, id)).length > 1);
  if (!isInGroup) return <b>{id}</b>;
  return (
    <MenuButton
      groups={() => memberMenu(id)}
      button={
        <button type="button" className={styles.members} title="Choose another member" data-members>
          {id} <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
    />
  );
}
