/** Polls only while there is something to see, so that a paused page does no work. */
import { POLL_MS } from '../canvas/use-floating';

const POLLS_PER_ROUND = 8;

/**
 * Polls in rounds. After a round in which the element did not change, it waits for the next change.
 * @returns a function that ends it
 */
export function pollWhileChanging(element: Element, poll: (endsRound: boolean) => void): () => void {
  let timer: ReturnType<typeof setInterval> | undefined;
  let polls = 0;
  let hasChanged = false;
  const tick = (): void => {
    const endsRound = ++polls % POLLS_PER_ROUND === 0;
    poll(endsRound);
    if (!endsRound) return;
    if (!hasChanged) {
      clearInterval(timer);
      timer = undefined;
    }
    hasChanged = false;
    mutations.observe(element, { subtree: true, childList: true, attributes: true, characterData: true });
  };
  const onChange = (): void => {
    hasChanged = true;
    // A playing diagram changes in every frame, and one change a round is enough to know.
    mutations.disconnect();
    timer ??= setInterval(tick, POLL_MS);
  };
  const mutations = new MutationObserver(onChange);
  const sizes = new ResizeObserver(onChange);
  const listeners = new AbortController();
  sizes.observe(element);
  for (const type of ['scroll', 'pointerout'])
    element.addEventListener(type, onChange, { capture: true, signal: listeners.signal });
  onChange();
  return () => {
    clearInterval(timer);
    mutations.disconnect();
    sizes.disconnect();
    listeners.abort();
  };
}
