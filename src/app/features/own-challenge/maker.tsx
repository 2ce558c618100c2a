/** The dialog in which the user turns the run on screen into a challenge for others. */
import { FileDown, Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { Link } from 'wouter';
import { designOf } from '../../../challenges/shared/design';
import { checkChallenge, writeChallenge } from '../../../challenges/shared/file';
import {
  CLIENTS_RANK,
  draftOf,
  fitted,
  hasClients,
  isRepeatable,
  targetsOf,
  withoutUnused,
  type Made,
} from '../../../challenges/shared/make';
import { challengePath } from '../../../challenges/shared/result';
import { SEEDS, type Challenge, type ChallengeVerdict } from '../../../challenges/shared/types';
import { euros, figureWords, reasonsOf, verdictWords } from '../../../challenges/shared/words';
import { afterJoins, joinEdits } from '../../../builder/after-joins';
import { cardsOf } from '../../../scenario/cards/cards';
import { PALETTE } from '../../../scenario/cards/palette';
import { currentBranch } from '../../../run/shared/log';
import { nameFor } from '../../../scenario/formats/file-names';
import type { Scenario } from '../../../scenario/system/types';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { Dialog } from '../../../ui/dialog';
import { kinds } from '../../state/kinds';
import { closeDialogs } from '../../state/dialogs';
import { NumberInput } from '../../../ui/number-input';
import { saveBlob } from '../../../ui/save-file';
import { CopyButton } from '../guide/copy-button';
import styles from '../guide/dialogs.module.css';
import { controller } from '../../state/run/controller';
import { currentNaming } from '../../state/run/naming';
import { reachesVariant } from '../../state/lesson/unused';
import { useShownCards } from '../../state/open-views';
import { unrelatedNodes } from '../resilience/unrelated-nodes';
import { useLab } from '../../state/run/store';
import { MAX_LINK_CHARS } from '../share/link';
import { useVerdict } from '../../state/run/judge-challenge';
import { useLink } from '../share/use-link';
import { useChallengeForm } from './use-form';

/** The number of runs from which the initial targets are derived, and which check that the challenge is not trivial. */
const QUICK_CHECK_SEEDS = 4;
const LIMIT_UNITS = { answered: '%', ms: 'ms', budget: '€' };

async function captureCurrentRun(): Promise<Made | null> {
  const state = useLab.getState();
  const { spec, log, position } = state;
  const scenario = spec && (await controller.request('scenario', { knobs: spec.knobs }));
  if (!scenario || !log) return null;
  const { inputs } = currentBranch(log);
  const edits = joinEdits(scenario, inputs);
  const unused = unrelatedNodes(state, useShownCards.getState().cards);
  return {
    scenario: withoutUnused(kinds, afterJoins(scenario, inputs), unused),
    inputs: inputs.filter((one) => !one.muted && !edits.includes(one) && reachesVariant(state, one)),
    atUs: position.us,
    naming: currentNaming(null),
  };
}

export function ChallengeMaker() {
  const [captured, setCaptured] = useState<Made | null>(null);
  useEffect(() => {
    void captureCurrentRun().then(setCaptured);
  }, []);
  const draft = useMemo(() => captured && draftOf(kinds, captured), [captured]);
  const canBeMade = captured && hasClients(captured.scenario);
  const { verdict, isDone, failure } = useVerdict(
    canBeMade ? draft : null,
    captured?.scenario ?? null,
    QUICK_CHECK_SEEDS,
  );
  const initial = useMemo(
    () => draft && verdict && isDone && fitted(draft, verdict),
    [draft, verdict, isDone],
  );
  const problem =
    canBeMade === false
      ? 'A challenge needs the Clients of the builder, and this system has none. Start from a system that you have drawn.'
      : (failure ?? verdict?.problems[0]);
  return (
    <Dialog title="Make a challenge" isWide isGrowing onClose={closeDialogs}>
      {captured && initial && verdict && !problem ? (
        <Form made={captured} first={initial} measured={verdict} />
      ) : (
        <p role="status" ref={announceOnMount}>
          {problem ?? 'Measuring your system…'}
        </p>
      )}
    </Dialog>
  );
}

const toggled = (all: readonly string[], one: string): string[] =>
  all.includes(one) ? all.filter((other) => other !== one) : [...all, one];

function Checkbox({ children, ...inputProps }: { children: string; checked: boolean; onChange: () => void }) {
  return (
    <label className={styles.check}>
      <input type="checkbox" {...inputProps} /> {children}
    </label>
  );
}

function Form({
  made: captured,
  first: initial,
  measured,
}: {
  made: Made;
  first: Challenge;
  measured: ChallengeVerdict;
}) {
  const { texts, limits, givenParts, offeredIds, showsReference, change } = useChallengeForm(
    initial,
    captured,
  );
  const { answered, ms, budget } = limits;
  const setGivenParts = (names: string[]): void => {
    change('given', names.join(' '));
  };
  const task = useMemo(
    (): Challenge => ({
      ...draftOf(kinds, captured, givenParts),
      rules: initial.rules,
      offers: offeredIds,
      budget: Number(budget),
      targets: targetsOf(Number(answered), Number(ms)),
    }),
    [captured, initial, givenParts, offeredIds, answered, ms, budget],
  );
  const challenge = useMemo(
    () => ({
      ...task,
      ...texts,
      hints: texts.hints.split('\n').filter((line) => line.trim()),
      reference: showsReference ? task.reference : undefined,
    }),
    [task, texts, showsReference],
  );
  const textField = (name: keyof typeof texts, label: string, Field: 'input' | 'textarea') => (
    <label>
      <span>{label}</span>
      <Field
        value={texts[name]}
        onChange={({ target }) => {
          change(name, target.value);
        }}
      />
    </label>
  );
  const numberField = (name: keyof typeof limits, label: string, own: string) => (
    <label>
      <span>{label}</span>
      <NumberInput
        min={0}
        unit={LIMIT_UNITS[name]}
        value={limits[name] === '' ? null : Number(limits[name])}
        onChange={(limit) => {
          change(name, String(limit ?? ''));
        }}
      />
      <small>
        Your system: <b>{own}</b>
      </small>
    </label>
  );
  const [succeeded = '', latency = ''] = initial.targets.map((target, i) =>
    figureWords(target, measured.targets[i]?.worst?.value ?? null),
  );
  return (
    <div className={styles.stack}>
      {textField('title', 'Title', 'input')}
      {textField('brief', 'Task', 'textarea')}
      <div className={styles.targets}>
        {numberField('answered', 'Success rate, at least (%)', succeeded)}
        {numberField('ms', 'p95 latency, at most (ms)', latency)}
        {numberField('budget', 'Budget a month (€)', euros(Math.ceil(measured.cost)))}
      </div>
      <Trial {...{ task, captured, givenParts, setGivenParts }} />
      <details>
        <summary>Available components, hints and the reference</summary>
        <div className={styles.stack}>
          <div className={styles.twoColumns} role="group" aria-label="Available components">
            {PALETTE.filter(({ family, rank, id }) => family && rank > CLIENTS_RANK && id !== 'partner').map(
              ({ id, title }) => (
                <Checkbox
                  key={id}
                  checked={offeredIds.includes(id)}
                  onChange={() => {
                    change('offered', toggled(offeredIds, id).join(' '));
                  }}
                >
                  {title}
                </Checkbox>
              ),
            )}
          </div>
          <p className={styles.hint}>In a challenge, links take 20 ms from clients, and 1 ms inside.</p>
          {textField('hints', 'Hints, one on each line', 'textarea')}
          {textField('next', 'A question for afterwards', 'input')}
          <Checkbox
            checked={showsReference}
            onChange={() => {
              change('reference', showsReference ? 'no' : 'yes');
            }}
          >
            Include my system as the reference. Students can find it, so leave it out of an exam.
          </Checkbox>
        </div>
      </details>
      <ChallengeSharing task={task} whole={challenge} design={captured.scenario} />
    </div>
  );
}

interface TrialProps {
  task: Challenge;
  captured: Made;
  /** The components that students get although the trial does not need them. */
  givenParts: readonly string[];
  setGivenParts: (names: string[]) => void;
}

/** What the students' system must survive, and what they start with. */
function Trial({ task, captured, givenParts, setGivenParts }: TrialProps) {
  const required = Object.keys(task.given).filter((name) => !givenParts.includes(name));
  const optional = cardsOf(captured.scenario).filter(({ name }) => !required.includes(name));
  return (
    <div className={styles.list}>
      <p>
        <b>Trial of {task.untilSec} s:</b> {task.trials[0]?.title}.
        {!captured.inputs.every(isRepeatable) && ' What you did to single messages and requests is left out.'}
      </p>
      <div className={styles.buttons} role="group" aria-label="Given components">
        <p>
          <b>Students start with:</b> {required.join(', ')}.{optional.length > 0 && ' Give them also:'}
        </p>
        {optional.map(({ name }) => (
          <Checkbox
            key={name}
            checked={givenParts.includes(name)}
            onChange={() => {
              setGivenParts(toggled(givenParts, name));
            }}
          >
            {name}
          </Checkbox>
        ))}
      </div>
    </div>
  );
}

/**
 * Validates the challenge, and offers it as a link or a file.
 * @param task the challenge without its edited texts, so that typing does not rerun the checks
 * @param challenge the complete challenge
 */
function ChallengeSharing({
  task,
  whole: challenge,
  design,
}: {
  task: Challenge;
  whole: Challenge;
  design: Scenario;
}) {
  const checked = useMemo(() => checkChallenge(writeChallenge(challenge)), [challenge]);
  const link = useLink(useMemo(() => (checked.ok ? challengePath(checked.value) : null), [checked]));
  const { verdict, isDone, failure } = useVerdict(task, design, SEEDS);
  const start = useMemo(() => designOf(kinds, task), [task]);
  const isTrivial =
    useVerdict(task, start.ok ? start.value : null, QUICK_CHECK_SEEDS).verdict?.held === QUICK_CHECK_SEEDS;
  const disabledReason = checked.ok ? (link ? null : 'One moment.') : checked.problem;
  const says =
    verdict && isDone
      ? [
          'Your own system was checked.',
          verdictWords(verdict),
          ...(verdict.passes ? [] : reasonsOf(task, verdict)),
        ].join(' ')
      : 'Checking your own system…';
  const save = (): void => {
    const text = `${JSON.stringify(writeChallenge(challenge), null, 2)}\n`;
    saveBlob(
      new Blob([text], { type: 'application/json' }),
      `${nameFor(challenge.title) || 'own'}.challenge.json`,
    );
  };
  return (
    <div className={classes(styles.actions, styles.sticky)}>
      <div className={styles.callout}>
        <p
          role="status"
          ref={announceOnMount}
          className={classes((!checked.ok || (isDone && !verdict?.passes)) && styles.error)}
        >
          {checked.ok ? (failure ?? says) : checked.problem}
        </p>
        {isTrivial && (
          <p role="alert">
            <b>Tighten a target:</b> the students’ starting system passes too, so they have nothing to do.
          </p>
        )}
      </div>
      <div className={styles.buttons}>
        <CopyButton look="primary" refusal={disabledReason} text={link ?? ''}>
          Copy link
        </CopyButton>
        <Button refusal={disabledReason} onClick={save}>
          <FileDown size={14} aria-hidden="true" /> Save as a file
        </Button>
        <Button refusal={disabledReason} onClick={() => window.open(link ?? '', '_blank', 'noopener')}>
          <Play size={14} aria-hidden="true" /> Try it
        </Button>
      </div>
      <p className={styles.hint}>
        {(link?.length ?? 0) > MAX_LINK_CHARS && 'Many programs cut a link of this length: send the file. '}
        Each student sends you a link back. Paste them all into <Link href="/class">Results of a class</Link>.
      </p>
    </div>
  );
}
