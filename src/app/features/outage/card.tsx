/** The card that walks the user through an outage on its page, with the navigation buttons. */
import { ArrowLeft, ArrowRight, Pencil } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { navigate } from 'wouter/use-hash-location';
import { outages } from '../../../labs/outages/index';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { Button } from '../../../ui/button';
import { showGuideResult, useGuide, type AtStop, type GuideState } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { awaitsCause } from '../guide/on-call';
import { PauseButton } from '../guide/pause-button';
import { nextSlide, previousSlide } from '../guide/player';
import { editCopy } from '../open-system/edit-copy';
import { OutageStory } from './story';

/**
 * One slide of the walkthrough.
 * @param children the first items in the row of buttons
 */
export function OutageCard({ children, ...at }: AtStop & { children: ReactNode }) {
  const state = useGuide();
  return (
    <OutageStory {...at} form="page">
      <div className="outage-foot">
        {!isPlaying(state) && (
          <Panes
            key={[at.index, awaitsCause(state), !state.act].join()}
            hasQuestion={at.stop.onCall ? awaitsCause(state) : at.stop.question !== undefined}
          />
        )}
        {children}
        <Navigation {...at} />
      </div>
    </OutageStory>
  );
}

/** A phone has room for only one of the text, the whole diagram and the chart. The style sheet reads `data-pane`. */
function Panes({ hasQuestion }: { hasQuestion: boolean }) {
  const [shown, setShown] = useState('text');
  const panes = { text: hasQuestion ? 'Question' : 'Text', diagram: 'Whole diagram', chart: 'Chart' };
  return (
    <div className="outage-panes" role="group" aria-label="Show" data-pane={shown}>
      {Object.entries(panes).map(([pane, label]) => (
        <Button
          key={pane}
          size="small"
          look={pane === shown ? 'chosen' : 'plain'}
          aria-pressed={pane === shown}
          onClick={() => {
            setShown(pane);
          }}
        >
          {label}
        </Button>
      ))}
    </div>
  );
}

const isPlaying = ({ phase, act }: GuideState): boolean => phase === 'playing' || act?.outcome === null;

/** The label of the button that continues, and whether it is the primary action. */
function nextButtonOf(state: GuideState, { index, stop: slide }: AtStop): [words: string, isMain: boolean] {
  if (isPlaying(state)) return ['Skip ahead', false];
  if (awaitsCause(state)) return ['Tell me the cause', false];
  if (slide.onCall) return ['What they really did', state.act?.outcome?.hasEnded === true];
  if (slide.question && !(index in state.guesses)) return ['Go on without a guess', false];
  return slide.task ? ['Let the guide do it', false] : ['Next', true];
}

function Navigation(at: AtStop) {
  const state = useGuide();
  const isLast = at.index === at.guide.stops.length - 1;
  const [label, isMain] = nextButtonOf(state, at);
  return (
    <div className="outage-navigation">
      {(isLast || at.stop.onCall) && !isPlaying(state) && !awaitsCause(state) && (
        <Button look="ghost" onClick={editCopy}>
          <Pencil size={14} aria-hidden="true" /> Edit a copy
        </Button>
      )}
      {(at.index > 0 || isPlaying(state)) && (
        <Button look="ghost" title="PageUp" onClick={() => void previousSlide()}>
          <ArrowLeft size={16} aria-hidden="true" /> Back
        </Button>
      )}
      {isPlaying(state) && <PauseButton />}
      {isLast ? (
        <FinalButtons />
      ) : (
        <Button look={isMain ? 'primary' : 'ghost'} title="PageDown" onClick={() => void nextSlide()}>
          {label} <ArrowRight size={16} aria-hidden="true" />
        </Button>
      )}
    </div>
  );
}

function FinalButtons() {
  const index = useLab(({ labId }) => outages.findIndex(({ id }) => OUTAGE_LAB + id === labId));
  const next = outages.length > 1 ? outages[(index + 1) % outages.length] : undefined;
  return (
    <>
      <Button onClick={showGuideResult}>Your result</Button>
      {next && (
        <Button
          look="primary"
          title={`${next.title}: ${next.symptom}`}
          onClick={() => {
            navigate(`/${OUTAGE_LAB}${next.id}`);
          }}
        >
          Next outage <ArrowRight size={16} aria-hidden="true" />
        </Button>
      )}
    </>
  );
}
