/**
 * A view of the hash ring of a router: the points and ranges of nodes, the keys with their owners, and the keys that
 * the last change moved.
 */
import { useMemo, useState } from 'react';
import type { HashRing, RingPicture } from '../../../nodes/placement/view';
import { NONE, useLab } from '../../state/run/store';
import { useGivers, usePictures } from '../cluster/use-pictures';
import { Empty, KeyList, Loading } from '../frame';
import { useShownViews } from '../use-shown-views';
import { Overview } from './overview';
import styles from './hash-ring.module.css';
import { Lookup } from './lookup';
import { lookupSteps } from './lookup-steps';
import { lookOf, sayModulo, sayMove, saySpread } from './picture';
import { Ring, type Looks } from './ring';
import { Shares } from './shares';

export function View() {
  const opened = useLab((state) => state.opened);
  const [router = ''] = useGivers<HashRing>('hash-ring');
  const glances = usePictures<HashRing>('hash-ring', null, router === '' ? NONE : [router]);
  const looks = useLooks();
  const { opening } = useShownViews();
  if (opened && router === '') return <Nothing>No node of this lab places keys by their hash.</Nothing>;
  if (!glances) return <Loading />;
  const picture = glances[0]?.picture;
  if (!picture) return <Nothing>{`${router} is down, so the owners of the keys are unknown.`}</Nothing>;
  if (opening) return <Overview picture={picture} looks={looks} router={router} />;
  return <Placed picture={picture} looks={looks} />;
}

function Nothing({ children }: { children: string }) {
  return (
    <Empty label="Hash ring">
      <p>{children}</p>
    </Empty>
  );
}

/** The colours and shapes of nodes. They depend on the index of the node in its group, as in the charts. */
function useLooks(): Looks {
  const nodes = useLab((state) => state.opened?.nodes);
  return useMemo(() => {
    const groups = new Map<string, number>();
    return new Map(
      (nodes ?? []).map(({ id, group }) => {
        const place = groups.get(group) ?? 0;
        groups.set(group, place + 1);
        return [id, lookOf(place)];
      }),
    );
  }, [nodes]);
}

function Placed({ picture, looks }: { picture: RingPicture; looks: Looks }) {
  const [asked, setAsked] = useState({ key: -1, at: 0 });
  const chosen = asked.key < picture.positions.length ? asked.key : -1;
  const steps = chosen < 0 ? [] : lookupSteps(picture, chosen);
  const at = Math.min(asked.at, Math.max(0, steps.length - 1));
  const choose = useMemo(
    () => (key: number) => {
      setAsked({ key, at: 0 });
    },
    [],
  );
  return (
    <section className={styles.view} aria-label="Hash ring">
      <p className={styles.says}>
        <strong>{sayMove(picture)}</strong> {sayModulo(picture)}
      </p>
      <div className={styles.parts}>
        <div className={styles.stage}>
          <Ring picture={picture} looks={looks} chosen={chosen} step={steps[at] ?? null} onChoose={choose} />
          <Key />
        </div>
        <div className={styles.side} tabIndex={0} role="region" aria-label="Shares and lookup">
          <Shares picture={picture} looks={looks} />
          <p className={styles.spread}>{saySpread(picture)}</p>
          <Lookup
            keys={picture.positions.length}
            chosen={chosen}
            steps={steps}
            at={at}
            onChoose={choose}
            onStep={(next) => {
              setAsked({ key: chosen, at: next });
            }}
          />
        </div>
      </div>
    </section>
  );
}

/** The legend for the dots. */
function Key() {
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
