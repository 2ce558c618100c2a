/** *Spike*, *Traffic*, *Send a request*, *Crash* and *Heal* act on the variant on screen, however it got there. */
import { describe, expect, it, vi } from 'vitest';
import { loadTextIndex } from '../search/load-index';
import type { Input } from '../../../kernel/shared/input';
import { isInSample } from '../../../kernel/testing/effort';
import { labsWithVariants } from '../../../labs/testing/variants';
import { narrate } from '../../../run/narration/index';
import { Session } from '../../../run/session';
import { createLog, currentBranch } from '../../../run/shared/log';
import { faultOf, type Variant } from '../../../scenario/lab/variants';
import { builtIn } from '../../../scenario/model/parts';
import { installFakeBrowser, openPage, settle } from '../../state/run/testing/page';

const textIndex = await loadTextIndex();

installFakeBrowser();

const labs = await labsWithVariants();
const MEASURED_US = 4_000_000;
/** Its clients spend most of their time waiting for one lock, so a shorter think time adds only a little traffic. */
const SATURATED_LAB = 'distributed-lock';

async function openLab({ id, lab, lesson }: (typeof labs)[number]) {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const page = await openPage();
  const app = {
    ...(await import('../../state/actions/request-clients')),
    ...(await import('../../state/actions/sending')),
    ...(await import('../../state/lesson/store')),
    ...(await import('../../state/lesson/unused')),
    ...(await import('../../state/lesson/variant')),
    ...(await import('../../state/run/resolve-input')),
    ...(await import('../../state/open-views')),
    ...(await import('../../charts/live/signal-figures')),
    ...(await import('../commands/commands')),
    ...(await import('../commands/find')),
    ...(await import('../panels/choose-main-settings')),
    ...(await import('./open-variant')),
  };
  const { MODULES } = await import('../../../worker/parts');
  await Promise.all(Object.values(MODULES).flatMap((one) => one.load() ?? []));
  await (await import('../../../scenario/model/parts')).loadParts(lab.scenario, lab.invariants);
  app.enterLesson(lab, lesson, true);
  await page.done(page.controller.openLab(id, lab, null, lesson.opening));
  const commands = () => app.allCommands(page.state(), new Map());
  const inputs = (): readonly Input[] => currentBranch(page.state().log ?? expect.fail()).inputs;
  const runCommand = async (name: string): Promise<void> => {
    const { run, refusal = null } = commands().find((one) => one.id === name) ?? expect.fail(name);
    expect(refusal, name).toBeNull();
    run();
    await settle();
  };
  return {
    ...{ page, app, lesson, commands, inputs, runCommand },
    runFor: (us: number) => page.done(page.controller.runUntil(page.state().position.us + us)),
    open: (variant: Variant) =>
      page.done(page.controller.open({ ...app.startOfVariant(lab, lesson, variant), playing: false })),
  };
}

type OpenLab = Awaited<ReturnType<typeof openLab>>;

/** Uses a control, and returns the run to where it was. @returns the inputs of the run after the control */
async function inputsAfter(
  { page, inputs }: OpenLab,
  operate: () => Promise<unknown>,
): Promise<readonly Input[]> {
  const place = page.controller.resumePoint() ?? expect.fail();
  await operate();
  const after = inputs();
  const { position, spec } = place;
  await page.done(page.controller.open({ spec, at: position, playing: false }));
  return after;
}

/** The messages that some nodes send after the playhead, in the run on screen with other inputs. */
function sentAfter({ page }: OpenLab, inputs: readonly Input[], forUs = MEASURED_US) {
  const { spec, position } = page.state();
  const log = createLog(inputs);
  const session = new Session(builtIn, { ...(spec ?? expect.fail()), log }, { clockMs: () => 0 });
  const totals = (us: number): number[] => {
    session.advance(us);
    return session.sim.world.links.map(({ sent }) => sent);
  };
  const [before, after] = [totals(position.us), totals(position.us + forUs)];
  const by = (...ids: string[]): number =>
    session.model.links.reduce(
      (sum, { from }, i) => sum + (ids.includes(from) ? (after[i] ?? 0) - (before[i] ?? 0) : 0),
      0,
    );
  return { session, by };
}

type Sent = ReturnType<typeof sentAfter>;

function drawnNodes({ page, app }: OpenLab) {
  const { cards } = app.variantDiagram(page.state()) ?? {};
  return (page.state().opened?.nodes ?? []).filter(
    ({ id, group, present }) => present && (cards?.some((one) => one === id || one === group) ?? true),
  );
}

async function checkTraffic(lab: OpenLab, { id }: Variant, baseline: Sent): Promise<void> {
  const { page, app, runCommand } = lab;
  const clients = drawnNodes(lab).flatMap((node) => (node.isSource ? node.id : []));
  const gainOf = async (operate: () => Promise<unknown>): Promise<number> =>
    sentAfter(lab, await inputsAfter(lab, operate)).by(...clients) / baseline.by(...clients);
  const turnTraffic = (factor: number) => async (): Promise<void> => {
    const traffic =
      app.trafficSetting(page.state(), app.variantDiagram(page.state())?.cards) ?? expect.fail(id);
    await page.done(Promise.resolve(traffic.turn(Number(traffic.value) * factor)));
  };
  const least = page.state().labId === SATURATED_LAB ? 1 : 1.1;
  expect.soft(await gainOf(() => runCommand('spike')), `${id}: Spike`).toBeGreaterThan(least);
  expect.soft(await gainOf(turnTraffic(3)), `${id}: more Traffic`).toBeGreaterThan(least);
  expect.soft(await gainOf(turnTraffic(0)), `${id}: no Traffic`).toBeLessThan(0.9);
}

