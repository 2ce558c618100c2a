/** The waterfall for a system with a trace collector. It shows only the traces that the collector has kept. */
import { useState } from 'react';
import type { Monitoring, Trace, TraceHead, TraceRow, Traces as Heads } from '../../../nodes/telemetry/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { useLessonStepNodes } from '../../state/lesson/about';
import { useViewData } from '../cluster/use-view-data';
import { Loading } from '../frame';
import { WaterfallLegend } from './key';
import { RecentRequests } from './recent';
import { WaterfallChart } from './rows';
import {
  culpritOf,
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
  const [userChoice, setChoice] = useState<TraceChoice | null>(null);
  // While a lesson step is about the collector, default to a trace with an error.
  const isLessonSubject = useLessonStepNodes().includes(collector);
  const wish = userChoice ?? (isLessonSubject ? FAILED : 'p99');
  const [number, setNumber] = useState<number | null>(null);
  const store = useViewData<Monitoring>('monitoring', null)?.[0];
  const listed = useViewData<Heads>('traces', null, [collector])?.[0];
  const trace = useViewData<Trace>('trace', number ?? 0, [collector])?.[0]?.picture;
  const heads = listed?.picture ?? [];
  const next = resolveTraceChoice(wish, heads, store?.picture, number);
  if (next !== number) setNumber(next);
  if (!listed) return <Loading />;
  return (
    <section className={classes(styles.view, styles.traces)} aria-label="Waterfall">
      <Percentiles store={store} wish={wish} onChoose={setChoice} />
      <Alert store={store} />
      <RecentRequests
        noun="Trace"
        requests={heads.map((head) => ({
          request: head.number,
          startedUs: head.fromUs,
          endedUs: head.toUs,
          good: !head.hasError,
        }))}
        shown={number ?? 0}
        onChoose={setChoice}
      />
      {trace ? (
        <TracePanel key={trace.id} trace={trace} onPin={setChoice} />
      ) : (
        <p className={styles.summary}>
          {listed.up
            ? `${collector} has no ${wish === FAILED ? 'recent trace with an error' : 'such trace'}.`
            : `${collector} is down, so there are no traces.`}
        </p>
      )}
    </section>
  );
}

function resolveTraceChoice(
  wish: TraceChoice,
  heads: readonly TraceHead[],
  metrics: Monitoring['picture'] | null | undefined,
  shown: number | null,
): number | null {
  if (typeof wish === 'number') return wish;
  if (wish === FAILED) return failedTrace(heads, shown);
  const ms = metrics?.percentiles.find(({ name }) => name === wish)?.ms ?? null;
  // Without metrics, the slowest trace is the most informative.
  const us = ms === null ? Math.max(0, ...heads.map(({ fromUs, toUs }) => toUs - fromUs)) : ms * 1000;
  return traceNearDuration(heads, us, shown);
}

function Percentiles({
  store,
  wish,
  onChoose,
}: {
  store: NodeSnapshot<Monitoring> | undefined;
  wish: TraceChoice;
  onChoose: (wish: TraceChoice) => void;
}) {
  const metrics = store?.picture;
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
          aria-pressed={wish === name}
          look={wish === name ? 'chosen' : 'plain'}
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

function Alert({ store }: { store: NodeSnapshot<Monitoring> | undefined }) {
  const down = store && {
    says: `${store.id} is down: there are no percentiles and no alerts.`,
    tone: 'warn',
  };
  const { says, tone } = store?.picture ?? down ?? {};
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
        slowest={journey.hops[culpritOf(trace.rows)] ?? null}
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
