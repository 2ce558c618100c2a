/** Asks the worker for the chart: ten times a second at most while the run goes on, and once after each change else. */
import type { Story, StoryAsk } from '../../../protocol/messages';
import { askFor } from '../time-axis';
import { whereAbouts } from '../panel/view';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useShownCards } from '../../state/open-views';
import { axisAround, axisFor, fittedAxis, wholeAxis, type Axis } from './axis';
import { broughtAxis } from './brought';
import { askedPerSec } from './columns';
import { nextShot, useStoryChart } from './shot';
import type { Subject } from './subject';

const EVERY_MS = 100;

/** Keeps the chart up to date. @returns what ends it */
export function feedStory(subject: Subject): () => void {
  const { lanes, counted, staged } = subject;
  const ghostOf = ghostFeed(subject);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let askedAtMs = -EVERY_MS;
  let asked: readonly unknown[] = [];
  let asking = false;
  let ended = false;

  const ask = async (): Promise<void> => {
    timer = undefined;
    asking = true;
    askedAtMs = performance.now();
    asked = situation(subject);
    const { opened, log, position } = useLab.getState();
    const axis = wantedAxis(subject);
    const { columnUs } = axis;
    const clients = shownClients();
    const question = { ...askFor(axis), columnUs, lanes, clients, counted, sinceUs: staged?.now.atUs };
    const [story, ghost] = await Promise.all([controller.look('story', question), ghostOf(question)]);
    asking = false;
    if (ended) return;
    if (story && opened === useLab.getState().opened)
      useStoryChart.setState(({ shot }) => ({
        shot: nextShot({ axis, subject, story, ghost, atUs: position.us }, log, shot),
      }));
    plan();
  };

  const plan = (): void => {
    const { life } = useLab.getState();
    if (life === 'loading' || life === 'failed' || document.hidden) return;
    if (timer !== undefined || asking || ended || useStoryChart.getState().width === 0) return;
    const now = situation(subject);
    if (now.every((part, i) => part === asked[i])) return;
    timer = setTimeout(() => void ask(), Math.max(0, askedAtMs + EVERY_MS - performance.now()));
  };

  const ends = [
    controller.frames.subscribe(plan),
    useLab.subscribe((state, before) => {
      if (state.opened !== before.opened) useStoryChart.setState({ shot: null, cursorUs: null });
      plan();
    }),
    useStoryChart.subscribe(plan),
    useShownCards.subscribe(plan),
  ];
  document.addEventListener('visibilitychange', plan);
  plan();
  return () => {
    ended = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', plan);
    for (const end of ends) end();
  };
}

/** Gives the story of the other run of a beat or a mend. It is whole, so it is asked for only when the axis changes. */
function ghostFeed({ ghost, staged, unmended }: Subject): (ask: StoryAsk) => Promise<Story | null> {
  let known: { key: string; story: Story | null } | null = null;
  return async (ask) => {
    const other = ghost?.ask ?? unmended;
    if (!other || ask.fromUs > (staged?.endUs ?? unmended?.toUs ?? -1)) return null;
    const key = JSON.stringify(ask);
    if (known?.key !== key || !known.story) {
      // The system without a mend lacks some parts of the lanes.
      const story = ghost ? { ...ask, counted: ghost.counted } : { ...ask, lanes: [] };
      known = { key, story: await controller.look('ghost', { ...other, story }) };
    }
    return known.story;
  };
}

/** Everything on which the answer depends: while it is the same, nothing is asked. */
function situation(subject: Subject): readonly unknown[] {
  const { latest } = controller.frames;
  const { position, opened, log, speed } = useLab.getState();
  const { branch, us, events } = latest?.position ?? position;
  // The right width of columns is known only when the requests of the first ones are known.
  const { columnUs } = wantedAxis(subject);
  const { cards } = useShownCards.getState();
  const { width, focus, brought } = useStoryChart.getState();
  return [opened, log, branch, us, events, speed, width, focus, brought, columnUs, cards];
}

/** The clients in the picture, when it is limited to some: chart and cards count the same. */
function shownClients(): string[] | null {
  const { cards } = useShownCards.getState();
  const clients = (useLab.getState().opened?.nodes ?? []).filter(
    ({ id, group, isSource }) => isSource && (cards?.includes(id) || cards?.includes(group)),
  );
  return clients.length > 0 ? clients.map(({ id }) => id) : null;
}

/** The axis of the chart at the playhead, for a link. There is none where the page chooses it from the moment alone. */
export function shownAxis(): Axis | undefined {
  const { shot, isWhole, focus } = useStoryChart.getState();
  return shot && !isWhole && !focus ? wantedAxis(shot.subject) : undefined;
}

function wantedAxis({ staged }: Subject): Axis {
  const { shot, width, isWhole, focus } = useStoryChart.getState();
  const where = whereAbouts();
  if (focus) return fittedAxis(focus.untilUs, { ...where, width });
  if (isWhole && !staged) return wholeAxis(where.playheadUs);
  const brought = isWhole ? null : broughtAxis(where.playheadUs);
  if (brought) return brought;
  const perSec = shot ? askedPerSec(shot.story.columns) : null;
  const axis = axisFor({ ...where, width, speed: useLab.getState().speed, perSec }, shot?.axis ?? null);
  return (
    (staged && axisAround({ fromUs: staged.now.atUs, toUs: staged.toldUs }, axis, where.playheadUs)) ?? axis
  );
}
