/** Asks the worker what the shown functions do: their counts while the run plays, and else their latest event. */
import { useEffect, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { CodeCounts, CodeEvent } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { steppedOperation } from '../../state/run/steps';
import { useLab, type LabState } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { describeIdleCounts, describeLastCall } from './words';

/**
 * `aside` says so when the event is not the one on screen, or when nothing has called the functions.
 * `isEarlier`: a step is narrated, and the event is not that step.
 */
export type CodeView =
  | { kind: 'counts'; counts: CodeCounts | null; aside: string | null }
  | { kind: 'event'; event: CodeEvent | null; aside: string | null; isEarlier?: boolean };

const NO_COUNTS: CodeView = { kind: 'counts', counts: null, aside: null };
const NO_EVENT: CodeView = { kind: 'event', event: null, aside: null };
const FAILED: CodeView = { kind: 'event', event: null, aside: 'The event could not be replayed.' };

let rounds = 0;

/** Changes whenever the panel needs another answer. A step is told a moment after the run has moved. */
function placeOf({ life, position, step }: LabState): string | null {
  if (life === 'running') return life;
  if (life !== 'paused' || (step && step.at.events !== position.events)) return null;
  return `${position.branch} ${position.events} ${position.us} ${step?.event ?? ''}`;
}

async function askForEvent(keys: readonly string[]): Promise<CodeView> {
  const { position, step } = useLab.getState();
  const [upTo, of] = [step?.event ?? position.events, steppedOperation({ step }) ?? undefined];
  const { replay } = useWhy.getState();
  const among = replay?.result && replay.captions.flatMap((caption) => caption.event ?? []);
  const answer = await controller.tryRequest('codeEvent', { keys, upTo, of, among });
  if (!answer) return FAILED;
  const { latest: event } = answer;
  if (among && !event)
    return { ...NO_EVENT, aside: 'None of these functions has run for this request so far.' };
  const isEarlier = event !== null && step !== null && event.event !== step.event;
  return { kind: 'event', event, aside: describeLastCall(event, position, step), isEarlier };
}

/** @returns a function that stops it */
function pollCounts(keys: readonly string[], show: (view: CodeView) => void): () => void {
  const round = ++rounds;
  show(NO_COUNTS);
  return controller.snapshots.subscribe(async () => {
    const counts = await controller.tryRequest('codeCounts', { keys, round });
    return () => {
      if (counts)
        show({ kind: 'counts', counts, aside: describeIdleCounts(counts, useLab.getState().position.us) });
    };
  });
}

/**
 * Asks as soon as the store changes, so that the worker replays the event while the page draws the step.
 * @param show gets null when the previous view no longer holds
 * @returns a function that stops it
 */
function followRun(keys: readonly string[], show: (view: CodeView | null) => void): () => void {
  let asked: unknown[] = [];
  let stopPolling: (() => void) | null = null;
  const follow = (state: LabState): void => {
    const place = placeOf(state);
    // An edit of the log can change the past. While the run plays, the worker notices that by itself.
    const question = [place, state.opened, place === 'running' ? null : state.log];
    if (shallow(question, asked)) return;
    asked = question;
    stopPolling?.();
    stopPolling = place === 'running' ? pollCounts(keys, show) : null;
    if (stopPolling) return;
    show(null);
    if (place !== null)
      void askForEvent(keys).then((view) => {
        if (asked === question) show(view);
      });
  };
  follow(useLab.getState());
  const unsubscribe = useLab.subscribe(follow);
  return () => {
    asked = [];
    stopPolling?.();
    unsubscribe();
  };
}

/**
 * Until the answer for a new position has come, the view is the previous one, and `isStale`. Most answers take a few
 * milliseconds, so an empty listing in between would only flicker.
 */
export function useCodeView(keys: readonly string[]): { view: CodeView; isStale: boolean } {
  const [latest, setLatest] = useState({ view: NO_EVENT, isStale: true });
  useEffect(
    () =>
      followRun(keys, (view) => {
        setLatest((before) => ({ view: view ?? before.view, isStale: view === null }));
      }),
    [keys],
  );
  return latest;
}
