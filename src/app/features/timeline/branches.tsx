/** The toolbar button that opens the list of the run's branches (alternative input histories). */
import { GitBranch } from 'lucide-react';
import { IconButton } from '../../../ui/button';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { useLab } from '../../state/run/store';
import { useTimeTools } from './tools';

const BranchList = lazyComponent(
  'The list of branches',
  async () => (await import('./branch-list')).BranchList,
);

export function Branches() {
  const open = useTimeTools((tools) => tools.open === 'branches');
  const count = useLab((state) => state.log?.branches.length) ?? 0;
  return (
    <PopoverButton
      title="Branches"
      open={open}
      onOpen={(to) => {
        useTimeTools.setState({ open: to ? 'branches' : null });
      }}
      button={
        <IconButton
          label={`Branches: ${count}`}
          look={count > 1 ? 'chosen' : 'plain'}
          icon={<GitBranch size={16} />}
        />
      }
    >
      <BranchList />
    </PopoverButton>
  );
}
