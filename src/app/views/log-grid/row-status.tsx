/** The status text at the end of a row in the log grid. */
import type { ElectionPicture } from '../../../nodes/display/view';
import { downLabel } from '../../../drawing/diagram/down-labels';
import { useLab } from '../../state/run/store';
import { useClusterLabels } from '../cluster/use-cluster-labels';
import styles from './log-grid.module.css';
import type { NodeLog } from '../../../drawing/views/log-grid/logs';
import type { GridSizes } from './measure';
import { Vote } from './votes';

/** What a Raft server that is outside the cluster's configuration shows instead of a vote. */
const NON_MEMBER = 'non-member';

interface RowStatusProps {
  log: NodeLog;
  election: ElectionPicture | null;
  sizes: GridSizes;
  /** Whether votes are shown. If not, a running server shows only its role. */
  hasVotes: boolean;
  /** The server has skipped entries of its leader. */
  hasGaps: boolean;
  /** Another server leads a higher term. */
  isBehindLeader: boolean;
}

/** Shows the server's vote, or else its role and how much it has committed. */
export function RowStatus({ log, election, sizes, hasVotes, hasGaps, isBehindLeader }: RowStatusProps) {
  const { id, isUp, epoch, commitIndex, lastIndex, followers } = log;
  const downText = useLab(({ summaries }) => downLabel(summaries[id]));
  const epochLabel = useClusterLabels(id).epoch;
  const voter = election?.voters.find((one) => one.id === id);
  if (voter && isUp && !hasVotes && voter.instead?.says !== NON_MEMBER) {
    const isLeader = followers.length > 0;
    const leaderText = isBehindLeader ? 'stale leader' : `leader in ${epochLabel} ${epoch}`;
    return (
      <p className={styles.statusText} data-stacked={sizes.lines > 1 || undefined}>
        <b data-tone={hasGaps ? 'bad' : isLeader ? 'strong' : 'quiet'}>
          {hasGaps ? 'skips entries' : isLeader ? leaderText : `in ${epochLabel} ${epoch}`}
        </b>
      </p>
    );
  }
  if (election && voter && !voter.instead) return <Vote voter={voter} election={election} sizes={sizes} />;
  const { says, why, isAsked } = voter?.instead ?? {
    says: `${followers.length > 0 ? 'leads ' : ''}${epochLabel} ${epoch}`,
    why: `${commitIndex} of ${lastIndex}`,
    isAsked: followers.length > 0,
  };
  return (
    <p className={styles.statusText} data-stacked={sizes.lines > 1 || undefined}>
      <b data-tone={isUp ? (isAsked ? 'strong' : 'quiet') : 'bad'}>{isUp ? says : downText}</b>
      {(isUp || hasVotes || !voter) && <small title={why}>{why}</small>}
    </p>
  );
}
