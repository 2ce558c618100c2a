import { ArrowRight, Rewind, Scale, Zap } from 'lucide-react';
import { useState } from 'react';
import { navigate } from 'wouter/use-hash-location';
import { labEntries } from '../../../labs/index';
import { nextLab } from '../../../labs/routes';
import { beatsOf, type Beat } from '../../../scenario/beats';
import { Button } from '../../../ui/button';
import { useAimAt } from '../../diagram/canvas/aimed';
import line from '../narration/speaking-line.module.css';
import { useLab } from '../../state/run/store';
import { cureTitle, stepTitles } from '../../state/beats/line';
import { playBeat } from './player';
import { useBeatPlace } from '../../state/beats/store';

/** The main button: the next beat, the way back to the beats, or the next lab. It keeps the focus through all. A pointer on it outlines its target. */
export function BeatButton({ staysInLab = false }: { staysInLab?: boolean }) {
  const [isPointed, setPointed] = useState(false);
  const { beats, staged, isCalm, next, isBusy, isOffered } = useBeatPlace();
  const following = useLab(({ labId }) => labEntries.find(({ id }) => id === nextLab(labId)));
  const isAgain = staysInLab && beats !== null && next >= beatsOf(beats).length;
  const index = isAgain ? 0 : next;
  const beat = beats ? beatsOf(beats)[index] : undefined;
  useAimAt(
    useLab(({ faces }) => (isPointed && isCalm && beat ? targetOf(beat, Object.values(faces)) : null)),
  );
  if (!beats) return null;
  // The second click of a double click would skip a beat.
  const once = (act: () => void) => (event: { detail: number }) => {
    if (event.detail < 2) act();
  };
  if (!beat) {
    return (
      <Button
        look="primary"
        className={line.stays}
        data-main-button
        onClick={once(() => {
          navigate(`/${following?.id ?? ''}`);
        })}
      >
        {following ? `Next lab: ${following.title}` : 'All labs'} <ArrowRight size={18} aria-hidden="true" />
      </Button>
    );
  }
  const isLeft = isOffered && !staged && !isCalm;
  const isCure = 'harm' in beats && beat.id === 'cure';
  const Icon = isLeft || isCure || isAgain ? Rewind : 'harm' in beats && beat.id === 'price' ? Scale : Zap;
  const title = isAgain ? 'From the start' : isCure ? cureTitle(beats.cure) : beat.button;
  return (
    <Button
      className={line.break}
      data-main-button
      aria-busy={isBusy}
      onClick={once(() => void playBeat(index))}
      onPointerEnter={() => {
        setPointed(true);
      }}
      onPointerLeave={() => {
        setPointed(false);
      }}
    >
      <Icon size={18} aria-hidden="true" /> {isLeft ? `Back to “${stepTitles(beats)[next] ?? ''}”` : title}
    </Button>
  );
}

/** What the first input of a beat will hit. */
function targetOf(
  { now }: Beat,
  faces: readonly { id: string; life: string; chip?: { text: string } | null }[],
): string | null {
  const [, action, ...words] = (now.inputs[0] ?? '').split(' ');
  const target = action === 'partition' ? words.join(' ') : (words[0] ?? '');
  if (target !== '$leader') return action === 'set' ? target.slice(0, target.lastIndexOf('.')) : target;
  const role = useLab.getState().lab?.firstBreakRole;
  return (
    faces.find(({ life, chip }) => life === 'up' && role !== undefined && chip?.text === role)?.id ?? null
  );
}
