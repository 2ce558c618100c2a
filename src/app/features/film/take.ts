/**
 * Runs inside the film's iframe: advances the run from frame to frame and captures each. Frames are chosen by simulated
 * time, so they do not depend on how long rendering takes.
 */
import { create } from 'zustand';
import type { Narration } from '../../../protocol/messages';
import { scopeOf } from '../../../scenario/signals';
import { RowReader } from '../../charts/live/feed';
import { Plot } from '../../charts/live/lazy-plot';
import type { Row } from '../../charts/model/row';
import { loadDrawers } from '../../diagram/widgets/drawers';
import { codeFailure } from '../narration/code-failure';
import { openedNodes } from '../../diagram/layout/first';
import { overrideTheme } from '../../state/storage/prefs';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { setOpenViews } from '../../state/open-views';
import { VIEWS } from '../../views/views';
import { drawPart } from './camera';
import type { Shot, Take } from './shot';

export const useTaken = create<{ shot: Shot | null; line: Narration['parts']; row: Row | null }>(() => ({
  shot: null,
  line: [],
  row: null,
}));

/** The space-time view delays its data request, by less than this. */
const SLOW_VIEW_MS = 160;
/** Recharts draws new data up to two animation frames after it receives them. */
const QUIET_ROUNDS = 3;
/** Give up waiting after this many animation frames. */
const MOST_ROUNDS = 3_000;

const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

/**
 * Waits until the page has loaded and drawn everything that it needs.
 * @param quietRounds the number of consecutive animation frames without a DOM change or a request
 */
async function settled(set: HTMLElement, quietRounds: number): Promise<void> {
  let quiet = 0;
  const observer = new MutationObserver(() => (quiet = 0));
  observer.observe(set, { subtree: true, childList: true, attributes: true, characterData: true });
  try {
    for (let round = 0; quiet < quietRounds; round++) {
      if (round > MOST_ROUNDS) throw new Error('The picture does not come to rest.');
      const asked = controller.settledRequests;
      quiet++;
      await new Promise(requestAnimationFrame);
      await pause(0);
      const isLoading = document.fonts.status === 'loading' || set.querySelector('[data-loading]') !== null;
      if (asked === null || asked !== controller.settledRequests || isLoading) quiet = 0;
    }
  } finally {
    observer.disconnect();
  }
}

/**
 * Opens the film's run at its start time.
 * @throws Error when the run cannot be opened
 */
export async function prepare(shot: Shot, set: HTMLElement): Promise<Take> {
  const { lab, spec, shown, subject, selection, speed, fromUs } = shot;
  overrideTheme(shot.theme);
  const at = { branch: spec.log.current, us: fromUs, events: Number.MAX_SAFE_INTEGER };
  if (!(await controller.open({ spec, at, playing: false }))) throw new Error('The run was not opened.');
  const scope = scopeOf(lab, shown.cards, subject.figure?.metric);
  await controller.request('chartContext', { context: { scope, step: subject.step?.grid ?? null } });
  await Promise.all([Plot.preload(), ...shown.open.map(async (id) => VIEWS[id]?.preload())]);
  const { opened, labId } = useLab.getState();
  useLab.setState({ lab, selection });
  setOpenViews(labId, shown.opening ? [] : shown.open);
  const cards = openedNodes(opened?.nodes ?? [], shown.opening?.opened ?? []);
  const ask = cards.length > 0 ? { opened: { cards, names: lab.names ?? {} } } : {};
  const charts = opened && new RowReader({ lab, opened, subject, shown: shown.cards, charts: 'row' });
  return async (us, pen) => {
    const isFirst = useTaken.getState().shot === null;
    const still = await controller.request('still', { us, speed, ...ask });
    if (!still) throw new Error('The run has ended.');
    await loadDrawers(still.details);
    const row = (await charts?.read()) ?? null;
    const failure = codeFailure(useLab.getState());
    useTaken.setState({ shot, row, line: failure ? [{ text: failure }] : shot.lineAt(us, still.narration) });
    if (isFirst) await settled(set, 12);
    if (shown.open.includes('space-time')) await pause(SLOW_VIEW_MS);
    await settled(set, QUIET_ROUNDS);
    await drawPart(set, pen);
  };
}
