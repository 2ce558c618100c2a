/** Says why the functions of a protection do not run while it is off. */
import type { LabKnob } from '../../../scenario/lab/types';
import { displayModeOf } from '../../state/address';
import { knobSpec, setKnob } from '../../state/run/knob-spec';
import { useLab } from '../../state/run/store';
import styles from './live-code.module.css';

export function TurnedOff({ knob }: { knob: LabKnob }) {
  const spec = knobSpec(useLab.getState(), knob);
  if (!spec) return null;
  // A locked embed takes no input.
  const isLocked = displayModeOf(location.hash).includes('locked');
  return (
    <>
      The setting <b>{spec.title}</b> is off, so its code does not run.{' '}
      {!isLocked && (
        <button type="button" className={styles.link} onClick={() => void setKnob(knob.target, spec, true)}>
          Turn it on
        </button>
      )}
    </>
  );
}
