/** *Before and after*, above the diagram: what the user has changed, the verdict, and the main figures of both runs. */
import { Check, Ellipsis, TriangleAlert } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { announceOnMount } from '../../../ui/announce';
import { Button, IconButton } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import type { MenuItem } from '../../../ui/menu';
import { shortcutOf } from '../../state/actions/keys';
import { MenuButton } from '../../state/loading/menus';
import {
  goToDivergence,
  pinBaseline,
  shareInputs,
  swapWithBaseline,
  unpinBaseline,
} from '../../state/run/baseline';
import { divergenceUs } from '../../state/run/divergence';
import { usePinnedRun } from '../../state/run/pinned-run';
import { useLab } from '../../state/run/store';
import { showPanel } from '../../state/sheet';
import { AllMetrics } from './all-metrics';
import styles from './before-and-after.module.css';
import {
  formatValue,
  leadingDifferences,
  overallVerdict,
  titleWithUnit,
  VERDICT_WORDS,
  type Difference,
} from './differences';
import { describeChanges } from './knob-differences';
import { SEEDS, useManySeeds } from './many-seeds';
import { followLessonSteps } from './toggle';
import { useDifferences } from './use-differences';

export function BeforeAndAfter(): ReactNode {
  const changes = useLab(useShallow(describeChanges));
  useEffect(followLessonSteps, []);
  return (
    <section className={styles.frame} aria-label="Before and after">
      <div className={styles.strip}>
        {changes.length > 0 ? <Result changes={changes.join(' · ')} /> : <Invitation />}
        <span className={styles.close}>
          <DismissButton label="Close Before and after" onClick={unpinBaseline} />
        </span>
      </div>
    </section>
  );
}

function Invitation(): ReactNode {
  return (
    <>
      <div className={styles.words}>
        <h2>Change a setting</h2>
        <p>The run repeats with the same faults, and its figures before and after appear here.</p>
      </div>
      <Button
        className={styles.open}
        onClick={() => {
          showPanel('controls');
        }}
      >
        Open Settings
      </Button>
    </>
  );
}

/** The title of an invariant that only the run after the change violates. */
function useNewViolation(): string | undefined {
  const before = usePinnedRun(({ violated }) => violated);
  return useLab(({ invariants, opened }) => {
    const found = invariants.find(({ id, brokenAtUs }) => brokenAtUs >= 0 && !before.includes(id));
    return opened?.invariants.find(({ id }) => id === found?.id)?.title;
  });
}

function Result({ changes }: { changes: string }): ReactNode {
  const { differences, basis, hasSeeds } = useDifferences();
  const hasFailed = useManySeeds(({ started, isBusy, result }) => started !== null && !isBusy && !result);
  const violation = useNewViolation();
  const [showsAll, setShowsAll] = useState(false);
  const leading = leadingDifferences(differences);
  const legend = hasSeeds ? `${basis}. A band holds 90 % of the seeds` : basis;
  const pending = hasFailed ? 'No verdict' : `Running ${SEEDS} seeds…`;
  return (
    <>
      <div className={styles.words}>
        <h2 aria-live="polite" ref={announceOnMount}>
          {violation === undefined
            ? hasSeeds
              ? overallVerdict(leading)
              : pending
            : 'An invariant is now violated'}
        </h2>
        <p className={styles.changes} title={changes}>
          {changes}
        </p>
        {violation === undefined ? (
          <small title={legend}>{legend}</small>
        ) : (
          <small className={styles.violation} title={violation}>
            <TriangleAlert size={12} aria-hidden="true" /> {violation}
          </small>
        )}
      </div>
      <ul className={styles.figures}>
        {leading.map((one) => (
          <Figure key={one.title + one.unit} difference={one} />
        ))}
      </ul>
      <MenuButton
        button={
          <IconButton
            className={styles.options}
            label="Options of Before and after"
            look="ghost"
            size="small"
            icon={<Ellipsis size={16} />}
          />
        }
        align="end"
        groups={() => [{ title: '', items: optionItems(setShowsAll.bind(null, true)) }]}
      />
      {showsAll && (
        <AllMetrics {...{ differences, changes, basis }} onClose={setShowsAll.bind(null, false)} />
      )}
    </>
  );
}

function Figure({ difference }: { difference: Difference }): ReactNode {
  const { before, after, unit, verdict } = difference;
  return (
    <li data-verdict={verdict ?? undefined}>
      <small title={titleWithUnit(difference)}>{titleWithUnit(difference)}</small>
      <span>
        {formatValue(before, unit)} → <b>{formatValue(after, unit)}</b>
      </span>
      <small className={styles.verdict}>
        {verdict === 'better' && <Check size={12} strokeWidth={3} aria-hidden="true" />}
        {verdict ? VERDICT_WORDS[verdict] : '…'}
      </small>
    </li>
  );
}

function optionItems(showAll: () => void): MenuItem[] {
  const state = useLab.getState();
  const [us, isShared] = [divergenceUs(state), state.baseline?.shared === true];
  const toDifference = {
    id: 'parting',
    title: 'Go to the first difference',
    shortcut: shortcutOf('parting'),
    run: () => void goToDivergence(us),
  };
  return [
    { id: 'all', title: 'All metrics…', run: showAll },
    ...(us === undefined ? [] : [toDifference]),
    { id: 'pin', title: 'Keep the change, and try another', run: () => void pinBaseline(isShared) },
    { id: 'swap', title: 'Swap the two runs', run: () => void swapWithBaseline() },
    {
      id: 'shared',
      title: 'Same faults in both runs',
      chosen: { of: 'any', is: isShared },
      run: () => void shareInputs(!isShared),
    },
  ];
}
