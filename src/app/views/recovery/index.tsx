/** A view of a regional failover: the duration of its four phases as one bar, and the writes that were lost. */
import type { Recovery, RecoveryPicture, RegionLoss, WriteOrder } from '../../../nodes/replication/view';
import { useInvariantView } from '../cluster/use-invariant-view';
import { Aside, Empty } from '../frame';
import { viewTitle } from '../titles';
import styles from './recovery.module.css';

const PHASES = [
  { title: 'Detection', help: 'health checks fail' },
  { title: 'Promotion', help: 'the witness picks a primary' },
  { title: 'Users move', help: 'stale addresses expire' },
  { title: 'Servers start', help: 'until all of them run' },
];

/** The bar's full width represents at least this time, so that it visibly grows during a recovery. */
const MIN_BAR_SEC = 25;

const formatSeconds = (sec: number): string => `${sec.toFixed(1)} s`;

function titleOf(loss: RegionLoss | null): string {
  if (loss === null) return 'Recovery: no region is lost';
  if (loss.isBack) return `Last recovery: ${loss.region} is back`;
  if (loss.isOver) return `Recovered without ${loss.region}`;
  if (loss.stuck !== null) return `Recovery is stuck: ${loss.stuck}`;
  return `Recovery: ${loss.region} ${loss.hasCrashed ? 'is lost' : 'fails its health checks'}`;
}

function phaseState(loss: RegionLoss | null, step: number): 'ahead' | 'now' | 'done' {
  if (loss === null || step >= loss.stepsSec.length) return 'ahead';
  return !loss.isOver && step === loss.stepsSec.length - 1 ? 'now' : 'done';
}

function promotionHelp({ loss, droppedWrites }: RecoveryPicture): string | null {
  return loss?.stuck ?? (droppedWrites === null ? null : 'the other region is ready');
}

export function View() {
  const picture = useInvariantView<Recovery>('recovery');
  if (!picture) return <Empty label={viewTitle('recovery')}>This lab has no regions.</Empty>;
  const { loss, regions, droppedWrites } = picture;
  const steps = loss?.stepsSec ?? [];
  const totalSec = steps.reduce((sum, sec) => sum + sec, 0);
  return (
    <Aside label={viewTitle('recovery')} title={titleOf(loss)}>
      <div className={styles.recovery}>
        <RecoveryStats picture={picture} totalSec={totalSec} />
        <div className={styles.bar} aria-hidden="true">
          {steps.map((sec, step) => (
            <span
              key={step}
              data-state={phaseState(loss, step)}
              style={{ width: `${(100 * sec) / Math.max(MIN_BAR_SEC, totalSec)}%` }}
            >
              {sec > Math.max(MIN_BAR_SEC, totalSec) / 25 && step + 1}
            </span>
          ))}
        </div>
        <ol className={styles.steps}>
          {PHASES.map(({ title, help }, step) => (
            <li key={title} data-state={phaseState(loss, step)}>
              <i>{step + 1}</i>
              <span>
                {title}
                <small>{step === 1 ? (promotionHelp(picture) ?? help) : help}</small>
              </span>
              {step < steps.length && (
                <b>{step === 1 && loss?.stuck ? 'stuck' : formatSeconds(steps[step] ?? 0)}</b>
              )}
            </li>
          ))}
        </ol>
        <p>
          Users now: {regions.map(({ id, users }) => `${users} at ${id}`).join(', ')}.
          {droppedWrites === null &&
            (loss?.lostWrites ?? 0) > 0 &&
            ' The lost writes were not yet replicated.'}
          {loss?.hasCrashed === false && ' The time counts from the first failed health check.'}
        </p>
      </div>
    </Aside>
  );
}

function RecoveryStats({
  picture: { loss, droppedWrites },
  totalSec,
}: {
  picture: RecoveryPicture;
  totalSec: number;
}) {
  const inversions = useInvariantView<WriteOrder>('write-order')?.inversions ?? 0;
  const counts: [title: string, count: number | null][] =
    droppedWrites === null
      ? [['Lost writes', loss?.lostWrites ?? null]]
      : [
          ['Dropped writes', droppedWrites],
          ['Writes out of order', inversions],
        ];
  // Without a primary, nothing discards these writes: they are replicated when the region is back.
  if (droppedWrites !== null && loss?.isBack === false)
    counts.push([`Writes only in ${loss.region}`, loss.lostWrites]);
  return (
    <dl className={styles.stats}>
      <div>
        <dt>Recovery time{loss?.isOver === false && ' so far'}</dt>
        <dd data-tone={loss?.isOver === false ? 'warn' : undefined}>
          {loss ? formatSeconds(totalSec) : '–'}
        </dd>
      </div>
      {counts.map(([title, count]) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd data-tone={count ? 'bad' : undefined}>{count ?? '–'}</dd>
        </div>
      ))}
    </dl>
  );
}
