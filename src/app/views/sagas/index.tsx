/** A view with a row for each saga and its steps. A click on a step moves the playhead to it. */
import { useMemo, useState, type CSSProperties } from 'react';
import type { Sagas as Shown } from '../../../nodes/saga/view';
import { unusedNodes } from '../../state/lesson/unused';
import { useLab } from '../../state/run/store';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import { NodeName } from '../rows/node-name';
import { useFollowed } from '../rows/use-followed';
import { Grid } from './grid';
import { isStuck, sagasOf, filterRows, type Filter, type Sagas } from './rows';
import styles from './sagas.module.css';

export function View() {
  const opened = useLab((state) => state.opened);
  const nodes = useViewProviders<Shown>('sagas');
  const snapshots = useViewData<Shown>('sagas', null, nodes);
  const sagas = useMemo(
    () => (snapshots === null ? null : sagasOf(snapshots, useLab.getState().position.us)),
    [snapshots],
  );
  if (opened && nodes.length === 0) return <NoSagas>No node of this lab takes part in sagas.</NoSagas>;
  if (snapshots === null) return <Loading />;
  if (sagas === null) return <NoSagas>All nodes that know of sagas are down.</NoSagas>;
  return <SagaTable sagas={sagas} />;
}

function NoSagas({ children }: { children: string }) {
  return (
    <Empty label="Sagas">
      <p>{children}</p>
    </Empty>
  );
}

const FILTERS: readonly { id: Filter; title: string }[] = [
  { id: 'all', title: 'All orders' },
  { id: 'open', title: 'In progress' },
  { id: 'back', title: 'Compensated' },
  { id: 'person', title: 'Manual intervention' },
];

/** The noun that follows a step's verb in the column header, by service. */
const NOUN_BY_SERVICE: Readonly<Record<string, string>> = {
  orders: 'order',
  payments: 'money',
  inventory: 'goods',
  shipping: 'delivery',
};

function SagaTable({ sagas: { plan, rows } }: { sagas: Sagas }) {
  const [filter, setFilter] = useState<Filter>('all');
  const style: CSSProperties & Record<'--steps', number> = { '--steps': plan.length };
  const unused = useLab(unusedNodes);
  const hasOrchestrator = useViewProviders<Shown>('sagas', 'orchestrator').some((id) => !unused.includes(id));
  const columnAfterPivot = plan.findIndex(({ nature }) => nature === 'pivot') + 3;
  return (
    <section className={styles.view} style={style} aria-label="Sagas">
      <div className={styles.head}>
        <span className={styles.cornerLabel}>service</span>
        {plan.map(({ id, at }) => (
          <div key={id} className={styles.step}>
            <strong>
              {id} <span>{NOUN_BY_SERVICE[at]}</span>
            </strong>
            <NodeName id={at} />
          </div>
        ))}
        <select
          aria-label="Which sagas"
          value={filter}
          onChange={({ target }) => {
            setFilter(target.value as Filter);
          }}
        >
          {FILTERS.map(({ id, title }) => (
            <option key={id} value={id}>
              {id === 'all' ? title : `${title}: ${filterRows(rows, id, null).length}`}
            </option>
          ))}
        </select>
      </div>
      {(hasOrchestrator ? [false, true] : [true]).map((isChoreographed) => (
        <Orders
          key={String(isChoreographed)}
          isChoreographed={isChoreographed}
          plan={plan}
          filter={filter}
          rows={rows.filter(({ choreographed }) => choreographed === isChoreographed)}
        />
      ))}
      <p className={styles.foot}>
        <span style={{ gridColumn: `${columnAfterPivot} / -1` }}>pivot: no compensation from here on</span>
      </p>
    </section>
  );
}

/** The clients that send their orders to a node with this role. */
function useClientsOf(role: Shown['picture']['role']): string {
  const receivers = useViewProviders<Shown>('sagas', role);
  return useLab(({ lab }) => {
    const clients = (lab?.scenario.nodes ?? []).filter(({ params }) =>
      receivers.some((id) => id === params?.to),
    );
    return clients.map(({ id }) => id).join(', ') || 'clients';
  });
}

function Orders({
  plan,
  rows,
  filter,
  isChoreographed,
}: Sagas & { filter: Filter; isChoreographed: boolean }) {
  const [frozenIds, setFrozenIds] = useState<ReadonlySet<number> | null>(null);
  const title = `Orders from ${useClientsOf(isChoreographed ? 'participant' : 'orchestrator')}`;
  const followed = useFollowed('order');
  const others = rows.filter(({ id }) => id !== followed.id);
  const listed = filterRows(others, filter, frozenIds);
  const shown = [...rows.filter(({ id }) => id === followed.id), ...listed];
  const heldBackCount = filterRows(others, filter, null).length - listed.length;
  const stuckCount = rows.filter(isStuck).length;
  return (
    <>
      <p className={styles.title}>
        <strong>{title}</strong>
        {isChoreographed
          ? 'choreography: each service triggers the next'
          : 'the orchestrator calls each step'}
        {stuckCount > 0 && <em>{stuckCount} stuck</em>}
        {heldBackCount > 0 && (
          <button
            type="button"
            onClick={() => {
              setFrozenIds(null);
            }}
          >
            Show {heldBackCount} new
          </button>
        )}
      </p>
      {shown.length === 0 ? (
        <p className={styles.emptyNote}>None.</p>
      ) : (
        <Grid
          label={title}
          plan={plan}
          rows={shown}
          followed={followed}
          onHold={(held) => {
            setFrozenIds(held ? (frozenIds ?? new Set(rows.map(({ id }) => id))) : null);
          }}
        />
      )}
    </>
  );
}
