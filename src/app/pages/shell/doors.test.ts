/** No menu is long, no entry opens on nothing, and the palette finds what a menu has left out or renamed. */
import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { loadLesson } from '../../../labs/lessons';
import { openLab, releasedLabIds, testedLabs } from '../../../labs/testing/open-lab';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import type { Lab } from '../../../scenario/lab/types';
import { OWN_LAB } from '../../../scenario/system/types';
import type { MenuGroup } from '../../../ui/menu';
import { realismOf } from '../../features/help/how-real';
import { installFakeBrowser, openPage } from '../../state/run/testing/page';
import { defaultViews, otherViews, TOPOLOGY } from '../../state/view-choice';
import type { OpenViews } from '../../views/use-shown-views';

installFakeBrowser();

const MAX_ENTRIES = 7;
const TIMEOUT_MS = 180_000;

async function openShell() {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const page = await openPage();
  const app = {
    ...(await import('../../../scenario/model/parts')),
    ...(await import('../../features/commands/commands')),
    ...(await import('../../features/commands/find')),
    ...(await import('../../state/lesson/layout')),
    ...(await import('../../state/lesson/store')),
    ...(await import('../../state/lesson/unused')),
    ...(await import('../../views/statechart/machines')),
    ...(await import('./menu-items')),
    ...(await import('./view-menus')),
  };
  const { MODULES } = await import('../../../worker/parts');
  await Promise.all(Object.values(MODULES).flatMap((one) => one.load() ?? []));
  const open = async (id: string): Promise<void> => {
    const lesson = id === OWN_LAB ? null : await loadLesson(id);
    const lab = id === OWN_LAB ? await builtSystem() : (await openLab(id)).lab;
    await app.loadParts(lab.scenario, lab.invariants);
    app.enterLesson(lab, lesson, true);
    await page.done(page.controller.openLab(id, lab, null, lesson?.opening));
  };
  return { ...page, app, open, commands: () => app.allCommands(page.state(), new Map()) };
}

type Shell = Awaited<ReturnType<typeof openShell>>;

async function builtSystem(): Promise<Lab> {
  const checked = checkScenario(JSON.parse(readFileSync('docs/systems/shop.scenario.json', 'utf8')));
  const { labForOwnSystem } = await import('../../../run/shared/saved-moment');
  return labForOwnSystem(checked.ok ? checked.value : expect.fail(checked.problem));
}

/** The views as the page lists them: in the default layout, or after the user has chosen another. */
function viewsOf({ app, state }: Shell, isDefault: boolean): OpenViews {
  const layout = app.currentLayout();
  const all = [
    TOPOLOGY,
    ...(state().lab?.views ?? []).filter((id) => !app.unusedViews(state()).includes(id)),
  ];
  return {
    ...{
      all,
      diagram: null,
      others: otherViews(all, layout),
      toggle: vi.fn(),
      show: vi.fn(),
      showDefault: vi.fn(),
    },
    ...(isDefault ? { open: defaultViews(layout), opening: layout } : { open: all.slice(-1), opening: null }),
  };
}

const itemsOf = (groups: readonly MenuGroup[]) => groups.flatMap(({ items }) => items);

function menusOf(shell: Shell, isDefault: boolean) {
  const [{ app }, views] = [shell, viewsOf(shell, isDefault)];
  return {
    More: itemsOf(app.moreGroups(views)),
    Views: itemsOf(app.foldedViewGroups(views)),
    Help: itemsOf(app.helpGroups()),
    Share: itemsOf(app.shareGroups()),
    Present: itemsOf(app.talkGroups()),
    'More on a phone': app.phoneEntries(views),
    'Share on a phone': app.phoneShareEntries(),
  };
}

