/** The caption of each diagram when the current run is shown beside the pinned baseline run. */
import { useShallow } from 'zustand/react/shallow';
import type { Side } from '../../diagram/canvas/side';
import { usePinnedRun } from '../../state/run/pinned-run';
import { formatSince } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import styles from './run-caption.module.css';
import { knobDifferences } from '../comparison/knob-differences';

/** Names the run, the settings in which the two runs differ, and the first violated invariant. */
export function RunCaption({ side }: { side: Side }) {
  const isCurrentRun = side === 'own';
  const hasBaseline = useLab((state) => state.baseline !== null);
  const knobs = useLab(
    useShallow((state) =>
      knobDifferences(state).map(({ title, here, there }) => `${title}: ${isCurrentRun ? here : there}`),
    ),
  );
  if (!hasBaseline) return null;
  return (
    <>
      <strong>{isCurrentRun ? 'This run' : 'Baseline'}</strong>
      <span className={styles.knobs}>
        {knobs.length === 0 ? 'the same settings in both' : knobs.join(' · ')}
      </span>
      <FirstViolation isCurrentRun={isCurrentRun} />
    </>
  );
}

function FirstViolation({ isCurrentRun }: { isCurrentRun: boolean }) {
  const currentInvariants = useLab((state) => state.invariants);
  const baselineInvariants = usePinnedRun((state) => state.invariants);
  const definitions = useLab((state) => state.opened?.invariants);
  const violated = (isCurrentRun ? currentInvariants : baselineInvariants).filter(
    ({ brokenAtUs }) => brokenAtUs >= 0,
  );
  const first = violated.toSorted((a, b) => a.brokenAtUs - b.brokenAtUs)[0];
  if (!first) return null;
  const title = definitions?.find(({ id }) => id === first.id)?.title ?? first.id;
  return (
    <span className={styles.violation}>
      {title}: violated at {formatSince(first.brokenAtUs)}
    </span>
  );
}
