/** Takes a talk to the stage, and leads back to the page and the run where the speaker was. */
import { navigate } from 'wouter/use-hash-location';
import type { Talk } from '../../../scenario/formats/talks/talk';
import { OWN_LAB } from '../../../scenario/system/types';
import { restoreExpandedCards, useExpandedByUser } from '../../diagram/detail/open-cards';
import { isTalkAddress, pathOf } from '../../state/address';
import { isGuideLeading, returnToGuide, useGuide } from '../../state/guide';
import { restoreLesson, useLesson } from '../../state/lesson/store';
import { setOpenViews, useOpenViews } from '../../state/open-views';
import { reopenSystem } from '../../state/own-system';
import { controller } from '../../state/run/controller';
import { beginNavigation, restoreHistory, useHistory } from '../../state/run/history';
import { runIdentity } from '../../state/run/same-run';
import { showStep } from '../../state/run/steps';
import { select, useLab, type ResumePoint } from '../../state/run/store';
import { enterFullScreen, showStage } from '../../state/stage';
import { fieldsOf } from '../../state/storage/storage';
import { goToSlide } from '../guide/player';
import { resumeAutosave } from '../guide/autosave';
import { isRegularLab } from '../share/title';
import { talkPath } from './link';

/** The address of a talk that is too long for a link. It shows the talk that this browser keeps. */
export const KEPT_TALK_PATH = '/talk';

/** What the history entry of a talk holds, so that a reload returns to it. */
export function talkEntry(): { slide: number; isPresented: boolean } {
  const { slide, isPresented } = fieldsOf(history.state);
  return { slide: Number.isInteger(slide) ? Number(slide) : 0, isPresented: isPresented === true };
}

let origin: { path: string; place: ResumePoint; restore: () => void } | null = null;

function noteOrigin(): void {
  const place = controller.resumePoint();
  const [guided, lesson, views, cards] = [
    useGuide.getState(),
    useLesson.getState(),
    useOpenViews.getState(),
    useExpandedByUser.getState(),
  ];
  const [undoSteps, { selection, step }] = [useHistory.getState(), useLab.getState()];
  const restore = (): void => {
    restoreLesson(lesson);
    setOpenViews(views.labId, views.open);
    restoreExpandedCards(cards);
    restoreHistory(undoSteps);
    select(selection);
    // The run is opened anew, and so has a new identity.
    const { spec } = useLab.getState();
    returnToGuide(guided, spec && runIdentity(spec));
    if (guided.guide) void resumeAutosave(guided.guide);
    if (isGuideLeading(guided)) void goToSlide(guided.index);
    else if (step) void showStep(step.size, step.follows);
  };
  origin = place && { path: pathOf(location.hash), place, restore };
}

/** Presents a talk from the slide with this index. */
export async function presentTalk(talk: Talk, index = 0): Promise<void> {
  enterFullScreen();
  const path = (await talkPath(talk)) ?? KEPT_TALK_PATH;
  const isOnTalk = isTalkAddress(location.hash);
  if (!isOnTalk) noteOrigin();
  const state = { slide: index, isPresented: !isOnTalk || talkEntry().isPresented };
  navigate(path, { state, replace: isOnTalk });
}

/** Called as the page of a talk closes. If it gives way to the page of the speaker, that gets its run back. */
export function restoreOrigin(): void {
  if (isTalkAddress(location.hash)) return;
  const left = origin;
  origin = null;
  if (left?.path !== pathOf(location.hash)) return;
  // The system counts as just opened, since it need not be a saved one.
  if (left.place.labId === OWN_LAB) reopenSystem();
  beginNavigation({ place: left.place, arrived: left.restore });
}

/** The title of the lab from which the speaker has come, if it has a ready-made talk. */
export function originLabTitle(): string | null {
  return origin && isRegularLab(origin.place) ? origin.place.lab.scenario.title : null;
}

/** Returns to that lab, and presents its ready-made talk. */
export function presentOriginLab(): void {
  if (!origin) return;
  const { restore } = origin;
  origin.restore = () => {
    restore();
    showStage();
    enterFullScreen();
  };
  history.back();
}
