/** Draws the steps of one lab or outage, the figures of its essay, and its preview. */
import type { Still } from '../../../drawing/stills/still';
import { controlOf, EssayPlayer } from '../../../figures/essay-player';
import type { Picture } from '../../../figures/messages';
import { drawRun } from '../../../figures/picture';
import { gridOfStep, rowOfStep } from '../../../figures/steps/charts';
import { stepPicture } from '../../../figures/steps/picture';
import { runsOfSteps } from '../../../figures/steps/runs';
import { controlOfStep } from '../../../figures/steps/takes';
import { loadFigures } from '../../../labs/figures';
import { labEntries } from '../../../labs/index';
import { outageCards } from '../../../labs/outages/cards';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { previewOf } from './steps-preview';
import { themedSvg } from './steps-svg';
import type { DrawnFigure, Illustrated, StepPicture, StoryStep } from './steps-types';

/** The preview shows the break of a lab, and the call of an outage, where its impact lasts. */
function cardOf(id: string): { title: string; question: string; step: number } {
  const outage = outageCards.find((one) => OUTAGE_LAB + one.id === id);
  if (outage) return { title: outage.title, question: outage.symptom, step: 3 };
  const lab = labEntries.find((one) => one.id === id);
  if (!lab) throw new Error(`src/labs/${id} has no card.ts.`);
  return { title: lab.title, question: lab.question, step: 1 };
}

const fileOf = (picture: Picture, title: string): StepPicture => ({
  svg: themedSvg(picture, title),
  width: picture.width,
  height: picture.height,
});

async function essayFigures(id: string): Promise<Map<string, DrawnFigure>> {
  const drawn = new Map<string, DrawnFigure>();
  for (const figure of await loadFigures(id)) {
    const player = await EssayPlayer.open(id, figure);
    player.showStill(player.initial);
    drawn.set(figure.id, {
      href: await player.link(),
      alt: figure.alt,
      control: controlOf(figure),
      wide: fileOf(await player.draw('wide'), figure.alt),
      phone: fileOf(await player.draw('phone'), figure.alt),
    });
  }
  return drawn;
}

export async function illustrate(id: string): Promise<Illustrated> {
  const { title, question, step } = cardOf(id);
  const steps: StoryStep[] = [];
  const pictures: Still[] = [];
  for await (const run of runsOfSteps(id)) {
    const grid = gridOfStep(run);
    const picture = await drawRun(run.lab, run.session, 'wide', grid);
    const row = rowOfStep(run);
    const wide = stepPicture(row, picture, 'wide');
    const phone = stepPicture(row, await drawRun(run.lab, run.session, 'phone', grid), 'phone');
    steps.push({
      title: run.title,
      setup: run.setup,
      says: run.says,
      href: run.href,
      answer: run.answer,
      alt: wide.alt,
      control: controlOfStep(run),
      wide: fileOf(wide, `${title}: ${run.title}`),
      phone: fileOf(phone, `${title}: ${run.title}`),
    });
    if (pictures.length <= step) pictures.push(picture);
  }
  return {
    steps,
    figures: await essayFigures(id),
    preview: await previewOf(title, question, pictures[pictures.length - 1]),
  };
}
