/** A waterfall view of the trace of one request: its calls, their timing, and those that it had to wait for. */
import { useState } from 'react';
import type { Traces as Kept } from '../../../nodes/telemetry/view';
import type { Hop, Journey, JourneyQuery, JourneysView } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { useGivers } from '../cluster/use-pictures';
import { Empty, Loading } from '../frame';
import { Details } from './details';
import { hold, NOTHING_HELD } from './held';
import { InWords } from './in-words';
import { Key } from './key';
import { Recent } from './recent';
import { Rows } from './rows';
import { Traces } from './traces';
import styles from './waterfall.module.css';
import { sayJourney, slowestOf } from './words';

/** With a trace collector, only the traces that it has kept are shown, as in a real system. */
export function View() {
  const collector = useGivers<Kept>('traces').at(0);
  return collector === undefined ? <Journeys /> : <Traces collector={collector} />;
}

/** The waterfall from the simulator's own trace. A *journey* is one request with all calls (*hops*) made for it. */
function Journeys() {
  const [of, setOf] = useState<JourneyQuery>({ which: 'slowest' });
  const [inWords, setInWords] = useState(false);
  const answer = useWorkerQuery('journeys', { of });
  const journey = useHeld(answer, of);
  if (!answer) return <Loading />;
  if (answer.recent.length === 0 && journey === null && of.client === undefined) return <Nothing />;
  const pin = (request: number): void => {
    setOf({ which: 'request', request, client: of.client });
  };
  return (
    <section className={styles.view} aria-label="Waterfall">
      <Tools of={of} onChoose={setOf} inWords={inWords} onWords={setInWords} />
      <Recent requests={answer.recent} shown={journey?.request ?? 0} onChoose={pin} />
      {journey === null ? (
        <p className={styles.says}>The trace no longer contains this request.</p>
      ) : (
        <Shown key={journey.request} journey={journey} inWords={inWords} onPin={pin} />
      )}
    </section>
  );
}

function Nothing() {
  return (
    <Empty label="Waterfall">
      <p>No request of a client has ended yet.</p>
    </Empty>
  );
}

/**
 * The journey to show. It changes slowly enough to be read, and stays complete when the user goes back to an earlier
 * time.
 */
function useHeld(answer: JourneysView | null, of: JourneyQuery): Journey | null {
  const log = useLab((state) => state.log);
  const runs = useLab((state) => state.life === 'running');
  const [held, setHeld] = useState(NOTHING_HELD);
  if (answer === null || held.answer === answer) return held.journey;
  const next = hold(held, answer, JSON.stringify(of), log, runs);
  setHeld(next);
  return next.journey;
}

const WAYS = [
  { which: 'slowest', title: 'Slowest' },
  { which: 'newest', title: 'Newest' },
] as const;

function Tools({
  of,
  onChoose,
  inWords,
  onWords,
}: {
  of: JourneyQuery;
  onChoose: (of: JourneyQuery) => void;
  inWords: boolean;
  onWords: (inWords: boolean) => void;
}) {
  const selection = useLab((state) => state.selection);
  const clients = useLab((state) => state.opened?.nodes ?? NONE).filter(({ isSource }) => isSource);
  const message = selection?.kind === 'message' ? selection : null;
  return (
    <div className={styles.tools} role="group" aria-label="Which request">
      {WAYS.map(({ which, title }) => (
        <Button
          key={which}
          size="small"
          aria-pressed={of.which === which}
          look={of.which === which ? 'chosen' : 'plain'}
          onClick={() => {
            onChoose({ which, client: of.client });
          }}
        >
          {title}
        </Button>
      ))}
      <Button
        size="small"
        aria-pressed={of.which === 'message'}
        look={of.which === 'message' ? 'chosen' : 'plain'}
        refusal={message === null ? 'Select a message on the canvas first.' : null}
        onClick={() => {
          if (message) onChoose({ which: 'message', link: message.link, number: message.number });
        }}
      >
        Selected
      </Button>
      {clients.length > 1 &&
        clients.map(({ id }) => (
          <Button
            key={id}
            size="small"
            aria-pressed={of.client === id}
            look={of.client === id ? 'chosen' : 'plain'}
            onClick={() => {
              onChoose({ which: 'slowest', client: of.client === id ? undefined : id });
            }}
          >
            From {id}
          </Button>
        ))}
      <Button
        size="small"
        className={styles.words}
        aria-pressed={inWords}
        look={inWords ? 'chosen' : 'plain'}
        onClick={() => {
          onWords(!inWords);
        }}
      >
        In words
      </Button>
    </div>
  );
}

function Shown({
  journey,
  inWords,
  onPin,
}: {
  journey: Journey;
  inWords: boolean;
  onPin: (request: number) => void;
}) {
  const [place, setPlace] = useState<string | null>(null);
  const chosen = journey.hops.find((hop) => nameOf(hop) === place) ?? null;
  return (
    <div className={styles.body} role="region" tabIndex={0} aria-label="The journey of a request">
      <p className={styles.says}>{sayJourney(journey)}</p>
      {inWords ? (
        <InWords journey={journey} onPin={onPin} />
      ) : (
        <>
          <Rows
            journey={journey}
            slowest={slowestOf(journey)}
            chosen={chosen}
            onChoose={(hop) => {
              setPlace(hop === chosen ? null : nameOf(hop));
            }}
            onPin={onPin}
          />
          <Key />
        </>
      )}
      {chosen && <Details hop={chosen} journey={journey} onPin={onPin} />}
    </div>
  );
}

/** The identity of a call, which stays the same when the journey is loaded again. */
function nameOf({ from, call, attempt }: Hop): string {
  return `${from} ${call} ${attempt}`;
}
