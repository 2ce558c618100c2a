/** The buttons − and + of a group, which remove and add members while the run goes on. */
import { Minus, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../ui/button';
import { addAction, removeAction, sizeLabel } from '../../state/actions/scaling';
import { useLab } from '../../state/run/store';
import styles from './footer.module.css';

export function ScaleButtons({ group }: { group: string }): ReactNode {
  const label = useLab((state) => sizeLabel(state, group));
  return (
    <div className={styles.stepper} role="group" aria-label={`Size of ${group}`}>
      <ScaleButton group={group} actionOf={removeAction} Icon={Minus} />
      <span>{label}</span>
      <ScaleButton group={group} actionOf={addAction} Icon={Plus} />
    </div>
  );
}

interface ScaleButtonProps {
  group: string;
  actionOf: typeof addAction;
  Icon: typeof Plus;
}

function ScaleButton({ group, actionOf, Icon }: ScaleButtonProps): ReactNode {
  const title = useLab((state) => actionOf(state, group).title);
  const refusal = useLab((state) => actionOf(state, group).refusal);
  return (
    <IconButton
      look="ghost"
      label={title}
      refusal={refusal}
      icon={<Icon size={14} aria-hidden="true" />}
      onClick={() => {
        actionOf(useLab.getState(), group).run();
      }}
    />
  );
}
