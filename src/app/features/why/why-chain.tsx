/** Lists the causal chain that *Why?* found for an event, one step per row. */
import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { CausalChain, WhyStep } from '../../../protocol/messages';
import { IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { formatMoment, formatSpan } from '../../../drawing/text/format';
import { EntryMark } from '../panels/entry-mark';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import styles from './why.module.css';
import { closeChain, useWhy } from '../../state/why/store';

const ROOT_CAUSE_LABELS = {
  input: 'You did this.',
  arrival: 'A request of the workload. It has no cause in the run.',
  start: 'Started with the run.',
} as const;

export function WhyChain({ chain }: { chain: CausalChain }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const resumesOnClose = useWhy((state) => state.resumesOnClose);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
  }, [chain]);
  return (
    <section className={styles.why} aria-label="Why">
      <header className={styles.head}>
        <h2 ref={heading} tabIndex={-1}>
          Why?
        </h2>
        <IconButton
          label="Leave this chain"
          shortcut="Esc"
          look="ghost"
          size="small"
          icon={<X size={14} />}
          onClick={closeChain}
        />
      </header>
      <p className={styles.note}>
        {resumesOnClose ? 'The run goes on when you close this.' : 'The run is paused.'} A click on a step
        goes to its moment.
      </p>
      <ol className={styles.steps}>
        {chain.steps.map((step, i) => (
          <Step
            key={`${step.event} ${step.kind} ${i}`}
            step={step}
            before={chain.steps.findLast((one, k) => k < i && one.depth <= step.depth) ?? null}
          />
        ))}
      </ol>
      {chain.cut !== null && <p className={styles.truncationNote}>{chain.cut}</p>}
    </section>
  );
}

/** One step of the chain. Clicking it seeks to just after its event. */
function Step({ step, before: previous }: { step: WhyStep; before: WhyStep | null }) {
  const current = useLab((state) => state.life !== 'running' && state.position.events === step.event);
  const { atUs, event, depth, part: role, root, text, tone } = step;
  return (
    <li className={styles.item} style={{ marginInlineStart: `${Math.min(3, depth) * 14}px` }}>
      <button
        type="button"
        className={classes(
          styles.step,
          styles[tone],
          role === 'reason' && styles.reason,
          current && styles.current,
        )}
        aria-current={current ? 'true' : undefined}
        onClick={() => void controller.seek(atUs, event)}
      >
        <EntryMark row={step} />
        <span>
          {previous && <span className={styles.relation}>{relationLabel(step, previous)} </span>}
          <span className={styles.text}>{text}</span>
          {root && (root !== 'input' || text.startsWith('you')) && (
            <span className={styles.root}>{ROOT_CAUSE_LABELS[root]}</span>
          )}
        </span>
        <span className={styles.time}>{formatMoment(atUs)}</span>
      </button>
    </li>
  );
}

/** The relation between a step and the previous one. */
function relationLabel({ part: role, atUs }: WhyStep, previous: WhyStep): string {
  const spanUs = previous.atUs - atUs;
  if (role === 'reason') return 'because';
  if (role === 'next') return spanUs < 0 ? `${formatSpan(-spanUs)} later` : '';
  return spanUs > 0 ? `${formatSpan(spanUs)} after` : 'when';
}
