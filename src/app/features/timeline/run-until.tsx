/** The toolbar button for *Run until*, which runs the simulation at full speed until a condition holds. */
import { Goal } from 'lucide-react';
import { IconButton } from '../../../ui/button';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { useTimeTools } from './tools';

const UntilForm = lazyComponent(
  'The “Run until” form',
  async () => (await import('./until-questions')).UntilForm,
);

export function RunUntil() {
  const open = useTimeTools((tools) => tools.open === 'until');
  return (
    <PopoverButton
      title="Run until"
      open={open}
      onOpen={(to) => {
        useTimeTools.setState({ open: to ? 'until' : null });
      }}
      button={<IconButton label="Run until…" icon={<Goal size={16} />} />}
    >
      <UntilForm />
    </PopoverButton>
  );
}
