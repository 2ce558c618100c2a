/** Opens the moment of a slide in its lab, where the speaker can change it. */
import { loadLab } from '../../../labs/index';
import { changeBranch, createLog } from '../../../run/shared/log';
import type { Moment } from '../../../scenario/formats/links/moment';
import { ENGINE_REVISION, labRevision } from '../../../scenario/formats/revision';
import {
  isRunSlide,
  showsCompare,
  slideInputs,
  slideUs,
  type RunSlide,
} from '../../../scenario/formats/talks/talk';
import { MOST_EVENTS } from '../../../scenario/formats/links/write-moment';
import { showOpenedCards } from '../../diagram/detail/open-cards';
import { withholdCauseIn } from '../../state/cause';
import { leaveCompare, showInCompare } from '../../state/compare-tab';
import { closeDialogsWithoutResuming } from '../../state/dialogs';
import { showSlideInLab } from '../../state/guide';
import { loadAndRun } from '../../state/loading/on-demand';
import { runIdentity } from '../../state/run/same-run';
import { notify, useLab } from '../../state/run/store';
import { showSlidePanel } from '../../state/sheet';
import { goToMoment } from '../share/open';
import { loadSlideLabs } from './slide-labs';
import { allTalks } from './store';

/** Null when this version has no such lab. A slide that was written by hand takes what it leaves out from its lab. */
export async function momentOfSlide(slide: RunSlide): Promise<Moment | null> {
  const lab = await loadLab(slide.lab);
  const scenario = slide.scenario ?? lab?.scenario;
  if (!scenario) return null;
  const us = slideUs(slide);
  return {
    lab: slide.lab,
    scenario: slide.scenario ?? null,
    engine: slide.engine ?? ENGINE_REVISION,
    revision: slide.revision ?? labRevision({ invariants: [], ...lab, scenario }),
    knobs: slide.knobs ?? {},
    variant: slide.variant,
    numbers: slide.numbers,
    seed: slide.seed ?? scenario.seed,
    log: changeBranch(createLog(slideInputs(slide)), { headUs: us }),
    us,
    events: slide.events ?? MOST_EVENTS,
    selection: slide.selection ?? null,
    views: slide.look?.views ?? [],
    speed: slide.pace ?? scenario.pace,
    hash: slide.hash ?? null,
    beat: slide.lesson?.step,
    pressUs: slide.lesson?.pressUs,
    step: slide.step,
    followed: slide.followed,
    chart: slide.zoom,
  };
}

/** Shows what a slide has beside its moment. The guide's player ends that look when another run opens. */
function showLook(slide: RunSlide): void {
  const { spec } = useLab.getState();
  showSlideInLab(slide, spec && runIdentity(spec));
  withholdCauseIn(slide.withholdsCause ? slide.lab : null);
  showOpenedCards(slide.lab, slide.opened);
  if (slide.panel) showSlidePanel(slide.panel);
}

async function load(slide: RunSlide): Promise<{ moment: Moment | null; fitted: RunSlide }> {
  const [moment, { guide }] = await Promise.all([
    momentOfSlide(slide),
    loadSlideLabs({ title: '', slides: [slide] }),
    import('../guide/player'),
  ]);
  const fitted = guide.stops[0]?.slide;
  return { moment, fitted: isRunSlide(fitted) ? fitted : slide };
}

/** After a reload, gives the run of a slide its look again. */
export async function restoreLook(id: string): Promise<void> {
  const { labId, spec } = useLab.getState();
  const slide = allTalks()
    .flatMap(({ slides }) => slides)
    .find((kept) => kept.id === id)?.slide;
  if (!isRunSlide(slide) || slide.lab !== labId) return;
  const { fitted } = await load(slide);
  if (useLab.getState().spec === spec) showLook(fitted);
}

export function openSlide(slide: RunSlide, number: number): void {
  // The opened moment is paused, so the run that waits behind the dialog must not continue.
  closeDialogsWithoutResuming();
  void loadAndRun(
    'The lab of this slide',
    () => load(slide),
    async ({ moment, fitted }) => {
      if (!moment) notify(`Slide ${number} was not opened: there is no lab called ${slide.lab}.`, 'bad');
      else
        await goToMoment(moment, `Slide ${number}`, () => {
          showLook(fitted);
          if (showsCompare(fitted)) showInCompare({ curve: fitted.curve });
          else leaveCompare();
        });
    },
    `Slide ${number} could not be opened.`,
  );
}
