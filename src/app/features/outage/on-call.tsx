/**
 * The two columns of the slide at which the user is on call. The user names the cause, picks a response (an `Act`), and
 * sees its outcome.
 */
import { Check, Play, Rewind, X } from 'lucide-react';
import { NOT_IN_REPORT } from '../../../labs/outages/words';
import { stopUs, type Act, type OnCall, type Stop } from '../../../scenario/formats/guides/guide';
import { ENDING } from '../../../scenario/formats/guides/guide-goal';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { useGuide, type ActOutcome, type AtStop } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { answersOnScreen, shuffled } from '../guide/answer-order';
import { awaitsCause } from '../guide/on-call';
import { goToSlide, guess, tryResponse } from '../guide/player';
import { verdictOf, type GuideVerdict } from '../guide/result';
import { VerdictLine } from '../guide/verdict-line';
import { RATE_WINDOW_SEC } from './chart-values';
import { PlaybackProgress } from './playback-progress';

type Props = AtStop & { onCall: OnCall };

/** The left column. */
export function OnCallText({ guide, index, stop: slide, onCall }: Props) {
  const state = useGuide();
  const act = state.act && onCall.acts[state.act.index];
  if (act && state.act?.outcome) return <Outcome act={act} over={onCall.over} outcome={state.act.outcome} />;
  if (act) {
    return (
      <>
        <h2 className="outage-caption">{act.title}</h2>
        <PlaybackProgress fromUs={stopUs(slide)} toUs={stopUs({ ...slide, atSec: onCall.untilSec })} />
      </>
    );
  }
  if (!awaitsCause(state)) {
    const cause = causeVerdict(slide, state.guesses[index]);
    return (
      <>
        {cause && <VerdictLine verdict={cause} />}
        <p className="outage-explanation outage-cause">{onCall.explains}</p>
      </>
    );
  }
  const verdict = withoutNoGuess(verdictOf(guide, index - 1, state));
  return (
    <>
      {verdict && <VerdictLine verdict={verdict} />}
      <h2 className="outage-caption">{slide.caption}</h2>
      <ul className="outage-symptoms" aria-label="Symptoms">
        {onCall.symptoms.map((symptom) => (
          <li key={symptom}>{symptom}</li>
        ))}
      </ul>
    </>
  );
}

/** Drops "No guess.", because the audience of a talk guesses without clicking. */
function withoutNoGuess(verdict: GuideVerdict | null): GuideVerdict | null {
  return verdict && { ...verdict, says: verdict.says.replace(/^No guess\. /, '') };
}

function causeVerdict({ question }: Stop, guessIndex: number | undefined): GuideVerdict | null {
  const correctIndex = question?.answers.findIndex(({ when }) =>
    when.some((fact) => 'isRight' in fact && fact.isRight),
  );
  if (!question || correctIndex === undefined) return null;
  const cause = `“${question.answers[correctIndex]?.text.replace(/\.$/, '') ?? ''}”.`;
  const about = question.asks;
  if (guessIndex === undefined) return { about, outcome: 'skipped', says: `The cause: ${cause}` };
  if (guessIndex === correctIndex) return { about, outcome: 'good', says: `You found the cause: ${cause}` };
  return { about, outcome: 'bad', says: `That is not it. The cause: ${cause}` };
}

function Outcome({
  act,
  over: conditions,
  outcome,
}: Pick<OnCall, 'over'> & { act: Act; outcome: ActOutcome }) {
  const { hasEnded, met } = outcome;
  return (
    <>
      <h2 className="outage-caption">
        {act.title}:{' '}
        <span className={hasEnded ? 'outage-good' : 'outage-bad'}>
          {hasEnded
            ? 'the outage is over'
            : met.includes(true)
              ? 'only a part of the goal is met'
              : 'the outage goes on'}
          .
        </span>
      </h2>
      <ul className="outage-conditions" aria-label="The goal">
        {conditions.map(({ says }, i) => {
          const Icon = met[i] ? Check : X;
          return (
            <li key={says} className={met[i] ? 'outage-good' : 'outage-bad'}>
              <Icon size="1.1em" aria-hidden="true" />
              {met[i] ? 'Met' : 'Missed'}: {says}
            </li>
          );
        })}
      </ul>
      <p className="outage-explanation">{act.says}</p>
    </>
  );
}

function BeforeAndAfter({ chart, figures: chartValues }: Pick<ActOutcome, 'figures'> & { chart?: string }) {
  const spec = useLab(({ lab }) => lab?.charts.find(({ id }) => id === chart));
  const isMean = spec?.series.some(({ stat }) => stat === 'rate');
  return (
    <ul className="outage-values" aria-label="Before and after the action">
      {spec && (
        <li>
          {spec.title}
          {isMean && `, mean of ${RATE_WINDOW_SEC} s`}:
        </li>
      )}
      {chartValues.map(({ label, before, after }) => (
        <li key={label}>
          {label}{' '}
          <b>
            {before} → {after}
          </b>
        </li>
      ))}
    </ul>
  );
}

/** The right column. */
export function OnCallChoices({ index, stop: slide, onCall }: Props) {
  const { question, look } = slide;
  const state = useGuide();
  if (question && awaitsCause(state)) {
    return (
      <div className="outage-column" role="group" aria-label="The cause">
        <h3 className="outage-question">{question.asks}</h3>
        <div className="outage-choices">
          {answersOnScreen(slide).map(([i, text]) => (
            <Button key={text} onClick={() => void guess(i)}>
              {text}
            </Button>
          ))}
        </div>
      </div>
    );
  }
  const outcome = state.act?.outcome;
  if (!state.act || !outcome) return <ResponseButtons {...onCall} />;
  const inReport = onCall.acts[state.act.index]?.inReport;
  return (
    <div className="outage-column" role="group" aria-label="After the action">
      <BeforeAndAfter chart={look?.chart} figures={outcome.figures} />
      <p className="outage-report">
        <b>{inReport === undefined ? 'Not in the postmortem' : 'From the postmortem'}</b>{' '}
        {inReport ?? NOT_IN_REPORT}
      </p>
      <Button
        className="outage-rewind"
        look={outcome.hasEnded ? 'plain' : 'primary'}
        onClick={() => void goToSlide(index)}
      >
        <Rewind size="1.1em" aria-hidden="true" /> Rewind and try another
      </Button>
    </div>
  );
}

function ResponseButtons({ acts, over: conditions }: OnCall) {
  const { acts: tried = [], right: correctAnswers, act: currentAct } = useGuide();
  const effectiveActs = correctAnswers[ENDING];
  return (
    <div
      className={classes('outage-column', currentAct && 'outage-playing')}
      role="group"
      aria-label="Actions"
    >
      <h3 className="outage-question">
        Your goal: <span>{conditions.map(({ says }) => says).join(', ')}.</span>
      </h3>
      <div className="outage-choices">
        {shuffled(acts.map(({ title }) => title)).map(([i, title]) => {
          const hasEnded = tried.includes(i) ? effectiveActs?.includes(i) : undefined;
          const Icon = hasEnded === undefined ? Play : hasEnded ? Check : X;
          const tone = hasEnded !== undefined && (hasEnded ? 'outage-good' : 'outage-bad');
          return (
            <Button
              key={title}
              look={currentAct?.index === i ? 'chosen' : 'plain'}
              onClick={() => void tryResponse(i)}
            >
              <Icon size="1em" className={classes(tone)} aria-hidden="true" /> {title}
              {tone && <small className={tone}> {hasEnded ? 'ended it' : 'did not end it'}</small>}
            </Button>
          );
        })}
      </div>
    </div>
  );
}
