/** The page plays the beats of every lab as they are tested, and leaves them at any other act. */
import { describe, expect, it, vi } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { loadBeats } from '../../../labs/beats';
import { labEntries } from '../../../labs/index';
import { nextLab, ROUTES } from '../../../labs/routes';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { play } from '../../../run/beats/play';
import { beatsOf, formerBeats } from '../../../scenario/beats';
import { builtIn } from '../../../scenario/parts';
import { textOf } from '../narration/hold';
import { animate, openPage, settle, withoutBrowser } from '../../state/run/testing/page';

withoutBrowser();

/** A new page, on which labs are opened by their bare address. */
async function openBeats() {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const page = await openPage();
  const store = await import('../../state/beats/store');
  const { playBeat, takeUpBeat } = await import('./player');
  const { undo, redo } = await import('../../state/run/log-changes');
  const { loadParts } = await import('../../../scenario/parts');
  const { PARTS } = await import('../../../worker/parts');
  await Promise.all(
    [PARTS.beats, PARTS.longTasks, PARTS.telling, PARTS.view].flatMap((one) => one.load() ?? []),
  );
  (await import('./follow')).followBeats();
  const enter = async (id: string) => {
    const [{ lab }, beats] = [await openLab(id), await loadBeats(id)];
    if (!beats) throw new Error(`${id} has no beats.`);
    await loadParts(lab.scenario, lab.invariants);
    store.enterBeats(lab, beats, true);
    await page.done(page.controller.openLab(id, lab, null, beats.opening));
    return { lab, beats };
  };
  const press = async (index: number) => {
    await page.done(playBeat(index));
    const staged = store.beatOn(page.state());
    if (!staged) throw new Error(`Beat ${index} is not on screen. ${page.notices().join(' ')}`);
    return staged;
  };
  const line = (): string => textOf(store.beatTold(page.state()) ?? { parts: [] });
  const seek = (us: number) => page.done(page.controller.seek(us));
  const index = () => store.beatOn(page.state())?.index;
  return { ...page, store, enter, press, line, seek, index, playBeat, takeUpBeat, undo, redo };
}

it('every lab is on exactly one route, and leads to the next', () => {
  expect(ROUTES.flatMap(({ labs }) => labs).sort()).toEqual(labEntries.map(({ id }) => id).sort());
  expect(['retries', 'partitioned-log', 'live-voting'].map(nextLab)).toEqual([
    'cache-stampede',
    'circuit-breaker',
    undefined,
  ]);
});

it('the sentences of every lab name nodes and numbers that it has', async () => {
  for (const { id } of testedLabs) {
    const [{ lab }, beats] = [await openLab(id), await loadBeats(id)];
    expect(beats, id).not.toBeNull();
    for (const { words, now } of beats ? beatsOf(beats) : []) {
      const numbers = ['total', 'figure', ...Object.keys(beats?.figures ?? {})].map((name) => `#${name}`);
      const roles = now.inputs.join(' ').match(/\$\w+/g) ?? [];
      const known = [...lab.scenario.nodes.map((node) => node.id), ...numbers, ...roles];
      for (const [, name] of `${words?.during ?? ''} ${words?.outcome ?? ''}`.matchAll(/\{([^ .}]*)/g))
        expect(known, id).toContain(name);
    }
  }
});

/** A short run of all tests plays one lab of each form: a second trouble, a protocol, a wait, a rival, a pitfall. */
const FORMS = ['retries', 'raft', 'work-queue', 'cap', 'graphql-n-plus-one'];
const isSample = !isLong && testedLabs.length === labEntries.length;

