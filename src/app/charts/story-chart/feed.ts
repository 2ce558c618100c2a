/** What the story chart requests from the worker. */
import type { Story, StoryAsk } from '../../../protocol/messages';
import { playheadDependencies, startFeed, whereAbouts, type FedChart } from '../feed';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useShownCards } from '../../state/open-views';
import { beatAxis, clientsAmong, ghostAsk, storyAsk } from './ask';
import { axisFor, fittedAxis, steppingAxis, wholeAxis, type Axis } from './axis';
import { broughtAxis } from './brought';
import { askedPerSec } from './columns';
import { nextShot, useStoryChart } from './shot';
import type { Subject } from './subject';

/**
 * Keeps the chart up to date.
 * @returns a function that ends the requests
 */
export function feedStory(subject: Subject): () => void {
  const ghostOf = ghostFeed(subject);
  const request: FedChart['request'] = async () => {
    const { log, position, opened } = useLab.getState();
    const axis = wantedAxis(subject);
    const question = storyAsk(
      axis,
      subject,
      clientsAmong(opened?.nodes ?? [], useShownCards.getState().cards),
    );
    const [story, ghost] = await Promise.all([controller.look('story', question), ghostOf(question)]);
    if (!story) return null;
    const fresh = { axis, subject, story, ghost, atUs: position.us };
    return () => {
      useStoryChart.setState(({ shot }) => ({ shot: nextShot(fresh, log, shot) }));
    };
  };
  const chart = { dependencies: () => dependenciesOf(subject), request };
  return startFeed([chart], [useStoryChart, useShownCards], () => {
    useStoryChart.setState({ shot: null, cursorUs: null });
  });
}

/** Gives the story of the other run of a beat or a mend. It is whole, so it is asked for only when the axis changes. */
function ghostFeed(subject: Subject): (ask: StoryAsk) => Promise<Story | null> {
  const { ghost, staged, unmended } = subject;
  let known: { key: string; story: Story | null } | null = null;
  return async (ask) => {
    const other = ghost?.ask ?? unmended;
    if (!other || ask.fromUs > (staged?.endUs ?? unmended?.toUs ?? -1)) return null;
    const key = JSON.stringify(ask);
    if (known?.key !== key || !known.story) {
      const story = ghostAsk(ask, subject);
      known = { key, story: await controller.look('ghost', { ...other, story }) };
    }
    return known.story;
  };
}

function dependenciesOf(subject: Subject): readonly unknown[] | null {
  const { width, focus, brought } = useStoryChart.getState();
  if (width === 0) return null;
  // The right width of columns is known only when the requests of the first ones are known.
  const { columnUs } = wantedAxis(subject);
  const { cards } = useShownCards.getState();
  const { speed, step } = useLab.getState();
  return [...playheadDependencies(), speed, step === null, width, focus, brought, columnUs, cards];
}

/** The axis of the chart at the playhead, for a link. There is none where the page chooses it from the moment alone. */
export function shownAxis(): Axis | undefined {
  const { shot, isWhole, focus } = useStoryChart.getState();
  const isStepping = useLab.getState().step !== null;
  return shot && !isWhole && !focus && !isStepping ? wantedAxis(shot.subject) : undefined;
}

function wantedAxis(subject: Subject): Axis {
  const { shot, width, isWhole, focus } = useStoryChart.getState();
  const where = whereAbouts();
  if (focus) return fittedAxis(focus.untilUs, { ...where, width });
  if (isWhole && !subject.staged) return wholeAxis(where.playheadUs);
  if (!isWhole && useLab.getState().step !== null) return steppingAxis(where.playheadUs);
  const brought = isWhole ? null : broughtAxis(where.playheadUs);
  if (brought) return brought;
  const perSec = shot ? askedPerSec(shot.story.columns) : null;
  return (
    beatAxis(subject, { ...where, width }) ??
    axisFor({ ...where, width, speed: useLab.getState().speed, perSec }, shot?.axis ?? null)
  );
}
