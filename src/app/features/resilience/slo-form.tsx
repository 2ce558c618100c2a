/** What the report measures against: the system's SLO, or else a latency limit. The SLO is set and removed here. */
import { useId, useState } from 'react';
import { describeSloTarget } from '../../../report/shared/failure-rows';
import type { Report } from '../../../report/shared/findings';
import { defaultLimitMs } from '../../../report/shared/report-words';
import { readTypedSlo, SLO_FIELDS, type SloField, type TypedSlo } from '../../../report/shared/typed-slo';
import { DEFAULT_RECOVERY_SEC, type Slo } from '../../../scenario/system/slo';
import { Button } from '../../../ui/button';
import { decimalSign } from '../../../ui/decimal-sign';
import type { ReportSubject } from '../../state/resilience/report-run';
import { clearTyped, saveTyped, useTyped } from '../../state/storage/typed';
import styles from './report.module.css';
import { isOwnSubject } from './subject';

interface Props {
  subject: ReportSubject;
  /** The findings so far. */
  report: Report | undefined;
  onSlo: (slo: Slo | undefined) => void;
  /** Gives up the latency limit of the last report for the default of this design. */
  onDefaultLimit: () => void;
}

export function SloBar({ subject, report, onSlo, onDefaultLimit }: Props) {
  const { slo } = subject;
  const [isEditing, setIsEditing] = useState(false);
  const close = (): void => {
    setIsEditing(false);
  };
  if (isEditing) {
    const latencyMs = report?.limitMs ?? SLO_FIELDS.latencyMs.example;
    const start = slo ?? { successPercent: SLO_FIELDS.successPercent.example, latencyMs };
    return <SloForm {...{ subject, start, onSlo }} onClose={close} />;
  }
  const defaultMs = report && defaultLimitMs(report.calm.p99Ms);
  const isCarriedOver = !slo && report?.limitMs !== defaultMs;
  return (
    <section aria-label="SLO" className={styles.slo}>
      <p>
        <b>{slo ? 'SLO:' : 'No SLO.'}</b> {slo && describeSloTarget(slo)}
        {!slo && report && `A request counts as slow above ${report.limitMs}\u00a0ms`}
        {!slo && report && (isCarriedOver ? ', as in the last report.' : '.')}
      </p>
      {isCarriedOver && (
        <Button size="small" title="The default limit for this design" onClick={onDefaultLimit}>
          Use {defaultMs} ms
        </Button>
      )}
      <Button
        size="small"
        onClick={() => {
          setIsEditing(true);
        }}
      >
        {slo ? 'Change the SLO' : 'Set an SLO'}
      </Button>
    </section>
  );
}

function SloForm(props: Pick<Props, 'subject' | 'onSlo'> & { start: Slo; onClose: () => void }) {
  const { subject, start, onSlo, onClose } = props;
  const problemId = useId();
  const show = (value: number): string => String(value).replace('.', decimalSign());
  // The id of a lab's report is an address, which may hold a whole run.
  const form = `slo-${subject.lab?.id ?? subject.id.slice(0, 60)}`;
  const typed: TypedSlo = {
    successPercent: show(start.successPercent),
    latencyMs: show(start.latencyMs),
    recoverySec: show(start.recoverySec ?? DEFAULT_RECOVERY_SEC),
    ...useTyped(form),
  };
  const [refusal, setRefusal] = useState<{ field: SloField; problem: string } | null>(null);
  const close = (): void => {
    clearTyped(form);
    onClose();
  };
  const finish = (slo: Slo | undefined): void => {
    close();
    onSlo(slo);
  };
  const input = (field: SloField) => (
    <input
      name={field}
      aria-label={`${SLO_FIELDS[field].title}, in ${SLO_FIELDS[field].unit}`}
      aria-invalid={refusal?.field === field}
      aria-describedby={refusal?.field === field ? problemId : undefined}
      autoFocus={field === 'successPercent'}
      inputMode="decimal"
      autoComplete="off"
      value={typed[field]}
      onChange={({ target }) => {
        saveTyped(form, { [field]: target.value });
      }}
    />
  );
  return (
    <form
      aria-label="SLO"
      className={styles.slo}
      onSubmit={(event) => {
        event.preventDefault();
        const read = readTypedSlo(typed, decimalSign());
        if ('slo' in read) finish(read.slo);
        else {
          setRefusal(read);
          event.currentTarget.querySelector<HTMLElement>(`[name=${read.field}]`)?.focus();
        }
      }}
    >
      <p className={styles.sloFields}>
        <span>{input('successPercent')} % of requests succeed</span>{' '}
        <span>within {input('latencyMs')} ms,</span>{' '}
        <span>not counting the first {input('recoverySec')} s after a failure.</span>
      </p>
      {refusal && (
        <p id={problemId} role="alert">
          {refusal.problem}
        </p>
      )}
      <small>
        {isOwnSubject(subject)
          ? 'The SLO is saved with the system, also in its links and files.'
          : `This browser keeps the SLO for this ${subject.lab ? 'lab' : 'challenge'}.`}
      </small>
      <Button size="small" look="primary" type="submit">
        Check this SLO
      </Button>
      {subject.slo && (
        <Button
          size="small"
          onClick={() => {
            finish(undefined);
          }}
        >
          Remove
        </Button>
      )}
      <Button size="small" onClick={close}>
        Cancel
      </Button>
    </form>
  );
}
