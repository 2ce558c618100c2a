/** The `postMessage` protocol between an embedded lab and its host page. `docs/how-to/embed-a-lab.md` describes it. */
import { US_PER_S } from '../../../kernel/shared/time';
import { MOMENT_LIMITS } from '../../../scenario/formats/links/moment';
import { awaitsCause } from '../../features/guide/on-call';
import { goToSlide, nextSlide, previousSlide } from '../../features/guide/player';
import { isGuideLeading, useGuide } from '../../state/guide';
import { textOf } from '../../features/narration/hold';
import { controller } from '../../state/run/controller';
import { takeStep } from '../../state/run/steps';
import { useCause } from '../../state/cause';
import { notify, useLab } from '../../state/run/store';
import { fieldsOf, type Fields } from '../../state/storage/storage';
import { useEmbedSize } from '../../state/embed-height';
import { applyTextInput } from './inputs';
import { forwardKeys } from './keys';

const MAX_SEEK_SEC = MOMENT_LIMITS.us / US_PER_S;

function stateMessage(): Fields {
  const { labId, life, position, narration } = useLab.getState();
  const { guide, index } = useGuide.getState();
  return {
    faultline: 'state',
    lab: labId,
    playing: life === 'running',
    seconds: position.us / US_PER_S,
    events: position.events,
    // The host may show the line, which would give the cause of an outage away.
    line: narration && useCause.getState().openIn !== labId ? textOf(narration) : null,
    stop: guide ? index + 1 : null,
    stops: guide?.stops.length ?? 0,
  };
}

/** @returns why the command was rejected, or null if it was executed */
async function executeCommand({
  faultline: command,
  seconds,
  back,
  to,
  does,
  play,
}: Fields): Promise<string | null> {
  if (command === 'play') controller.play();
  else if (command === 'pause') controller.pause();
  else if (command === 'step') await takeStep('event', back === true);
  else if (command === 'seek') return seek(seconds);
  else if (command === 'stop') return goTo(to, play === true);
  else if (command === 'input') return input(does, play === true);
  else if (command !== 'state') return '“faultline” must be play, pause, seek, step, stop, input or state.';
  return null;
}

async function seek(seconds: unknown): Promise<string | null> {
  if (typeof seconds !== 'number' || !(seconds >= 0 && seconds <= MAX_SEEK_SEC))
    return `“seconds” of seek must be a number from 0 to ${MAX_SEEK_SEC}.`;
  const us = Math.round(seconds * US_PER_S);
  controller.pause();
  await (us > useLab.getState().headUs ? controller.runUntil(us) : controller.seek(us));
  return null;
}

async function input(does: unknown, shouldPlay: boolean): Promise<string | null> {
  const says =
    typeof does === 'string'
      ? await applyTextInput(does)
      : '“does” of input must be a text, such as "crash s1".';
  // The visitor has clicked a link in the host page and is watching the iframe, so the error is shown there too.
  if (says !== null) notify(says, 'warn');
  // A guide plays by itself.
  else if (shouldPlay && !isGuideLeading(useGuide.getState())) controller.play();
  return says;
}

/**
 * The slide (1-based) that the guide is at or is playing towards. It does not change while the visitor leaves the
 * guide.
 */
let targetSlide = 0;

/** Follows the host's slide deck: plays to the next slide, and jumps to any other. */
async function followDeckTo(to: number): Promise<void> {
  if (to === targetSlide) return;
  const { index, phase, act } = useGuide.getState();
  if (to === index + 2 && awaitsCause(useGuide.getState())) await nextSlide();
  await (to === index + 2 && phase !== 'playing' && act?.outcome !== null ? nextSlide() : goToSlide(to - 1));
}

async function goTo(to: unknown, shouldPlay: boolean): Promise<string | null> {
  const count = useGuide.getState().guide?.stops.length;
  if (count === undefined) return 'There are no slides without a guide: add /guide/tour to the address.';
  if (to === 'next') await nextSlide();
  else if (to === 'previous') await previousSlide();
  else if (typeof to === 'number' && Number.isInteger(to) && to >= 1 && to <= count)
    await (shouldPlay ? followDeckTo(to) : goToSlide(to - 1));
  else return `“to” of stop must be next, previous, or a whole number from 1 to ${count}.`;
  return null;
}

/**
 * Executes the host page's commands in order, and reports every change to it. Posting to any origin is safe: an
 * embedded lab shows only what its URL contains, and none of the visitor's saved runs.
 * @returns a function that disconnects
 */
export function connectToHost(): () => void {
  if (window.parent === window) return () => undefined;
  const post = (message: unknown): void => {
    window.parent.postMessage(message, '*');
  };
  let lastSentJson = '';
  const reportStateChange = (): void => {
    const state = stateMessage();
    if (JSON.stringify(state) !== lastSentJson) post(state);
    lastSentJson = JSON.stringify(state);
  };
  const reportSize = (): void => {
    const { height } = useEmbedSize.getState();
    if (height > 0) post({ faultline: 'size', height });
  };
  let isExecuting = false;
  const reportSlideChange = (): void => {
    const { guide, index, phase } = useGuide.getState();
    const to = index + (phase === 'playing' ? 2 : 1);
    if (!guide || phase === 'astray' || to === targetSlide) return;
    if (targetSlide > 0 && !isExecuting) post({ faultline: 'moved', to });
    targetSlide = to;
  };
  let queue = Promise.resolve();
  const onMessage = ({ source, data }: MessageEvent): void => {
    const message = fieldsOf(data);
    if (source !== window.parent || !('faultline' in message)) return;
    queue = queue.then(async () => {
      isExecuting = true;
      const says = await executeCommand(message);
      isExecuting = false;
      post({ ...(says === null ? stateMessage() : { faultline: 'error', says }), id: message.id });
    });
  };
  window.addEventListener('message', onMessage);
  const unsubscribes = [
    useLab.subscribe(reportStateChange),
    useGuide.subscribe(reportStateChange),
    useGuide.subscribe(reportSlideChange),
    useEmbedSize.subscribe(reportSize),
    forwardKeys(post),
  ];
  reportStateChange();
  reportSlideChange();
  post({ faultline: 'ready', stops: useGuide.getState().guide?.stops.length ?? 0 });
  reportSize();
  return () => {
    window.removeEventListener('message', onMessage);
    for (const unsubscribe of unsubscribes) unsubscribe();
  };
}