it('the page shows the very runs that are judged, and tells them in whole words', async () => {
  const { enter, press, seek, line, hash, notices } = await openBeats();
  for (const { id } of testedLabs.filter((one) => !isSample || FORMS.includes(one.id))) {
    const { lab, beats } = await enter(id);
    const at = { seed: lab.scenario.seed, atSec: 11 };
    await seek(at.atSec * 1e6);
    for (const [index, beat] of beatsOf(beats).entries()) {
      const { now, toldUs, endUs, held } = await press(index);
      expect(held, `${id}, ${beat.id}`).toBe(true);
      for (const us of [now.atUs + 500_000, toldUs]) {
        await seek(us);
        expect(line(), `${id}, ${beat.id}`).not.toMatch(
          us === toldUs ? /^$|[{}#$]|– |NaN|undefined/ : /[{}#$]|NaN/,
        );
      }
      // The cured run has the inputs of the broken one, so it proves both.
      if (index !== 1) continue;
      await seek(endUs);
      const judged = play(builtIn, lab, beat.now, at, {
        like: beat.now.like && play(builtIn, lab, beat.now.like, at),
      });
      expect([await hash(), now.numbers.figure.at(-1)], id).toEqual([
        judged.session.sim.hashHex(),
        judged.value,
      ]);
    }
    expect(notices(), id).toEqual([]);
  }
}, 600_000);

describe('a visitor', () => {
  it('reads the outcome only at its time, where the run pauses, and goes on by any other act', async () => {
    const { enter, press, seek, line, state, controller, done, index } = await openBeats();
    await enter('retries');
    const { toldUs } = await press(0);
    await seek(toldUs - 200_000);
    expect(line()).toMatch(/^api stalls for 2 s/);
    controller.play();
    await animate(30);
    expect([state().life, state().position.us]).toEqual(['paused', toldUs]);
    expect(line()).toMatch(/^api is well again.* \d+ requests failed\.$/);
    await done(controller.act({ action: 'crash', target: 'api', args: [] }));
    expect([index(), line(), state().life]).toEqual([undefined, '', 'running']);
    expect((await press(0)).toldUs).toBe(toldUs);
  });

  it('undoes and redoes beats, and a second press meanwhile does nothing', async () => {
    const { enter, press, done, index, undo, redo, playBeat, store, state } = await openBeats();
    await enter('retries');
    await done(Promise.all([playBeat(0), playBeat(1)]));
    await press(1);
    const steps = [index()];
    for (const step of [undo, undo, redo, redo]) {
      await done(step());
      steps.push(store.isCalm(state()) ? -1 : index());
    }
    expect(steps).toEqual([1, 0, -1, 0, 1]);
  });

  it('is told what is true when the claim fails', async () => {
    const { enter, press, seek, line, store } = await openBeats();
    const { lab, beats } = await enter('retries');
    if ('harm' in beats) store.enterBeats(lab, { ...beats, cure: { ...beats.cure, knobs: {} } }, true);
    await seek((await press(1)).toldUs);
    expect(line()).toMatch(
      /: (\d+) without a budget, \1 with it\. At this moment the cure does not help much\.$/,
    );
  });

  it('may press before there is a leader, in the past, and very late', async () => {
    const { enter, press, seek } = await openBeats();
    await enter('raft');
    expect((await press(0)).now.inputs).toMatchObject([{ action: 'crash', target: /^s\d$/ }]);
    await enter('retries');
    await seek(4_200_000);
    expect((await press(0)).now.atUs).toBe(4_200_000);
    await enter('retries');
    await seek(130_000_000);
    expect((await press(0)).now.atUs).toBe(11_000_000);
  });

  it.each([0, 1, 2])('finds beat %i again in a link, also where two beats have one run', async (pressed) => {
    const { enter, press, controller, done, index, takeUpBeat, store } = await openBeats();
    const { lab, beats } = await enter('backpressure');
    await press(pressed);
    const [place, number] = [structuredClone(controller.place()), store.beatNumber()];
    store.enterBeats(lab, beats, false);
    if (place) await done(controller.open({ spec: place.spec, at: place.position, playing: false }));
    expect([index(), store.beatNumber()]).toEqual([undefined, null]);
    void takeUpBeat(number ?? 0);
    await settle();
    expect(index()).toBe(pressed);
  });

  it('finds a beat again in a link that has its former inputs', async () => {
    const { enter, press, controller, done, index, takeUpBeat, store } = await openBeats();
    const { lab, beats } = await enter('two-phase-commit');
    store.enterBeats(lab, formerBeats(beats), true);
    expect((await press(0)).now.inputs).toMatchObject([{ args: ['afterRecord'] }]);
    const [place, pressUs] = [structuredClone(controller.place()), store.pressTime()];
    store.enterBeats(lab, beats, false);
    if (place) await done(controller.open({ spec: place.spec, at: place.position, playing: false }));
    expect(index()).toBeUndefined();
    void takeUpBeat(1, pressUs ?? undefined);
    await settle();
    expect(index()).toBe(0);
  });
});
