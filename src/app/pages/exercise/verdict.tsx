/**
 * The result of the check, below the diagram. While the learner steps through the run or injects faults, it is
 * shortened and the narration is shown, as in a lab.
 */
import { ArrowRight, Rewind, Square, StepBack } from 'lucide-react';
import { useLocation } from 'wouter';
import { extentText } from '../../../exercises/shared/extent';
import { triedText } from '../../../exercises/shared/faults';
import { exercises, type Exercise } from '../../../exercises/shared/list';
import type { Checking } from '../../../exercises/shared/types';
import { counted } from '../../../scenario/text/wording';
import { LONG_RUNS_NOTE } from '../../../exercises/shared/tasks';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { formatWithUnit } from '../../../drawing/text/format';
import { NarrationBar } from '../../features/narration/narration-bar';
import { NarrationText } from '../../features/narration/narration-text';
import { useHistory } from '../../state/run/history';
import { takeStep } from '../../state/run/steps';
import { useLab } from '../../state/run/store';
import { WIDE_SCREEN } from '../../state/sheet';
import { isSameCode } from './drafts';
import { LimitsNote } from './limits-note';
import { SubmitCode } from './submit-code';
import { runCheck, stopCheck, watchSeed } from './run-check';
import { SeedStrip } from './seed-strip';
import { isBaseline, useExercise, type Check, type Finding } from '../../state/exercise';
import { explainFailure, goToCause, goToFailure, openRun } from './watching';
import {
  captionOf,
  faultCountText,
  failureHeadline,
  failureParts,
  countFinishedRuns,
  checkStatusText,
  withNonBreakingSpaces,
  withoutAside,
} from './check-text';

const MORE_SEEDS = 1_000;

/** On a phone, starting a check hides the focused editor, so the verdict takes the focus. */
function takeFocus(verdict: HTMLElement | null): void {
  if (
    useExercise.getState().check?.isRunning &&
    !matchMedia(WIDE_SCREEN).matches &&
    document.activeElement?.role !== 'tab'
  )
    verdict?.focus({ preventScroll: true });
}

export function CheckVerdict({ exercise }: { exercise: Exercise }) {
  const { check, watched, program } = useExercise();
  const isStepping = useLab(({ step }) => step !== null);
  const hasActed = useHistory(({ past }) => past.length > 0);
  const isOpening = useLab(({ opened, failure }) => !opened && failure === null) && !check?.problem;
  const now = check?.now;
  const checkedRun = watched && (!check || isSameCode(check.program, watched.program)) ? watched : null;
  const failure = check?.problem ? null : (checkedRun?.failure ?? now?.failure);
  const cause = useLab(({ position }) => (failure?.cause?.events === position.events ? failure.cause : null));
  const statusText = checkStatusText(check, exercise);
  const isStale = !isSameCode(program, (check ?? watched)?.program ?? program);
  const staleCodeNote = watched && !isSameCode(program, watched.program) && (
    <span className="code-stale">The diagram shows older code</span>
  );
  const stopButton = check?.isRunning && (
    <Button onClick={stopCheck}>
      <Square size={14} aria-hidden="true" /> Stop the check
    </Button>
  );
  if (isStepping || hasActed)
    return (
      <section ref={takeFocus} tabIndex={-1} className="code-verdict" aria-label="Result">
        {staleCodeNote}
        <div className="code-brief">
          <p>
            {withNonBreakingSpaces(
              (cause && (withoutAside(cause) || cause.says)) ?? failure?.says ?? statusText,
            )}
          </p>
          {stopButton}
          <StepBackButton />
          {(failure ?? check) && (
            <Button onClick={() => void goToFailure()}>
              Back to the {checkedRun?.failure ? 'failure' : 'result'}
            </Button>
          )}
        </div>
        <NarrationBar />
      </section>
    );
  const hasStrip =
    now && (countFinishedRuns(now) > 0 || (check.isRunning && !(failure && isBaseline(failure))));
  return (
    <section ref={takeFocus} tabIndex={-1} className="code-verdict" aria-label="Result">
      {staleCodeNote}
      {isOpening && <span className="code-opening">Opening the run…</span>}
      <div className="code-head">
        <p
          role="status"
          ref={announceOnMount}
          aria-busy={check?.isRunning === true && !failure}
          data-is={
            check?.problem ? 'problem' : isStale ? 'open' : failure ? 'failed' : (now?.verdict ?? 'open')
          }
        >
          {failure ? (
            <>
              <b>{failureHeadline(failure)}</b> <NarrationText parts={failureParts(failure)} />{' '}
              <CauseText failure={failure} />
            </>
          ) : (
            statusText
          )}
        </p>
        {now && !failure && <BaselineMetrics now={now} />}
      </div>
      {now?.verdict === 'passed' && !failure && (
        <small>
          {extentText(now.extent)} {triedText(now.tried)}
        </small>
      )}
      <div className="code-buttons">
        {failure && failure === checkedRun?.failure && <FailureButtons failure={failure} isStale={isStale} />}
        {check && <OtherRunButton check={check} />}
        {now?.verdict === 'passed' && <PassedButtons exercise={exercise} now={now} isStale={isStale} />}
        {stopButton}
        {hasStrip && <FailureCount now={now} caption={captionOf(check, checkedRun)} />}
      </div>
      {now?.failure?.kind === 'limit' && <BaselineMetrics now={now} />}
      {hasStrip && (
        <SeedStrip
          now={now}
          shownSeed={checkedRun && !isBaseline(checkedRun.trial) ? checkedRun.trial.seed : null}
        />
      )}
      {failure && (
        <LimitsNote exercise={exercise} program={(check ?? watched)?.program ?? program} failure={failure} />
      )}
      {now?.warnings.map(({ line, topic, text }) => (
        <small key={`${line} ${topic}`} className="code-warning">
          <b>Warning:</b> {text}
        </small>
      ))}
      {failure?.atUs === 0 && <small>Fix the code, and check again.</small>}
      {!check && !failure && (
        <small>
          If a run fails, it opens here at that moment. You can also press play, and crash a node or cut a
          link by hand. {LONG_RUNS_NOTE}
        </small>
      )}
    </section>
  );
}

