/** Presents the current talk, or else the guide that the speaker has drafted for the run on screen. */
import {
  checkGuide,
  GUIDE_LIMITS,
  writeGuide,
  type OwnGuide,
} from '../../../scenario/formats/guides/guide-file';
import { useGuide } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { restoreContext } from '../../state/run/experiments';
import { restoreHistory, useHistory } from '../../state/run/history';
import { notify, useLab, type ResumePoint } from '../../state/run/store';
import { useShare } from '../../state/share';
import { enterStage, useOnStage } from '../../state/stage';
import { isDraftOfRun, loadGuideDraft } from '../guide/draft';
import { slidesOf } from '../guide/make';
import { leaveGuide, openOwnGuide } from '../guide/open';
import { momentAt } from '../share/take';
import { isRegularLab } from '../share/title';
import { presentTalk } from './present';
import { currentTalk } from './store';

export async function presentOwnSlides(): Promise<void> {
  const talk = await currentTalk();
  if (talk && talk.slides.length > 0) return presentTalk(talk);
  const place = controller.resumePoint();
  const guide = place && draftedGuide(place);
  if (place && guide) await presentDraft(guide, place);
  else enterStage();
}

function draftedGuide(place: ResumePoint): OwnGuide | null {
  const [draft, moment] = [loadGuideDraft(place.labId), momentAt(place, null)];
  if (!draft || !moment || !isDraftOfRun(draft.moment, moment.log)) return null;
  const title = draft.title.trim() || place.spec.scenario.title.slice(0, GUIDE_LIMITS.title);
  const checked = checkGuide(writeGuide({ ...moment, title, stops: slidesOf(moment, draft.choices) }));
  if (!checked.ok) notify(`Your guide is not finished, so it was not presented: ${checked.problem}`, 'warn');
  return checked.ok ? checked.value : null;
}

/** Leaving the stage returns to the run with the bookmarks, so that the speaker can go on with the draft. */
async function presentDraft(guide: OwnGuide, place: ResumePoint): Promise<void> {
  const [undoSteps, { home }] = [useHistory.getState(), useShare.getState()];
  await openOwnGuide(guide, 'Your guide', 'look');
  enterStage();
  if (!useGuide.getState().guide) return;
  if (isRegularLab(place))
    notify('These are the slides of your guide.', 'calm', {
      title: 'Present the ready-made talk',
      run: leaveGuide,
    });
  const unsubscribe = useOnStage.subscribe(({ isOn }) => {
    if (isOn) return;
    unsubscribe();
    if (useShare.getState().home !== home || !useLab.getState().spec) return;
    leaveGuide();
    void controller.open({ spec: place.spec, at: place.position, playing: false }).then(async (isOpen) => {
      if (!isOpen) return;
      restoreHistory(undoSteps);
      await restoreContext(place);
    });
  });
}
