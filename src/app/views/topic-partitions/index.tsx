/**
 * A view with a strip for each topic partition, newest records at the right: offsets, high watermark, replicas, and the
 * positions of consumers.
 */
import { useMemo, useState } from 'react';
import type { TopicPartitions } from '../../../nodes/partitioned-log/view';
import { NONE, useLab } from '../../state/run/store';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Empty, KeyList, Loading } from '../frame';
import { DetailsSwitch } from '../rows/details-switch';
import { NodeName } from '../rows/node-name';
import { Strip } from './strip';
import { firstValueOf, describeGroup, describeZombies, spanOf, stripsOf, dataByRole } from './strips';
import styles from './topic-partitions.module.css';
import { OwnerLines } from './owner-lines';

/** The colours of consumers. Yellow and brown are left out: amber marks what was read twice. */
const COLOURS = [1, 4, 3, 5, 7, 8];

export function View() {
  const nodes = useLab((state) => state.opened?.nodes);
  const [isDetailed, setDetailed] = useState(false);
  const providers = useViewProviders<TopicPartitions>('topic-partitions');
  const brokers = useViewProviders<TopicPartitions>('topic-partitions', 'broker');
  const readers = useViewProviders<TopicPartitions>('topic-partitions', 'consumer');
  const owners = useViewProviders<TopicPartitions>('topic-partitions', 'owner');
  const consumers = useMemo(() => [...readers, ...owners], [readers, owners]);
  const [controller = ''] = useViewProviders<TopicPartitions>('topic-partitions', 'controller');
  const colours = useMemo(
    () => new Map(consumers.map((id, index) => [id, `var(--r${COLOURS[index % COLOURS.length]})`])),
    [consumers],
  );
  const snapshots = useViewData<TopicPartitions>(
    'topic-partitions',
    null,
    controller === '' ? NONE : providers,
  );
  if (nodes && controller === '')
    return <NoPartitions>No node of this lab keeps topic partitions.</NoPartitions>;
  if (snapshots === null) return <Loading />;
  const strips = stripsOf(snapshots);
  if (strips.length === 0)
    return <NoPartitions>{`The partitions are unknown, because ${controller} is absent.`}</NoPartitions>;
  const span = spanOf(strips);
  const group = firstValueOf(dataByRole(snapshots, 'coordinator'));
  const down = new Set(snapshots.flatMap(({ id, up }) => (up ? [] : [id])));
  return (
    <section className={styles.view} aria-label="Topic partitions" data-detailed={isDetailed || undefined}>
      <p className={styles.summary}>
        {isDetailed
          ? describeGroup(group, strips)
          : 'Each row is a partition, each box a record. New records come in at the right.'}{' '}
        <em>{group?.joining === true ? '' : describeZombies(strips)}</em>
      </p>
      <div
        className={styles.body}
        tabIndex={0}
        role="group"
        aria-label={`The last ${span} offsets of each partition`}
      >
        <ol className={styles.strips}>
          {strips.map((strip) => (
            <Strip
              key={strip.partition}
              strip={strip}
              span={span}
              colours={colours}
              down={down}
              isDetailed={isDetailed}
            />
          ))}
        </ol>
        <OwnerLines strips={strips} colours={colours} />
      </div>
      <div className={styles.foot}>
        <PartitionLegend isDetailed={isDetailed} />
        {brokers
          .filter((id) => down.has(id))
          .map((id) => (
            <NodeName key={id} id={id} />
          ))}
        <DetailsSwitch isOn={isDetailed} onChange={setDetailed} />
      </div>
    </section>
  );
}

function NoPartitions({ children }: { children: string }) {
  return (
    <Empty label="Topic partitions">
      <p>{children}</p>
    </Empty>
  );
}

const LEGEND_ITEMS = [
  ['committed', 'read and committed'],
  ['early', 'committed, not read yet'],
  ['done', 'read, not committed yet'],
  ['waiting', 'not read yet'],
] as const;
const DETAILED_LEGEND_ITEMS = [
  ['fetched', 'fetched'],
  ['tentative', 'not on all in-sync replicas yet'],
] as const;

function PartitionLegend({ isDetailed }: { isDetailed: boolean }) {
  return (
    <KeyList>
      {[...LEGEND_ITEMS, ...(isDetailed ? DETAILED_LEGEND_ITEMS : [])].map(([recordState, text]) => (
        <li key={recordState}>
          <span className={styles.swatch} data-fate={recordState} aria-hidden="true">
            <i />
          </span>
          {text}
        </li>
      ))}
      <li>
        <span aria-hidden="true">▲</span> committed offset: a new consumer starts here
      </li>
      {isDetailed && (
        <li>
          <span className={styles.replicaLegend} aria-hidden="true">
            b2
          </span>
          has the log up to here
        </li>
      )}
    </KeyList>
  );
}
