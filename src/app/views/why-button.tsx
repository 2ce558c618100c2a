/** The *Why?* button, which views place beside an event, a state or a request. */
import type { WhyQuery } from '../../protocol/messages';
import { Button } from '../../ui/button';
import { replayRequest } from '../state/why/ask-why';
import { showChain } from '../state/why/store';

/** Shows the causal chain of an event or a state, or replays a request. */
export function WhyButton({
  ask,
  about,
  className,
  tabIndex,
}: {
  /** The event, state or request to explain. */
  ask: WhyQuery;
  /** The subject of the question, for screen readers. */
  about: string;
  className?: string;
  tabIndex?: number;
}) {
  return (
    <Button
      size="small"
      className={className}
      tabIndex={tabIndex}
      aria-label={`Why? ${about}`}
      onClick={() => void (ask.about === 'request' ? replayRequest(ask.request) : showChain(ask))}
    >
      Why?
    </Button>
  );
}
