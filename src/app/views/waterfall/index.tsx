/** A waterfall view of the trace of one request: its calls, their timing, and those that it had to wait for. */
import { useState } from 'react';
import type { Traces as Kept } from '../../../nodes/telemetry/view';
import type { Hop, Journey, JourneyQuery, JourneysView } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { useViewProviders } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import { CallDetails } from './details';
import { updateHeldJourney, NOTHING_HELD } from './held-journey';
import { CallList } from './call-list';
import { WaterfallLegend } from './legend';
import { RecentRequests } from './recent';
import { WaterfallChart } from './rows';
import { Traces } from './traces';
import styles from './waterfall.module.css';
import { describeJourney, slowestOf } from './describe';

/** With a trace collector, only the traces that it has kept are shown, as in a real system. */
export function View() {
  const collector = useViewProviders<Kept>('traces').at(0);
  return collector === undefined ? <Journeys /> : <Traces collector={collector} />;
}

/** The waterfall from the simulator's own trace. A *journey* is one request with all calls (*hops*) made for it. */
function Journeys() {
  const [query, setQuery] = useState<JourneyQuery>({ which: 'slowest' });
  const [showsText, setShowsText] = useState(false);
  const response = useWorkerQuery('journeys', { of: query });
  const journey = useHeldJourney(response, query);
  if (!response) return <Loading />;
  if (response.recent.length === 0 && journey === null && query.client === undefined) return <NoRequests />;
  const pin = (request: number): void => {
    setQuery({ which: 'request', request, client: query.client });
  };
  return (
    <section className={styles.view} aria-label="Waterfall">
      <Tools of={query} onChoose={setQuery} showsText={showsText} onShowsText={setShowsText} />
      <RecentRequests requests={response.recent} shown={journey?.request ?? 0} onChoose={pin} />
      {journey === null ? (
        <p className={styles.summary}>The trace no longer contains this request.</p>
      ) : (
        <JourneyPanel key={journey.request} journey={journey} showsText={showsText} onPin={pin} />
      )}
    </section>
  );
}

function NoRequests() {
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
function useHeldJourney(response: JourneysView | null, query: JourneyQuery): Journey | null {
  const log = useLab((state) => state.log);
  const isPlaying = useLab((state) => state.life === 'running');
  const [held, setHeld] = useState(NOTHING_HELD);
  if (response === null || held.response === response) return held.journey;
  const next = updateHeldJourney(held, response, JSON.stringify(query), log, isPlaying);
  setHeld(next);
  return next.journey;
}

const QUERY_BUTTONS = [
  { which: 'slowest', title: 'Slowest' },
  { which: 'newest', title: 'Newest' },
] as const;

function Tools({
  of: query,
  onChoose,
  showsText,
  onShowsText,
}: {
  of: JourneyQuery;
  onChoose: (query: JourneyQuery) => void;
  showsText: boolean;
  onShowsText: (showsText: boolean) => void;
}) {
  const selection = useLab((state) => state.selection);
  const clients = useLab((state) => state.opened?.nodes ?? NONE).filter(({ isSource }) => isSource);
  const message = selection?.kind === 'message' ? selection : null;
  return (
    <div className={styles.tools} role="group" aria-label="Which request">
      {QUERY_BUTTONS.map(({ which, title }) => (
        <Button
          key={which}
          size="small"
          aria-pressed={query.which === which}
          look={query.which === which ? 'chosen' : 'plain'}
          onClick={() => {
            onChoose({ which, client: query.client });
          }}
        >
          {title}
        </Button>
      ))}
      <Button
        size="small"
        aria-pressed={query.which === 'message'}
        look={query.which === 'message' ? 'chosen' : 'plain'}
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
            aria-pressed={query.client === id}
            look={query.client === id ? 'chosen' : 'plain'}
            onClick={() => {
              onChoose({ which: 'slowest', client: query.client === id ? undefined : id });
            }}
          >
            From {id}
          </Button>
        ))}
      <Button
        size="small"
        className={styles.textToggle}
        aria-pressed={showsText}
        look={showsText ? 'chosen' : 'plain'}
        onClick={() => {
          onShowsText(!showsText);
        }}
      >
        In words
      </Button>
    </div>
  );
}

function JourneyPanel({
  journey,
  showsText,
  onPin,
}: {
  journey: Journey;
  showsText: boolean;
  onPin: (request: number) => void;
}) {
  const [selectedKey, setSelectedKey] = useState<string | null>(null);
  const chosen = journey.hops.find((hop) => hopKeyOf(hop) === selectedKey) ?? null;
  return (
    <div className={styles.body} role="region" tabIndex={0} aria-label="The trace of a request">
      <p className={styles.summary}>{describeJourney(journey)}</p>
      {showsText ? (
        <CallList journey={journey} onPin={onPin} />
      ) : (
        <>
          <WaterfallChart
            journey={journey}
            slowest={slowestOf(journey)}
            chosen={chosen}
            onChoose={(hop) => {
              setSelectedKey(hop === chosen ? null : hopKeyOf(hop));
            }}
            onPin={onPin}
          />
          <WaterfallLegend />
        </>
      )}
      {chosen && <CallDetails hop={chosen} journey={journey} onPin={onPin} />}
    </div>
  );
}

/** The identity of a call, which stays the same when the journey is loaded again. */
function hopKeyOf({ from, call, attempt }: Hop): string {
  return `${from} ${call} ${attempt}`;
}