/** Whether the worker has what a view draws. Most views draw the data set that has their id. */
async function hasData({ app, state, controller, done }: Shell, view: string): Promise<boolean> {
  const { lab, invariants, position } = state();
  const nodes = app.ownNodes(state());
  const isSupplied = (name: string): boolean =>
    nodes.some(({ pictures = [] }) => pictures.some((one) => one.name === name)) ||
    invariants.some(({ shows }) => shows?.name === name);
  const ask = controller.request.bind(controller);
  switch (view) {
    case 'Inspect':
    case 'space-time': {
      const rows = await done(ask('trace', { before: null, limit: 1, without: app.unusedNodes(state()) }));
      return Boolean(rows?.length);
    }
    case 'waterfall':
      return Boolean((await done(ask('journeys', { of: { which: 'slowest' } })))?.recent.length);
    case 'operation-timeline': {
      const history = await done(ask('operations', { fromUs: 0, toUs: position.us, key: null }));
      return history !== null && history.keys.length + history.sessions.length > 0;
    }
    case 'statechart': {
      const used = (await done(app.listMachines(state().opened ?? expect.fail(), []))).filter(
        ({ node, machine }) =>
          nodes.some(({ id }) => id === node) && !app.unusedMachines(state()).includes(machine.id),
      );
      return used.length > 0;
    }
    case 'role-timeline':
      return nodes.some(({ mode }) => mode !== '');
    case 'matrix':
      return lab?.matrix !== undefined || isSupplied(view);
    case 'capacity':
      return lab?.capacity !== undefined;
    default:
      return isSupplied({ ring: 'membership', 'log-grid': 'replicated-log' }[view] ?? view);
  }
}

/** These need nothing from the run. The labs' own tests check the table of *Compare*. */
const SELF_CONTAINED = [
  ...['diagram', 'compare', 'sql-bench', 'sanitiser', 'add to talk', 'talk slides'],
  ...['manual', 'Glossary', 'palette', 'Keyboard shortcuts', 'Dark theme', 'Light theme', 'report problem'],
];

/** An entry that is unknown here has no content, so a new one needs a rule. */
async function hasContent(shell: Shell, id: string): Promise<boolean> {
  const [{ app }, state] = [shell, shell.state()];
  if (SELF_CONTAINED.includes(id)) return true;
  // A new lab needs its row of limits only for its release. Until then the dialog says that it was not measured.
  if (id === 'how real')
    return !releasedLabIds.includes(state.labId) || realismOf(state.labId).simplifications.length > 0;
  if (id === 'before and after') return Boolean(state.lab?.knobs.length);
  if (id === 'Break it for me') return app.ownNodes(state).some(({ isSource }) => !isSource);
  return hasData(shell, id);
}

async function flawsOf(shell: Shell): Promise<string[]> {
  const [menus, ofOtherView] = [menusOf(shell, true), menusOf(shell, false)];
  const flaws = [...Object.entries(menus), ...Object.entries(ofOtherView)].flatMap(([name, { length }]) =>
    length > MAX_ENTRIES ? `${name} has ${length} entries` : [],
  );
  const entries = [menus.More, ofOtherView.More, menus.Views, menus.Help, menus.Present].flat();
  for (const id of new Set(entries.map((one) => one.id)))
    if (!(await hasContent(shell, id))) flaws.push(`${id} opens on nothing`);
  const commands = shell.commands();
  const hasReason = (id: string): boolean => Boolean(commands.find((one) => one.id === id)?.refusal);
  if (menus.Help.some(({ id }) => id === 'how real') === hasReason('how real'))
    flaws.push('the palette and Help disagree');
  return [...new Set(flaws)];
}

it(
  'every menu is short and every entry has content, in all labs and a built system, healthy and after a fault',
  async () => {
    const shell = await openShell();
    const { app, controller, state, done } = shell;
    const runOn = () => done(controller.runUntil(state().position.us + 500_000));
    const flaws: string[] = [];
    for (const id of [...testedLabs.map((lab) => lab.id), OWN_LAB]) {
      await shell.open(id);
      await runOn();
      flaws.push(...(await flawsOf(shell)).map((flaw) => `${id}: ${flaw}`));
      const target = app.targetNodes(state()).at(-1) ?? expect.fail(id);
      await done(controller.act({ action: 'crash', target, args: [] }));
      await runOn();
      expect(state().summaries[target].life, id).toBe('down');
      flaws.push(...(await flawsOf(shell)).map((flaw) => `${id} without ${target}: ${flaw}`));
    }
    expect(flaws).toEqual([]);
  },
  TIMEOUT_MS,
);

it(
  'All nodes is offered only where it adds nodes, and the palette says so elsewhere',
  async () => {
    const shell = await openShell();
    const refusalIn = async (id: string) => {
      await shell.open(id);
      return shell.commands().find(({ title }) => title === 'All nodes')?.refusal;
    };
    expect(await refusalIn('social-feed')).toBeNull();
    for (const id of ['raft', OWN_LAB])
      expect(await refusalIn(id), id).toBe('The diagram has all nodes already.');
  },
  TIMEOUT_MS,
);
