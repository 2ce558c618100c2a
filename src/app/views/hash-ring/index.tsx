/**
 * A view of the hash ring of a router: the points and ranges of nodes, the keys with their owners, and the keys that
 * the last change moved.
 */
import { useMemo, useState } from 'react';
import type { HashRing, RingPicture } from '../../../nodes/placement/view';
import { NONE, useLab } from '../../state/run/store';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Empty, KeyList, Loading } from '../frame';
import { useShownViews } from '../use-shown-views';
import { Overview } from './overview';
import styles from './hash-ring.module.css';
import { Lookup } from './lookup';
import { lookupSteps } from './lookup-steps';
import {
  nodeStyleAt,
  describeModuloMovement,
  describeKeyMovement,
  describeKeySpread,
} from '../../../drawing/views/hash-ring/model';
import { Ring, type NodeStyles } from './ring';
import { Shares } from './shares';

export function View() {
  const opened = useLab((state) => state.opened);
  const [router = ''] = useViewProviders<HashRing>('hash-ring');
  const snapshots = useViewData<HashRing>('hash-ring', null, router === '' ? NONE : [router]);
  const nodeStyles = useNodeStyles();
  const { opening } = useShownViews();
  if (opened && router === '') return <EmptyView>No node of this lab places keys by their hash.</EmptyView>;
  if (!snapshots) return <Loading />;
  const picture = snapshots[0]?.picture;
  if (!picture) return <EmptyView>{`${router} is down, so the owners of the keys are unknown.`}</EmptyView>;
  if (opening) return <Overview picture={picture} nodeStyles={nodeStyles} router={router} />;
  return <RingDetails picture={picture} nodeStyles={nodeStyles} />;
}

function EmptyView({ children }: { children: string }) {
  return (
    <Empty label="Hash ring">
      <p>{children}</p>
    </Empty>
  );
}

/** The colours and shapes of nodes. They depend on the index of the node in its group, as in the charts. */
function useNodeStyles(): NodeStyles {
  const nodes = useLab((state) => state.opened?.nodes);
  return useMemo(() => {
    const groups = new Map<string, number>();
    return new Map(
      (nodes ?? []).map(({ id, group }) => {
        const index = groups.get(group) ?? 0;
        groups.set(group, index + 1);
        return [id, nodeStyleAt(index)];
      }),
    );
  }, [nodes]);
}

function RingDetails({ picture, nodeStyles }: { picture: RingPicture; nodeStyles: NodeStyles }) {
  const [lookup, setLookup] = useState({ key: -1, at: 0 });
  const selectedKey = lookup.key < picture.positions.length ? lookup.key : -1;
  const steps = selectedKey < 0 ? [] : lookupSteps(picture, selectedKey);
  const at = Math.min(lookup.at, Math.max(0, steps.length - 1));
  const choose = useMemo(
    () => (key: number) => {
      setLookup({ key, at: 0 });
    },
    [],
  );
  return (
    <section className={styles.view} aria-label="Hash ring">
      <p className={styles.summary}>
        <strong>{describeKeyMovement(picture)}</strong> {describeModuloMovement(picture)}
      </p>
      <div className={styles.panels}>
        <div className={styles.ringArea}>
          <Ring
            picture={picture}
            nodeStyles={nodeStyles}
            chosen={selectedKey}
            step={steps[at] ?? null}
            onChoose={choose}
          />
          <Legend />
        </div>
        <div className={styles.sidePanel} tabIndex={0} role="region" aria-label="Shares and lookup">
          <Shares picture={picture} nodeStyles={nodeStyles} />
          <p className={styles.spread}>{describeKeySpread(picture)}</p>
          <Lookup
            keys={picture.positions.length}
            chosen={selectedKey}
            steps={steps}
            at={at}
            onChoose={choose}
            onStep={(next) => {
              setLookup({ key: selectedKey, at: next });
            }}
          />
        </div>
      </div>
    </section>
  );
}

/** The legend for the dots. */
function Legend() {
  return (
    <KeyList>
      <li>
        <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
          <circle r="4" fill="var(--ink2)" />
        </svg>
        key, in the colour of its owner
      </li>
      <li>
        <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
          <circle r="4" fill="none" stroke="var(--ink2)" strokeWidth="1.5" />
        </svg>
        not read there yet
      </li>
      <li>
        <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
          <circle r="3.5" fill="var(--ink2)" />
          <circle r="6" fill="none" stroke="var(--ink)" strokeWidth="1.5" />
        </svg>
        moved by the last change
      </li>
    </KeyList>
  );
}
