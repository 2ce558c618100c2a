/**
 * Draws the run's other branches (alternative input histories) as thin lines on the timeline. Each line begins where
 * the branch diverges from the current one, and shows its inputs.
 */
import { useMemo } from 'react';
import type { Branch, InputLog } from '../../../protocol/messages';
import { clipsOf, sharedUntilUs } from '../../../run/shared/log';
import { classes } from '../../../ui/classes';
import { cssPercent, formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import styles from './branches.module.css';
import { MAX_BRANCHES_SHOWN } from '../../charts/slider/timeline-range';

export function BranchLines({ log, rangeUs }: { log: InputLog; rangeUs: number }) {
  const others = log.branches.filter(({ id }) => id !== log.current).slice(-MAX_BRANCHES_SHOWN);
  const compared = useLab((state) => state.overlay?.branch);
  return others.map((branch, row) => (
    <BranchLine
      key={branch.id}
      branch={branch}
      fromUs={sharedUntilUs(log, log.current, branch.id)}
      row={row}
      rangeUs={rangeUs}
      compared={branch.id === compared}
    />
  ));
}

function BranchLine({
  branch,
  fromUs,
  row,
  rangeUs,
  compared,
}: {
  branch: Branch;
  fromUs: number;
  row: number;
  rangeUs: number;
  compared: boolean;
}) {
  const clips = useMemo(
    () => clipsOf(branch.inputs).filter(({ input }) => input.atUs > fromUs),
    [branch.inputs, fromUs],
  );
  const toUs = Math.max(branch.headUs, fromUs);
  return (
    <button
      type="button"
      tabIndex={-1}
      data-branch
      className={classes(styles.line, compared && styles.compared)}
      style={{
        left: cssPercent(fromUs, rangeUs),
        width: cssPercent(toUs - fromUs, rangeUs),
        ['--row' as string]: row,
      }}
      aria-label={`Switch to branch ${branch.title}`}
      title={`${branch.title}, from ${formatMoment(fromUs)} to ${formatMoment(toUs)}: switch to it`}
      onClick={() => void controller.switchBranch(branch.id)}
    >
      {clips.map(({ input, endsAtUs }) => (
        <span
          key={input.id}
          className={styles.tick}
          style={{
            left: cssPercent(input.atUs - fromUs, toUs - fromUs || 1),
            width: cssPercent(Math.max(0, Math.min(endsAtUs ?? toUs, toUs) - input.atUs), toUs - fromUs || 1),
          }}
        />
      ))}
    </button>
  );
}
