/** The waterfall for a system with a trace collector. It shows only the traces that the collector has kept. */
import { useState } from 'react';
import type { Monitoring, Trace, TraceHead, TraceRow, Traces as Heads } from '../../../nodes/telemetry/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { useViewData } from '../cluster/use-view-data';
import { Loading } from '../frame';
import { WaterfallLegend } from './legend';
import { RecentRequests } from './recent';
import { WaterfallChart } from './rows';
import {
  suspectRowIndex,
  failedTrace,
  journeyOf,
  describeSpanRow,
  describeTrace,
  traceNearDuration,
} from './collected-trace';
import styles from './waterfall.module.css';
import { formatLatency } from './describe';

/** Which trace to show: the name of a percentile, `FAILED`, or the number of one trace. */
type TraceChoice = string | number;

const FAILED = 'Failed';

/** Lets the user go from a latency percentile to a trace of about that duration, and then to its spans. */
export function Traces({ collector }: { collector: string }) {
  const [choice, setChoice] = useState<TraceChoice>('p99');
  const [traceNumber, setTraceNumber] = useState<number | null>(null);
  const metricsStore = useViewData<Monitoring>('monitoring', null)?.[0];
  const collectorSnapshot = useViewData<Heads>('traces', null, [collector])?.[0];
  const trace = useViewData<Trace>('trace', traceNumber ?? 0, [collector])?.[0]?.picture;
  const summaries = collectorSnapshot?.picture ?? [];
  const next = resolveTraceChoice(choice, summaries, metricsStore?.picture, traceNumber);
  if (next !== traceNumber) setTraceNumber(next);
  if (!collectorSnapshot) return <Loading />;
  return (
    <section className={classes(styles.view, styles.traces)} aria-label="Waterfall">
      <Percentiles metricsStore={metricsStore} choice={choice} onChoose={setChoice} />
      <Alert metricsStore={metricsStore} />
      <RecentRequests
        noun="Trace"
        requests={summaries.map((head) => ({
          request: head.number,
          startedUs: head.fromUs,
          endedUs: head.toUs,
          good: !head.hasError,
        }))}
        shown={traceNumber ?? 0}
        onChoose={setChoice}
      />
      {trace ? (
        <TracePanel key={trace.id} trace={trace} onPin={setChoice} />
      ) : (
        <p className={styles.summary}>
          {collectorSnapshot.up
            ? `${collector} has no ${choice === FAILED ? 'recent trace with an error' : 'such trace'}.`
            : `${collector} is down, so there are no traces.`}
        </p>
      )}
    </section>
  );
}

function resolveTraceChoice(
  choice: TraceChoice,
  summaries: readonly TraceHead[],
  metrics: Monitoring['picture'] | null | undefined,
  shown: number | null,
): number | null {
  if (typeof choice === 'number') return choice;
  if (choice === FAILED) return failedTrace(summaries, shown);
  const ms = metrics?.percentiles.find(({ name }) => name === choice)?.ms ?? null;
  // Without metrics, the slowest trace is the most informative.
  const us = ms === null ? Math.max(0, ...summaries.map(({ fromUs, toUs }) => toUs - fromUs)) : ms * 1000;
  return traceNearDuration(summaries, us, shown);
}

function Percentiles({
  metricsStore,
  choice,
  onChoose,
}: {
  metricsStore: NodeSnapshot<Monitoring> | undefined;
  choice: TraceChoice;
  onChoose: (choice: TraceChoice) => void;
}) {
  const metrics = metricsStore?.picture;
  const choices = [
    ...(metrics?.percentiles ?? []).map(({ name, ms }) => ({
      name,
      title: `${name} ${ms === null ? '–' : formatLatency(ms * 1000)}`,
      refusal: ms === null ? 'The metrics have no recent requests.' : null,
    })),
    { name: FAILED, title: FAILED, refusal: null },
  ];
  return (
    <div className={styles.tools} role="group" aria-label="Which trace">
      <span className={styles.source}>
        {metrics ? `${metrics.service}, ${metrics.overSec} s, estimated` : 'Traces'}
      </span>
      {choices.map(({ name, title, refusal }) => (
        <Button
          key={name}
          size="small"
          aria-pressed={choice === name}
          look={choice === name ? 'chosen' : 'plain'}
          refusal={refusal}
          onClick={() => {
            onChoose(name);
          }}
        >
          {title}
        </Button>
      ))}
    </div>
  );
}

function Alert({ metricsStore }: { metricsStore: NodeSnapshot<Monitoring> | undefined }) {
  const downAlert = metricsStore && {
    says: `${metricsStore.id} is down: there are no percentiles and no alerts.`,
    tone: 'warn',
  };
  const { says, tone } = metricsStore?.picture ?? downAlert ?? {};
  return (
    <p className={styles.alert} data-tone={tone}>
      {says}
    </p>
  );
}

function TracePanel({ trace, onPin }: { trace: Trace['picture']; onPin: (number: number) => void }) {
  const [selectedIndex, setSelectedIndex] = useState(-1);
  const journey = journeyOf(trace);
  const row = trace.rows[selectedIndex];
  return (
    <div className={styles.body} role="region" tabIndex={0} aria-label="A trace">
      <p className={styles.summary}>{describeTrace(trace)}</p>
      <WaterfallChart
        journey={journey}
        slowest={journey.hops[suspectRowIndex(trace.rows)] ?? null}
        chosen={journey.hops[selectedIndex] ?? null}
        onChoose={({ call }) => {
          onPin(trace.number);
          setSelectedIndex(call === selectedIndex ? -1 : call);
        }}
        onPin={onPin}
      />
      {row ? <SpanDetails row={row} traceId={trace.id} /> : <WaterfallLegend isOfTrace />}
    </div>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function SpanDetails({ row, traceId }: { row: TraceRow; traceId: string }) {
  const { span } = row;
  return (
    <div ref={bringIntoView} className={styles.details} role="region" aria-label="The chosen span">
      <p>{describeSpanRow(row)}</p>
      {span && (
        <code>
          {span.log || `trace ${traceId}, span ${span.id}${span.parentId && `, parent ${span.parentId}`}`}
        </code>
      )}
    </div>
  );
}
