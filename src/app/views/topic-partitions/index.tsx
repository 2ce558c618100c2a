/**
 * A view with a strip for each topic partition, newest records at the right: offsets, high watermark, replicas, and the
 * positions of consumers.
 */
import { useMemo, useState } from 'react';
import type { TopicPartitions } from '../../../nodes/partitioned-log/view';
import { NONE, useLab } from '../../state/run/store';
import { useGivers, usePictures } from '../cluster/use-pictures';
import { Empty, KeyList, Loading } from '../frame';
import { DetailsSwitch } from '../rows/details-switch';
import { NodeName } from '../rows/node-name';
import { Strip } from './strip';
import { firstOf, sayGroup, sayZombies, spanOf, stripsOf, toldBy } from './strips';
import styles from './topic-partitions.module.css';
import { Wires } from './wires';

/** The colours of consumers. Yellow and brown are left out: amber marks what was read twice. */
const COLOURS = [1, 4, 3, 5, 7, 8];

export function View() {
  const nodes = useLab((state) => state.opened?.nodes);
  const [isDetailed, setDetailed] = useState(false);
  const wanted = useGivers<TopicPartitions>('topic-partitions');
  const brokers = useGivers<TopicPartitions>('topic-partitions', 'broker');
  const readers = useGivers<TopicPartitions>('topic-partitions', 'consumer');
  const owners = useGivers<TopicPartitions>('topic-partitions', 'owner');
  const consumers = useMemo(() => [...readers, ...owners], [readers, owners]);
  const [controller = ''] = useGivers<TopicPartitions>('topic-partitions', 'controller');
  const colours = useMemo(
    () => new Map(consumers.map((id, place) => [id, `var(--r${COLOURS[place % COLOURS.length]})`])),
    [consumers],
  );
  const glances = usePictures<TopicPartitions>('topic-partitions', null, controller === '' ? NONE : wanted);
  if (nodes && controller === '') return <Nothing>No node of this lab keeps topic partitions.</Nothing>;
  if (glances === null) return <Loading />;
  const strips = stripsOf(glances);
  if (strips.length === 0)
    return <Nothing>{`The partitions are unknown, because ${controller} is absent.`}</Nothing>;
  const span = spanOf(strips);
  const members = firstOf(toldBy(glances, 'coordinator'));
  const down = new Set(glances.flatMap(({ id, up }) => (up ? [] : [id])));
  return (
    <section className={styles.view} aria-label="Topic partitions" data-detailed={isDetailed || undefined}>
      <p className={styles.says}>
        {isDetailed
          ? sayGroup(members, strips)
          : 'Each row is a partition, each box a record. New records come in at the right.'}{' '}
        <em>{members?.joining === true ? '' : sayZombies(strips)}</em>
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
        <Wires strips={strips} colours={colours} />
      </div>
      <div className={styles.foot}>
        <Key isDetailed={isDetailed} />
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

function Nothing({ children }: { children: string }) {
  return (
    <Empty label="Topic partitions">
      <p>{children}</p>
    </Empty>
  );
}

const FATES = [
  ['committed', 'read and committed'],
  ['early', 'committed, not read yet'],
  ['done', 'read, not committed yet'],
  ['waiting', 'waits to be read'],
] as const;
const DETAILS = [
  ['fetched', 'fetched'],
  ['tentative', 'not on all in-sync replicas yet'],
] as const;

function Key({ isDetailed }: { isDetailed: boolean }) {
  return (
    <KeyList>
      {[...FATES, ...(isDetailed ? DETAILS : [])].map(([fate, text]) => (
        <li key={fate}>
          <span className={styles.swatch} data-fate={fate} aria-hidden="true">
            <i />
          </span>
          {text}
        </li>
      ))}
      <li>
        <span aria-hidden="true">▲</span> the commit: a new reader begins here
      </li>
      {isDetailed && (
        <li>
          <span className={styles.copyKey} aria-hidden="true">
            b2
          </span>
          has the log up to here
        </li>
      )}
    </KeyList>
  );
}
