/** The text alternative to the diagram of a state machine. */
import type { ChartEdge, StateChart } from '../../../protocol/messages';
import { edgeKey } from '../../../drawing/views/statechart/arrows';
import { stateLabel, describeEdge } from '../../../drawing/views/statechart/last-change';
import styles from './statechart.module.css';

/**
 * Describes the chart in words for screen readers: its states, and the possible events in the current state. The events
 * are visible to all users when the chart had to leave some out.
 */
export function ChartInWords({
  chart,
  mode,
  visible,
}: {
  chart: StateChart;
  mode: string | null;
  visible: boolean;
}) {
  const edges = chart.edges.filter(({ from }) => from === mode);
  return (
    <>
      <ul className="visually-hidden" aria-label="States">
        {chart.modes.map(({ id, title, help }) => (
          <li key={id} aria-current={id === mode || undefined}>
            {title}
            {id === mode ? ', the current state' : ''}
            {id === chart.initial ? ', the initial state' : ''}: {help}
          </li>
        ))}
      </ul>
      {mode !== null && edges.length > 0 && (
        <OutgoingEdges chart={chart} mode={mode} edges={edges} visible={visible} />
      )}
    </>
  );
}

function OutgoingEdges({
  chart,
  mode,
  edges,
  visible,
}: {
  chart: StateChart;
  mode: string;
  edges: readonly ChartEdge[];
  visible: boolean;
}) {
  const title = `Possible events while ${stateLabel(chart, mode)}`;
  const list = (
    <ul aria-label={title}>
      {edges.map((edge) => (
        <li key={edgeKey(edge)}>{describeEdge(chart, edge)}</li>
      ))}
    </ul>
  );
  if (!visible) return <div className="visually-hidden">{list}</div>;
  return (
    <details className={styles.details}>
      <summary>Possible events</summary>
      {list}
    </details>
  );
}
