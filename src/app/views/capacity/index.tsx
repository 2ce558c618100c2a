/** A view for back-of-the-envelope capacity planning, from users to cost, beside what the run measures. */
import { useState } from 'react';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Capacity } from '../../../scenario/lab/capacity';
import { Button } from '../../../ui/button';
import { useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { Empty } from '../frame';
import styles from './capacity.module.css';
import {
  measurementQuery,
  computeEstimate,
  formulaOf,
  MEASURED_SEC,
  measuredMean,
  formatEstimate,
  type Values,
} from './estimate';
import { Row } from './row';

export function View() {
  const capacity = useLab((state) => state.lab?.capacity);
  if (!capacity) return <Empty label="Capacity">This system has no capacity plan.</Empty>;
  return <Worksheet capacity={capacity} />;
}

function Worksheet({ capacity }: { capacity: Capacity }) {
  const [overrides, setOverrides] = useState<Values>({});
  // A reset remounts the rows, so that they also drop input that is not a valid number.
  const [resetCount, setResetCount] = useState(0);
  const sec = useLab((state) => Math.floor(state.position.us / US_PER_S));
  const query = measurementQuery(capacity, sec);
  const charts = useWorkerQuery('charts', query, 1000);
  const values = computeEstimate(capacity, overrides);
  const scale = values[capacity.scale] ?? NaN;
  return (
    <section className={styles.view} aria-label="Capacity">
      <header>
        <p>
          <b>The run is {formatEstimate(scale)} times smaller than the estimate.</b> Change any number: the
          estimate follows, and the run stays as it is.
        </p>
        <Button
          size="small"
          onClick={() => {
            setOverrides({});
            setResetCount(resetCount + 1);
          }}
        >
          Reset numbers
        </Button>
      </header>
      <div key={resetCount} className={styles.steps}>
        {capacity.steps.map(({ title, rows }) => (
          <div key={title}>
            <div className={styles.head}>
              <h2>{title}</h2>
              <span>estimate</span>
              {rows.some(({ measured }) => measured) && <span>run × {formatEstimate(scale)}</span>}
            </div>
            <ul>
              {rows.map((row) => (
                <Row
                  key={row.id}
                  title={row.title}
                  formula={formulaOf(capacity, row)}
                  value={values[row.id] ?? NaN}
                  isTyped={row.id in overrides}
                  measured={query && measuredMean(row, charts)}
                  scale={scale}
                  onType={(value) => {
                    setOverrides({ ...overrides, [row.id]: value });
                  }}
                />
              ))}
            </ul>
          </div>
        ))}
      </div>
      <p>
        The run is measured from {MEASURED_SEC} s on, over its last seconds. Amber: it differs from the
        estimate by more than a tenth. {capacity.note}
      </p>
    </section>
  );
}
