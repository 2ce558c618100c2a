/** The page chooses each variant of each lab, and offers its fault. */
import { describe, expect, it, vi } from 'vitest';
import type { ActionName, Input } from '../../../kernel/shared/input';
import { loadLesson } from '../../../labs/lessons';
import { openLab as loadLab } from '../../../labs/testing/open-lab';
import { inputsOf } from '../../../labs/testing/runs';
import { everyNth } from '../../../kernel/testing/effort';
import { labsWithVariants } from '../../../labs/testing/variants';
import { changeBranch, currentBranch } from '../../../run/shared/log';
import { editLog } from '../../../run/steering/edits';
import { checkMoment } from '../../../scenario/formats/links/moment';
import { shortMoment } from '../../../scenario/formats/links/moment-link';
import { MOST_EVENTS, writeMoment } from '../../../scenario/formats/links/write-moment';
import { labRevision } from '../../../scenario/formats/revision';
import { slideOfMoment } from '../../../scenario/formats/talks/talk';
import { faultOf } from '../../../scenario/lab/variants';
import { smallMoment } from '../../../scenario/testing/moments';
import { formatInput } from '../../../scenario/text/words';
import { installFakeBrowser, openPage } from '../../state/run/testing/page';
import { textOf } from '../narration/hold';

installFakeBrowser();

const labs = await labsWithVariants();

/** A paused page with a lab, as its plain address opens it. */
async function openLab(id: string) {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const [{ lab }, lesson] = [await loadLab(id), (await loadLesson(id)) ?? expect.fail(id)];
  const variants = lesson.variants?.list ?? [];
  const page = await openPage();
  const app = {
    ...(await import('../../state/lesson/store')),
    ...(await import('../../state/lesson/variant')),
    ...(await import('../../state/lesson/variant-inputs')),
    ...(await import('../../state/run/log-changes')),
    ...(await import('../../state/run/start')),
    ...(await import('../talk/slide-labs')),
    ...(await import('./fault')),
    ...(await import('./narration')),
    ...(await import('./open-variant')),
    ...(await import('./switch-setting')),
    ...(await import('./variant-setting')),
  };
  const { MODULES } = await import('../../../worker/parts');
  await Promise.all(
    [MODULES.longTasks, MODULES.narrator, MODULES.view, MODULES.typedAct].flatMap((one) => one.load() ?? []),
  );
  await (await import('../../../scenario/model/parts')).loadParts(lab.scenario, lab.invariants);
  app.enterLesson(lab, lesson, true);
  await page.done(page.controller.openLab(id, lab, null, lesson.opening));
  page.controller.pause();
  return {
    ...{ page, app, lab, lesson, variants },
    shown: () => [app.currentVariant(page.state())?.id, app.variantDiagram(page.state())],
    choose: (name: string) =>
      page.done(app.chooseVariant(variants.find((one) => one.id === name) ?? expect.fail(name))),
    act: (action: ActionName, target: string, ...args: (string | number)[]) =>
      page.done(page.controller.act({ action, target, args })),
  };
}

describe.each(labs.filter((one) => one.id === 'raft' || everyNth(labs, 4).includes(one)))(
  'the menu of $id',
  ({ id }) => {
    it('gives the diagram of the address and injects the fault, and one undo takes the choice back', async () => {
      const { page, app, lab, lesson, variants, shown, choose } = await openLab(id);
      for (const variant of variants.slice(1)) {
        const before = shown();
        await choose(variant.id);
        const byMenu = shown();
        expect(byMenu[0]).toBe(variant.id);
        expect(page.state().notices.filter(({ tone }) => tone !== 'calm')).toEqual([]);
        expect(app.offeredFault(page.state())).toBe(faultOf(lesson, variant));
        await page.done(app.undo());
        expect(shown()).toEqual(before);
        await page.done(
          page.controller.open({ ...app.startOfVariant(lab, lesson, variant), playing: false }),
        );
        expect(shown()).toEqual(byMenu);
        await page.done(app.injectFault(faultOf(lesson, variant)));
        page.controller.pause();
        const { clips, notices } = page.state();
        expect(notices.filter(({ tone }) => tone !== 'calm')).toEqual([]);
        const isInjected = (text: string) => clips.some(({ input }) => app.describesInput(text, input));
        const { inputs, button } = faultOf(lesson, variant);
        expect(inputs.filter((text) => !isInjected(text))).toEqual([]);
        expect(clips.map(({ input }) => app.sharedLabelOf(page.state(), input))).toEqual(
          inputs.map(() => (inputs.length > 1 && !inputs.join().includes('$') ? button : undefined)),
        );
        await page.done(
          page.controller.open({ ...app.startOfVariant(lab, lesson, variant), playing: false }),
        );
      }
    }, 60_000);
  },
);

