/** The name of the selected node in its action bar. For a member of a group, it opens a menu of all members. */
import { ChevronDown } from 'lucide-react';
import type { MenuGroup } from '../../../ui/menu';
import { MenuButton } from '../../state/loading/menus';
import { isNodePresent } from '../../state/run/nodes';
import { useLab, type LabState } from '../../state/run/store';
import styles from './action-bar.module.css';
import { selectMember } from './anchor';
import { faultOf } from './group-summary';

/** The present members of a node's group. */
function membersWith(state: LabState, id: string) {
  const nodes = state.opened?.nodes ?? [];
  const group = nodes.find((node) => node.id === id)?.group;
  return nodes.filter((node) => node.group === group && isNodePresent(state, node.id));
}

function memberMenu(selected: string): MenuGroup[] {
  const state = useLab.getState();
  const members = membersWith(state, selected);
  const items = members.map(({ id }) => {
    const summary = state.summaries[id];
    const fault = summary ? faultOf(summary) : '';
    return {
      id,
      title: fault === '' ? id : `${id} · ${fault}`,
      chosen: { of: 'one', is: id === selected } as const,
      run: () => {
        selectMember(id);
      },
    };
  });
  return [{ title: members.at(0)?.group ?? '', items }];
}

export function MemberMenu({ id }: { id: string }) {
  const isInGroup = useLab((state) => membersWith(state, id).length > 1);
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
