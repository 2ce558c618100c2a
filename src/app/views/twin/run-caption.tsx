/** The caption of each diagram when the current run is shown beside the pinned baseline run. */
import { useShallow } from 'zustand/react/shallow';
import type { Side } from '../../diagram/canvas/side';
import { usePinnedRun } from '../../state/run/pinned-run';
import { formatSince } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import styles from './run-caption.module.css';
import { knobDifferences } from '../comparison/knob-differences';

/** Names the run, the settings in which the two runs differ, and the first violated invariant. */
export function RunCaption({ side }: { side: Side }) {
  const own = side === 'own';
  const pinned = useLab((state) => state.baseline !== null);
  const knobs = useLab(
    useShallow((state) =>
      knobDifferences(state).map(({ title, here, there }) => `${title}: ${own ? here : there}`),
    ),
  );
  if (!pinned) return null;
  return (
    <>
      <strong>{own ? 'This run' : 'Baseline'}</strong>
      <span className={styles.knobs}>
        {knobs.length === 0 ? 'the same settings in both' : knobs.join(' · ')}
      </span>
      <FirstViolation own={own} />
    </>
  );
}

function FirstViolation({ own }: { own: boolean }) {
  const currentInvariants = useLab((state) => state.invariants);
  const baselineInvariants = usePinnedRun((state) => state.invariants);
  const titles = useLab((state) => state.opened?.invariants);
  const violated = (own ? currentInvariants : baselineInvariants).filter(({ brokenAtUs }) => brokenAtUs >= 0);
  const first = violated.toSorted((a, b) => a.brokenAtUs - b.brokenAtUs)[0];
  if (!first) return null;
  const title = titles?.find(({ id }) => id === first.id)?.title ?? first.id;
  return (
    <span className={styles.violation}>
      {title}: violated at {formatSince(first.brokenAtUs)}
    </span>
  );
}
