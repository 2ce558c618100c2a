/** What a reader can do with a figure. `FAULTLINE_LONG` takes the steps of all labs and outages, and not only a few. */
import { describe, expect, it } from 'vitest';
import { flattenMarks } from '../drawing/widgets/marks';
import { encodedMomentIn } from '../app/features/share/link';
import { readLink } from '../app/features/share/read-link';
import { everyNth, isLong } from '../kernel/testing/effort';
import { loadFigures } from '../labs/figures';
import { outageCards } from '../labs/outages/cards';
import { testedLabs } from '../labs/testing/open-lab';
import { labNamedIn } from '../run/shared/saved-moment';
import { Session } from '../run/session';
import { builtIn, loadParts } from '../scenario/model/parts';
import { OUTAGE_LAB } from '../scenario/system/types';
import { EssayPlayer } from './essay-player';
import type { Picture } from './messages';
import { drawRun } from './picture';
import type { Player } from './player';
import { valuesOf } from './run';
import { gridOfStep, rowOfStep } from './steps/charts';
import { stepPicture } from './steps/picture';
import { StepPlayer } from './steps/player';
import { runsOfSteps } from './steps/runs';
import { controlOfStep } from './steps/takes';

const ALL = [...testedLabs.map(({ id }) => id), ...outageCards.map(({ id }) => OUTAGE_LAB + id)];
/** A fix, a protocol with roles, and an outage. */
const IDS = isLong ? ALL : ['circuit-breaker', 'zab', 'outages/slack-2021'];
const FRAME_SEC = 1.7;

const wordsOf = ({ marks, charts = '' }: Picture): string =>
  flattenMarks(marks).reduce((all, mark) => (mark.is === 'text' ? `${all} ${mark.text}` : all), '') +
  charts.replace(/(<[^>]*>)+/g, ' ');

async function framesOf(player: Player, value: number): Promise<Picture[]> {
  player.start(value);
  const frames = [await player.draw('wide')];
  while (player.progress < 1) {
    player.play(FRAME_SEC);
    frames.push(await player.draw('wide'));
  }
  return frames;
}

/** The run that the playground makes of a link is the one of which the link was made. */
async function expectToOpen(href: string): Promise<void> {
  const id = /^#\/(.*)\/m\//.exec(href)?.[1] ?? '';
  const read = await readLink(id, encodedMomentIn(href, id) ?? '');
  if (!read.ok) throw new Error(read.problem);
  const { scenario, knobs, seed, log, events, us, hash } = read.value;
  const lab = await labNamedIn(read.value);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  const spec = { scenario: scenario ?? lab.scenario, invariants: lab.invariants, knobs, seed, log };
  await loadParts(spec.scenario, spec.invariants);
  const session = new Session(builtIn, spec, { clockMs: () => 0 });
  session.returnTo(events, us);
  expect([session.playheadUs, session.sim.hashHex()]).toEqual([us, hash]);
}

it.each(IDS)(
  'each step of %s plays in the size of its still and ends as it, and its control changes it',
  async (id) => {
    let index = 0;
    for await (const run of runsOfSteps(id)) {
      const still = stepPicture(
        rowOfStep(run),
        await drawRun(run.lab, run.session, 'wide', gridOfStep(run)),
        'wide',
      );
      const player = await StepPlayer.open(id, index++);
      const own = await framesOf(player, player.initial);
      expect(await player.link(), run.title).toBe(run.href);
      const other = controlOfStep(run) ? await framesOf(player, 1 - player.initial) : [];
      for (const frame of [...own, ...other]) {
        expect([frame.width, frame.height], run.title).toEqual([still.width, still.height]);
        expect(wordsOf(frame) + String(frame.charts), run.title).not.toMatch(/NaN|undefined|Infinity/);
      }
      expect(own.length, run.title).toBeGreaterThan(1);
      expect(wordsOf(own[own.length - 1]), run.title).toBe(wordsOf(still));
      if (other.length === 0) continue;
      expect(wordsOf(other[other.length - 1]), run.title).not.toBe(wordsOf(still));
      await expectToOpen(await player.link());
    }
  },
  120_000,
);

const essays = await Promise.all(
  testedLabs.map(async ({ id: labId }) => (await loadFigures(labId)).map((figure) => ({ labId, figure }))),
);

describe.each(everyNth(essays.flat(), 3))('the figure $figure.id of $labId', ({ labId, figure }) => {
  it('takes what the reader does at any time, and links to the run on screen', async () => {
    const player = await EssayPlayer.open(labId, figure);
    const { control } = figure;
    player.showStill(player.initial);
    await expectToOpen(await player.link());
    player.start(player.initial);
    for (const value of valuesOf(figure).keys()) {
      player.play(0.9);
      if (control.is !== 'button') player.start(value);
      else if (value === 0 || control.undo) player.press();
    }
    player.play(60);
    expect(player.progress).toBe(1);
    expect(player.run.session.refusals.take()).toEqual([]);
    await expectToOpen(await player.link());
  });
});