/** The list of faults can be long, so it is set apart in smaller letters. */
function CauseText({ failure: { cause, nodes } }: { failure: Finding }) {
  if (!cause) return null;
  return (
    <>
      <NarrationText parts={failureParts({ nodes, says: withoutAside(cause) })} />{' '}
      {cause.aside && <small className="code-aside">{withNonBreakingSpaces(cause.aside)}</small>}
    </>
  );
}

function FailureCount({ now, caption }: { now: Checking; caption: string }) {
  const failed = now.seeds.filter((status) => status === 'failed').length;
  return (
    <p className="code-failure-count">
      {failed > 0 && (
        <strong>
          <b>{failed}</b> of {counted(countFinishedRuns(now), 'seed')} {failed === 1 ? 'breaks' : 'break'} it
        </strong>
      )}{' '}
      {caption}
    </p>
  );
}

/** The metrics of the fault-free run, next to their limits. */
function BaselineMetrics({ now }: { now: Checking }) {
  if (now.figures.length === 0) return null;
  return (
    <ul className="code-numbers" aria-label="Metrics without faults">
      {now.figures.map(({ id, title, unit, value, limit, isMinimum }) => (
        <li key={id} data-bad={isMinimum ? value < limit : value > limit}>
          <span>
            <b>{formatWithUnit(value, unit)}</b> ({isMinimum ? 'at least' : 'limit'}{' '}
            {formatWithUnit(limit, unit)})
          </span>{' '}
          {title}
        </li>
      ))}
    </ul>
  );
}

function StepBackButton({ refusal }: { refusal?: string | null }) {
  return (
    <Button refusal={refusal} onClick={() => void takeStep('step', true)}>
      <StepBack size={16} aria-hidden="true" /> Step back
    </Button>
  );
}

/** Buttons that lead from a failure to its cause. */
function FailureButtons({ failure, isStale }: { failure: Finding; isStale: boolean }) {
  const isAtFailure = useLab(({ opened, position }) => !opened || position.events === failure.events);
  const refusal = useLab(({ opened }) => (opened ? null : 'The run is being opened.'));
  const { cause, atUs, line } = failure;
  return (
    <>
      {cause && (
        <Button
          className={isStale ? undefined : 'code-go'}
          refusal={refusal}
          onClick={() => void goToCause(cause)}
        >
          <Rewind size={16} aria-hidden="true" /> Go to that moment
        </Button>
      )}
      {line > 0 && cause?.says === cause?.aside && (
        <Button
          className="code-narrow"
          onClick={() => {
            useExercise.setState({ tab: 'code' });
          }}
        >
          Go to line {line}
        </Button>
      )}
      {atUs > 0 && isAtFailure && <StepBackButton refusal={refusal} />}
      {atUs > 0 && failure.kind !== 'limit' && (
        <Button refusal={refusal} onClick={() => void explainFailure(failure)}>
          Why?
        </Button>
      )}
      {!isAtFailure && <Button onClick={() => void goToFailure()}>Back to the failure</Button>}
    </>
  );
}

/** A button that opens the run that the verdict is about, while another run is on screen. */
function OtherRunButton({ check: { now, program, isRunning } }: { check: Check }) {
  const shownFailure = useExercise(({ watched }) => watched?.failure);
  const unsureIndex = now?.verdict === 'unsure' ? now.seeds.indexOf('unsure') : -1;
  if (now && unsureIndex >= 0)
    return (
      <Button
        onClick={() => {
          watchSeed(now.firstSeed + unsureIndex);
        }}
      >
        Watch seed {now.firstSeed + unsureIndex}
      </Button>
    );
  const failure = now?.failure;
  if (!failure || failure === shownFailure || (isRunning && now.phase === 'shrinking')) return null;
  return (
    <Button onClick={() => void openRun({ program, trial: failure, failure })}>
      {shownFailure?.seed === failure.seed ? 'Simpler run' : `Seed ${failure.seed}`}, with{' '}
      {faultCountText(failure)}
    </Button>
  );
}

function PassedButtons({ exercise, now, isStale }: { exercise: Exercise; now: Checking; isStale: boolean }) {
  const [, navigateTo] = useLocation();
  const { program, linked } = useExercise();
  const next = exercises.at(exercise.number);
  if (isStale) return <Button onClick={() => void runCheck()}>Check the new code</Button>;
  return (
    <>
      <Button
        className="code-go"
        onClick={() => {
          navigateTo(next ? `/code/${next.id}` : '/code');
        }}
      >
        {next ? `Next: ${next.title}` : 'All exercises'} <ArrowRight size={16} aria-hidden="true" />
      </Button>
      <Button
        onClick={() => void runCheck({ firstSeed: now.firstSeed + now.seeds.length, seeds: MORE_SEEDS })}
      >
        1,000 more runs
      </Button>
      {!linked && <SubmitCode exercise={exercise.id} program={program} />}
    </>
  );
}
