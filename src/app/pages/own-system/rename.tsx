/** The dialog that renames the open user-built system. */
import { useEffect, useRef } from 'react';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { replaceLab, useLab } from '../../state/run/store';
import { useTypedText } from '../../state/storage/typed';
import styles from './own.module.css';
import { changeScenario, useOwnSystem } from '../../state/own-system';

function rename(title: string): void {
  const { system, isEditing } = useOwnSystem.getState();
  changeScenario({ ...system.scenario, title });
  const { lab } = useLab.getState();
  const saved = useOwnSystem.getState().system.scenario;
  if (lab && !isEditing) replaceLab({ ...lab, scenario: { ...lab.scenario, title: saved.title } });
}

export function Rename({ onClose }: { onClose: () => void }) {
  const { id, scenario } = useOwnSystem(({ system }) => system);
  const [title, setTitle] = useTypedText('rename', id, scenario.title);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // The dialog first gives the focus to its own button.
    const frame = requestAnimationFrame(() => {
      field.current?.focus();
      field.current?.select();
    });
    return () => {
      cancelAnimationFrame(frame);
    };
  }, []);
  return (
    <Dialog title="Rename this system" onClose={onClose}>
      <form
        className={styles.rename}
        onSubmit={(event) => {
          event.preventDefault();
          setTitle(scenario.title);
          rename(title.trim());
          onClose();
        }}
      >
        <input
          ref={field}
          aria-label="Title"
          required
          pattern=".*\S.*"
          maxLength={LIMITS.titleLength}
          value={title}
          onChange={({ target }) => {
            setTitle(target.value);
          }}
        />
        <Button look="primary" type="submit">
          Rename
        </Button>
      </form>
    </Dialog>
  );
}
