/** Adds the moment on screen to the current talk. */
import { labEntries } from '../../../labs/index';
import type { Checked } from '../../../patterns/reading/checked';
import type { RunSlide } from '../../../scenario/formats/talks/talk';
import { useCause } from '../../state/cause';
import { showAddedSlide, useDialogs } from '../../state/dialogs';
import { invitationOf } from '../../state/lesson/invitation';
import { lessonStepNarration } from '../../state/lesson/paced';
import { notify, useLab } from '../../state/run/store';
import { runNarration } from '../variants/narration';
import { fitCaption } from './caption';
import { slideHere } from './slide-here';
import { appendSlide } from './store';

/** The text of the narration bar, without its suggestion of what to try. */
function sentenceOnScreen(): string {
  const state = useLab.getState();
  // The narration of an outage states the cause that the user has still to find.
  if (useCause.getState().openIn === state.labId) return '';
  const parts = (state.step ?? lessonStepNarration(state) ?? runNarration(state))?.parts;
  if (parts) return parts.map(({ text }) => text).join('');
  return invitationOf(state)?.is ?? labEntries.find(({ id }) => id === state.labId)?.summary ?? '';
}

/** The slide of the moment on screen, with a proposed caption. */
export async function captionedSlideHere(): Promise<Checked<RunSlide>> {
  const slide = await slideHere();
  if (!slide) return { ok: false, problem: 'The run is not open yet.' };
  if (!slide.ok) return slide;
  return {
    ok: true,
    value: {
      ...slide.value,
      caption: slide.value.caption || fitCaption(sentenceOnScreen()),
      autoCaption: true,
    },
  };
}

let isAdding = false;

/** Stores the slide first, and then offers its texts. A double click adds one slide. */
export async function addSlideHere(resume: boolean): Promise<void> {
  if (isAdding || useDialogs.getState().open === 'slide') return;
  isAdding = true;
  const slide = await captionedSlideHere().finally(() => {
    isAdding = false;
  });
  const added = slide.ok ? appendSlide(slide.value) : slide;
  if (added.ok) showAddedSlide(added.value, resume);
  else notify(`The slide was not added. ${added.problem}`, 'bad');
}