async function checkRequest(lab: OpenLab, { id, unused }: Variant): Promise<void> {
  const { page, app } = lab;
  const offered = app.requestClients(page.state());
  const able = drawnNodes(lab).flatMap((node) => (app.requestActionOf(node) ? node.id : []));
  expect
    .soft(
      offered.filter((one) => unused?.nodes.includes(one)),
      id,
    )
    .toEqual([]);
  expect.soft(offered, id).toEqual(expect.arrayContaining(able));
  const client = able.at(0);
  // Some kinds of clients cannot send a single request.
  if (client === undefined) return;
  const inputs = await inputsAfter(lab, () => page.done(app.sendWithLastChoice(client)));
  const [withIt = 0, without = 0] = [inputs, lab.inputs()].map(
    (all) => sentAfter(lab, all, 2).session.sim.world.requests,
  );
  expect.soft([inputs.at(-1)?.target, withIt - without], `${id}: Send a request`).toEqual([client, 1]);
}

async function checkCrashAndHeal(lab: OpenLab, { id, unused }: Variant, baseline: Sent): Promise<void> {
  const { page, app, commands, runCommand } = lab;
  const isUnused = (node: string): boolean => unused?.nodes.includes(node) ?? false;
  const offered = commands().flatMap(({ context }) => context?.split(' ↔ ') ?? []);
  expect.soft(offered.filter(isUnused), `${id}: the palette`).toEqual([]);
  const victim =
    drawnNodes(lab).find((node) => !node.isSource && baseline.by(node.id) > 0)?.id ?? expect.fail(id);
  const crashed = sentAfter(lab, await inputsAfter(lab, () => runCommand(`crash ${victim}`)));
  expect.soft(crashed.by(victim), `${id}: Crash ${victim}`).toBe(0);

  app.limitCanvasTo(app.variantDiagram(page.state())?.cards ?? null);
  const narration = narrate(crashed.session, { scope: app.availableSignals().scope, step: null });
  const named = narration?.parts.flatMap(({ link }) => (link && 'node' in link ? link.node : []));
  expect.soft(named, `${id}: the narration`).toContain(victim);
  expect.soft(named?.filter(isUnused), `${id}: the narration`).toEqual([]);

  const healed = await inputsAfter(lab, async () => {
    await runCommand(`crash ${victim}`);
    await lab.runFor(100_000);
    await runCommand('heal');
  });
  expect.soft(sentAfter(lab, healed).by(victim), `${id}: Heal ${victim}`).toBeGreaterThan(0);
}

async function checkControls(lab: OpenLab, variant: Variant): Promise<void> {
  const { page, app, lesson, commands, inputs } = lab;
  expect(app.currentVariant(page.state())?.id).toBe(variant.id);
  expect
    .soft(commands().find(({ id }) => id === 'heal')?.refusal, variant.id)
    .toBe('There is nothing to heal.');
  const ofButton = await page.done(Promise.all(faultOf(lesson, variant).inputs.map(app.resolveInput)));
  expect
    .soft(
      ofButton.some((one) => one.ok && app.reachesVariant(page.state(), one.value)),
      variant.id,
    )
    .toBe(true);
  const baseline = sentAfter(lab, inputs());
  await checkTraffic(lab, variant, baseline);
  await checkRequest(lab, variant);
  await checkCrashAndHeal(lab, variant, baseline);
}

describe.each(labs.filter(({ id }) => isInSample(id, ['saga', 'sync-vs-async'])))(
  'the controls of $id',
  (one) => {
    // `widgets/variants.test.ts` shows that a variant's address has the same settings and diagram.
    it('act on each variant after the palette has switched to it, and the nodes left behind are down', async () => {
      const lab = await openLab(one);
      const { page, app, commands, inputs, runCommand, runFor } = lab;
      for (const [i, variant] of one.variants.entries()) {
        await lab.open(one.variants.at(i - 1) ?? expect.fail());
        const leftBehind = drawnNodes(lab).filter(({ id }) => variant.unused?.nodes.includes(id));
        for (const { id } of leftBehind) await runCommand(`crash ${id}`);
        await runFor(500_000);
        const faults = inputs();
        const found = app
          .findCommands(commands(), variant.title, textIndex)
          .flatMap((group) => group.commands);
        expect(found[0].id).toBe(`/${one.id}/variant/${variant.id}`);
        await runCommand(found[0].id);
        page.controller.pause();
        await runFor(2_000_000);
        expect(inputs()).toEqual(expect.arrayContaining([...faults]));
        await checkControls(lab, variant);
      }
    }, 300_000);
  },
);