it.each(labs)('no other act in $id gets the label of a variant’s fault', async ({ id }) => {
  const { labelAsFault } = await import('../../state/lesson/variant-inputs');
  const lesson = (await loadLesson(id)) ?? expect.fail(id);
  for (const fault of (lesson.variants?.list ?? []).map((variant) => faultOf(lesson, variant))) {
    const labelsOf = (all: Input[]) => all.flatMap((input) => labelAsFault(fault, all, input) ?? []);
    // Each role is taken by a node that may not have it.
    const own = inputsOf(fault.inputs.map((text) => text.replaceAll('$', 'node-')));
    const [first, ...rest] = own;
    const changes = [{ muted: true }, { target: 'other' }, { args: [7] }, { atUs: first.atUs + 1 }];
    expect(changes.flatMap((change) => labelsOf([{ ...first, ...change }, ...rest]))).toEqual([]);
    expect(labelsOf([first])).toEqual([]);
    expect(labelsOf([...own, { ...first, target: 'other' }])).toEqual(
      rest.length > 0 && !fault.inputs.join().includes('$') ? own.map(() => fault.button) : [],
    );
  }
});

describe.runIf(process.env.FAULTLINE_LABS === undefined)('a variant', { timeout: 60_000 }, () => {
  it('applies to the running system under one name, and follows a rewind and Settings', async () => {
    const { page, app, lesson, shown, choose, act } = await openLab('rate-limiting');
    await page.done(app.injectFault(faultOf(lesson)));
    page.controller.pause();
    await page.done(page.controller.runUntil(12e6));
    expect(app.offeredFault(page.state())).toBeUndefined();
    await choose('leaky-bucket');
    await page.done(page.controller.runUntil(14e6));
    const state = page.state();
    expect(state.spec?.knobs).toBe(lesson.opening);
    expect(new Set(state.clips.slice(1).map(({ input }) => app.sharedLabelOf(state, input)))).toEqual(
      new Set(['Leaky bucket']),
    );
    expect(textOf(app.runNarration(state) ?? { parts: [] })).toMatch(/^Switched to “Leaky bucket”\. [^“]+$/);
    await act('set', 'gateways.limiterAlgorithm', 'tokenBucket');
    expect(shown()[0]).toBe('token-bucket');
    await act('set', 'gateways.limiterAlgorithm', 'gcra');
    expect(app.variantSetting(page.state())?.value).toMatch(/^GCRA/);
    await page.done(page.controller.seek(13e6));
    expect(shown()[0]).toBe('leaky-bucket');
  });

  it('is recorded on its inputs, in links and slides too, until one of them is edited', async () => {
    const { page, app, choose } = await openLab('rate-limiting');
    await choose('leaky-bucket');
    const log = page.state().log ?? expect.fail();
    const { inputs } = currentBranch(log);
    const titles = (all: readonly Input[]) => [...new Set(all.map(({ switchesTo }) => switchesTo))];
    expect([inputs.length > 1, titles(inputs)]).toEqual([true, ['Leaky bucket']]);
    expect(app.runNarration(page.state())).toBeNull();
    const moment = { ...smallMoment, log, us: inputs[0].atUs };
    expect(checkMoment(JSON.parse(JSON.stringify(writeMoment(moment))))).toMatchObject({ value: { log } });
    expect(shortMoment(moment)).toContain('Leaky bucket');
    expect(slideOfMoment(moment).inputs).toEqual(inputs);
    const edited = editLog(log, { kind: 'mute', id: inputs[0].id, muted: true });
    expect(titles(currentBranch(edited).inputs)).toEqual([undefined]);
  });

  it('is told by its name in an older recording and in a hand-written slide', async () => {
    // Round robin is the default of its setting, which the scenario does not have.
    const { page, app, lab, lesson, variants, choose, act } = await openLab('load-balancing');
    await act('slow', 's1', 5);
    for (const [i, { id }] of [variants[1], variants[0]].entries()) {
      await page.done(page.controller.runUntil((20 + i) * 1e6));
      await choose(id);
    }
    const log = page.state().log ?? expect.fail();
    const { inputs } = currentBranch(log);
    const older = changeBranch(log, { inputs: inputs.map(({ switchesTo: _, ...input }) => input) });
    const afterImports = async <T>(action: Promise<T>): Promise<T> => {
      await vi.dynamicImportSettled();
      return page.done(action);
    };
    const home = { id: 'load-balancing', lab, revision: labRevision(lab) };
    const run = { lab: home.id, revision: home.revision, knobs: lesson.opening ?? {} };
    const moment = { ...smallMoment, ...run, log: older, us: 23e6, events: MOST_EVENTS };
    const start = await afterImports(app.startOfMoment(moment, home));
    expect(start.spec.log).toEqual(log);
    await page.done(page.controller.open({ ...start, playing: false }));
    await page.done(page.controller.runUntil(24e6));
    expect(textOf(app.runNarration(page.state()) ?? { parts: [] })).toMatch(/^Switched to “Round robin”\. /);
    const slide = { ...run, inputs: inputs.map(formatInput), atSec: 23, caption: '' };
    const { guide } = await afterImports(app.loadSlideLabs({ title: '', slides: [slide] }));
    expect(guide.stops[0].slide).toMatchObject({ inputs: inputs.map(({ id: _, ...input }) => input) });
  });

  it('stays when its traffic is turned to 0', async () => {
    const { shown, choose, act } = await openLab('sync-vs-async');
    await choose('message-queue');
    const before = shown();
    await act('set', 'async.ratePerSec', 0);
    expect(shown()).toEqual(before);
    await choose('synchronous-calls');
    expect(shown()[0]).toBe('synchronous-calls');
  });

  it('that needs a restart replays the faults of the user, and says so', async () => {
    const { page, app, choose, act } = await openLab('saga');
    await act('crash', 'payments');
    await page.done(page.controller.runUntil(12e6));
    expect(app.offeredFault(page.state())).toBeUndefined();
    await choose('orchestration');
    expect(page.state()).toMatchObject({ position: { us: 12e6 }, summaries: { payments: { life: 'down' } } });
    expect(page.notices()).toEqual(['“Orchestration” applies from the start, so the run was replayed.']);
    expect(app.offeredFault(page.state())).toBeDefined();
  });
});

