/**
 * The interview practice panel of a lab: shows the lab's own questions, or the current question of a round that spans
 * several labs.
 */
import { useEffect, useState } from 'react';
import { Link } from 'wouter';
import { navigate } from 'wouter/use-hash-location';
import { nextLab } from '../../../labs/routes';
import { Button } from '../../../ui/button';
import { LoadError } from '../../state/loading/missing';
import story from '../panels/story.module.css';
import { useLoaded } from '../panels/use-loaded';
import { roundOf, ROUTE_ROUND, type Round } from '../progress/answers';
import { useProgress } from '../progress/store';
import { startExperiment } from '../../state/run/experiments';
import { notify, useLab } from '../../state/run/store';
import { pathOf } from '../../state/address';
import { useShare } from '../../state/share';
import { Asking } from './asking';
import { turnTo } from './turn';
import { loadQuestions, titleOf } from './questions';
import { roundWith } from './round';
import { Summary } from './summary';

export function Interview() {
  const labId = useLab((state) => state.labId);
  const hasArrived = useShare((state) => state.hasArrived);
  return (
    <div className={story.story}>{hasArrived ? <Rounds key={labId} labId={labId} /> : <p>Loading…</p>}</div>
  );
}

/** The id of the experiment in the URL: see `runPath`. */
function namedExperiment(): string | undefined {
  return /^\/[\w-]+\/run\/([\w.-]+)/.exec(pathOf(location.hash))?.[1];
}

/** The loaded lab for which the URL's experiment was started, so that reopening the panel does not start it again. */
let startedIn: unknown = null;

function runNamedExperiment(): void {
  const [id, { home }] = [namedExperiment(), useShare.getState()];
  if (id === undefined || startedIn === home) return;
  startedIn = home;
  const experiment = home?.lab.experiments.find((one) => one.id === id);
  if (experiment) void startExperiment(experiment);
  else notify(`This lab has no experiment “${id.slice(0, 60)}”.`, 'bad');
}

function leave(): void {
  navigate('/interview');
}

function Rounds({ labId }: { labId: string }) {
  useProgress();
  useEffect(runNamedExperiment, []);
  const route = roundOf(ROUTE_ROUND);
  const asksHere = route?.steps[route.at]?.lab === labId;
  const [isVisit] = useState(() => asksHere && namedExperiment() !== undefined);
  return isVisit ? <Visit round={asksHere ? route : null} /> : <OwnRound labId={labId} />;
}

/**
 * The current question of a round across labs, shown while the user watches one of its experiments.
 * @param round null once the round has moved on to another lab, or has ended
 */
function Visit({ round }: { round: Round | null }) {
  const isOver = round === null;
  useEffect(() => {
    if (isOver) leave();
  }, [isOver]);
  return (
    round && (
      <>
        <Button onClick={leave}>Back to the interview</Button>
        <Asking key={round.at} id={ROUTE_ROUND} round={round} isInLab />
      </>
    )
  );
}

function OwnRound({ labId }: { labId: string }) {
  const loaded = useLoaded(labId, loadQuestions);
  if (loaded.state === 'failed') return <LoadError what="The interview" {...loaded} />;
  if (loaded.state === 'loading') return <p>Loading…</p>;
  const whole = roundWith(labId, loaded.value);
  const round = roundOf(labId) ?? whole;
  const next = nextLab(labId);
  return (
    <>
      {round.at < round.steps.length ? (
        <Asking key={round.at} id={labId} round={round} isInLab />
      ) : (
        <>
          <Summary id={labId} round={round} isInLab>
            <Button
              onClick={() => {
                turnTo(labId, whole);
              }}
            >
              Ask all again
            </Button>
          </Summary>
          {next !== undefined && <Link href={`/${next}/interview`}>Next lab: {titleOf(next)}</Link>}
        </>
      )}
      <Button onClick={leave}>Questions from a whole route</Button>
    </>
  );
}
