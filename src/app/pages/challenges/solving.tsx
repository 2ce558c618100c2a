/** The page of one challenge: the builder, with the design checked in the background after every edit. */
import { ChevronLeft } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { designOf } from '../../../challenges/shared/design';
import { SEEDS, type TrialRun } from '../../../challenges/shared/types';
import { costOf } from '../../../builder/cost';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Scenario } from '../../../scenario/system/types';
import { parseInput } from '../../../scenario/text/read-input';
import { Button } from '../../../ui/button';
import { requestPersistence } from '../../state/storage/persistence';
import { Builder } from '../builder/builder';
import { clearInteraction } from '../builder/context';
import { kinds } from '../../state/kinds';
import { openSystem } from '../../state/own-system';
import { WIDE_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import type { ChallengeRoute } from './address';
import styles from './challenges.module.css';
import { DesignDrop } from './design-drop';
import { SubmitDesign } from './submit-design';
import { notify } from '../../state/run/store';
import { useVerdict } from '../../state/run/judge-challenge';
import { watchChallengeProgress, saveChallengeProgress, saveDesign, loadChallengeProgress } from './kept';
import { ChallengeList } from './list';
import { outcomeOf, withNonBreakingUnits } from './outcome';
import { MainButton, Panel } from './panel';
import { designIdOf } from './run-challenge';
import { Cost } from './targets';

/** A challenge in the builder. */
export function Solving(route: ChallengeRoute) {
  const { challenge, guest } = route;
  const [start] = useState(() =>
    designOf(kinds, challenge, guest === 'reference' ? challenge.reference : {}),
  );
  return start.ok ? (
    <ChallengeBuilder {...route} start={start.value} />
  ) : (
    <ChallengeList problem={start.problem} />
  );
}

/** Opens a run of the design on the page for user-built systems, with a button that leads back to the challenge. */
function openDesignRun(
  design: Scenario,
  run: TrialRun | null | undefined,
  atSec: number,
  back: string,
): void {
  const inputs = run?.inputs
    .map((text, i) => parseInput(text, `i${i + 1}`))
    .flatMap((read) => (read.ok ? read.value : []));
  openSystem(design, { from: { seed: run?.seed, inputs, atUs: atSec * US_PER_S, back } });
}

function ViewedDesignBanner({
  guest,
  onLeave,
}: {
  guest: NonNullable<ChallengeRoute['guest']>;
  onLeave: () => void;
}) {
  return (
    <>
      <p>
        {guest === 'reference' ? (
          'The reference'
        ) : (
          <>
            The design of <bdi>{guest.name}</bdi>
          </>
        )}
        . Changes here are not kept.
      </p>
      <Button size="small" onClick={onLeave}>
        Go to my design
      </Button>
    </>
  );
}

function ChallengeBuilder({ challenge, home, guest, start }: ChallengeRoute & { start: Scenario }) {
  const [path, navigateTo] = useLocation();
  const [design, setDesign] = useState(() =>
    guest === 'reference' ? start : (guest?.design ?? loadChallengeProgress(challenge).design ?? start),
  );
  /** The design for which the full check was requested. Any other design is checked with one seed. */
  const [checkedDesign, setCheckedDesign] = useState<Scenario | null>(guest && design);
  const id = guest ? `challenge ${path}` : designIdOf(challenge);
  const isWhole = checkedDesign === design;
  const judging = useVerdict(challenge, design, isWhole ? SEEDS : 1);
  const { verdict } = judging;
  const isWide = useMedia(WIDE_SCREEN);
  useEffect(() => {
    document.title = `${challenge.title} · Faultline`;
    if (verdict?.passes && !guest) saveChallengeProgress(challenge, { best: verdict.cost });
  }, [challenge, verdict, guest]);
  useEffect(
    () =>
      watchChallengeProgress(challenge, 'design', (progress) => {
        if (progress.design && !guest) setDesign(progress.design);
      }),
    [challenge, guest],
  );
  const change = (next: Scenario): void => {
    setDesign(next);
    if (guest) return;
    const otherTitle = saveDesign(challenge, next, design);
    if (otherTitle !== null)
      notify(
        `Another tab has changed this design. Its version is kept as the system “${otherTitle}”.`,
        'warn',
      );
    requestPersistence();
  };
  const check = (): void => {
    clearInteraction();
    // If the workers failed, a copy of the design makes the check start again.
    const next = judging.failure === null ? design : { ...design };
    setDesign(next);
    setCheckedDesign(next);
  };
  const watch = (run: TrialRun | null | undefined, atSec: number): void => {
    openDesignRun(verdict?.scenario ?? design, run, atSec, path);
  };
  const stop = (): void => {
    setCheckedDesign(null);
  };
  const button = <MainButton {...{ challenge, judging, isWhole, check, stop }} />;
  const goHome = (): void => {
    navigateTo(home);
  };
  const banner = guest && <ViewedDesignBanner guest={guest} onLeave={goHome} />;
  return (
    <>
      <Builder
        id={id}
        scenario={design}
        onChange={change}
        limits={challenge}
        banner={
          banner ??
          (!isWide && (
            <p>
              <b>{challenge.title}.</b> {withNonBreakingUnits(challenge.task ?? challenge.brief)} The targets
              are below.
            </p>
          ))
        }
        actions={isWide && <Cost cost={verdict?.cost ?? costOf(design)} budget={challenge.budget} />}
        title={
          <Link href="/challenges" className={styles.backLink}>
            <ChevronLeft size={16} aria-hidden="true" /> Design challenges
          </Link>
        }
        onRun={() => {
          watch(verdict?.targets[0]?.worst, 1);
        }}
        outcome={{ ...outcomeOf(challenge, judging, isWhole), button: !isWide && button }}
        panel={
          <Panel {...{ challenge, home, design, judging, isWhole, watch }} button={isWide && button}>
            {!guest && <SubmitDesign challenge={challenge} design={design} />}
            {!guest && (
              <Button
                look="ghost"
                onClick={() => {
                  change(start);
                }}
              >
                Start again
              </Button>
            )}
          </Panel>
        }
      />
      <DesignDrop />
    </>
  );
}