describe.runIf(process.env.FAULTLINE_LABS === undefined)('a switch', { timeout: 60_000 }, () => {
  it.each([
    { id: 'chat', opensOn: false, replays: false },
    { id: 'pbft', opensOn: true, replays: true },
  ])('of $id turns both ways, each in one undo step', async ({ id, opensOn, replays }) => {
    const { page, app } = await openLab(id);
    const setting = () => app.switchSetting(page.state()) ?? expect.fail();
    for (const to of [!opensOn, opensOn]) {
      expect(setting().value).toBe(!to);
      await page.done(Promise.resolve(setting().turn(to)));
      expect(setting().value).toBe(to);
      expect(page.notices().some((text) => text.includes('replayed'))).toBe(replays);
      await page.done(page.controller.runUntil(page.state().position.us + 1e6));
    }
    await page.done(app.undo());
    expect(setting().value).toBe(!opensOn);
  });

  it('leaves the diagram to the lesson, until a setting has one of its own', async () => {
    const { page, app, lesson, shown, act } = await openLab('chat');
    expect(shown()[1]).toBeUndefined();
    await act('set', 'servers.schema', 'v2');
    expect(shown()[1]).toBe(lesson.diagrams?.[0].diagram);
    expect(app.chartedChoice(page.state())?.figure?.metric).toBe('notifier.unreadable');
  });
});
