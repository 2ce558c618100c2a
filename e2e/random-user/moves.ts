/** What the random user does. A move is a few actions that belong together, and does nothing where it is not offered. */
import { DRAWN } from '../bar-flaws';
import { armFault, cutOffButton, drawBetween, TARGETS, toolHint } from '../fault-tools';
import { goTo, openTool, seconds, workbench } from '../support';
import { settle, targetsOf } from './screen';
import type { User } from './user';

type Move = (user: User) => Promise<void>;

const NODES = `main :is(${DRAWN.join()}, [data-node][data-id]):not([data-link], [class*="clientButtons"] *)`;
const LINKS = 'main :is(.react-flow__edge, [data-link])';
const BAR = '[data-action-bar] button:not([data-members])';
const MENU_ITEMS = '[role^="menuitem"]';
/** These play the run in real time, or leave the lab. */
const NOT_NOW = /^(Why\?|(Read|Write) here|Open in|Back$)/;
const PANELS = ['Story', 'Settings', 'Inspect', 'Code'];

async function goToSecond(user: User, verb: string, second: number): Promise<void> {
  const blur = () => user.page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  // A slider with the focus would take the key that opens the form.
  await blur();
  await user.act(`${verb} to ${second} s`, () => goTo(user.page, second));
  // The form gives the focus to its button, whose tooltip then covers others.
  await blur();
}

async function runOn(user: User): Promise<void> {
  await goToSecond(user, 'run on', (await seconds(user.page)) + user.pick([0.5, 2, 3, 5]));
}

async function rewind(user: User): Promise<void> {
  const now = await seconds(user.page);
  if (now > 0) await goToSecond(user, 'rewind', Math.max(0, now - user.pick([1, 2.5, 6])));
}

/** Chooses from the open menu, or closes it if it offers nothing. */
async function chooseFromMenu(user: User, items = MENU_ITEMS): Promise<void> {
  await user.page.getByRole('menu').waitFor();
  await user.page.evaluate(settle);
  if ((await user.click(items, NOT_NOW)) === undefined) await user.page.keyboard.press('Escape');
}

/** Selects one of the things that are drawn, takes one of its actions, and lets that take effect. */
async function breakOneOf(user: User, things: string): Promise<void> {
  const target = await user.find(things);
  if (!target) return;
  const clicked = await user.page.evaluateHandle(
    ([{ x, y }, selector]) => document.elementFromPoint(x, y)?.closest(selector) ?? null,
    [target, things] as const,
  );
  await user.act(`select ${target.name}`, () => user.clickAt(target), clicked);
  const action = await user.click(BAR, NOT_NOW);
  if (action === undefined) throw new Error(`${target.name} has no action that can be clicked.`);
  if (action.startsWith('More actions')) await chooseFromMenu(user);
  else if ((await user.find(`${BAR}[aria-label="Back"]`)) !== undefined) await user.click(BAR, NOT_NOW);
  await runOn(user);
}

const breakNode: Move = (user) => breakOneOf(user, NODES);
const breakLink: Move = (user) => breakOneOf(user, LINKS);

/** Spikes the traffic, heals everything, or adds or removes a member. */
async function changeSystem(user: User): Promise<void> {
  const buttons = ':is([aria-label="Faults"], [role="group"][aria-label^="Size of"]) button';
  if ((await user.click(buttons, /^(Crash|Partition|Size and length)/)) !== undefined) await runOn(user);
}

async function arm(user: User, tool: 'Crash' | 'Partition'): Promise<void> {
  await user.act(`arm ${tool}`, async () => {
    await armFault(user.page, tool);
    await user.page.mouse.move(0, 0);
  });
}

/** Cancels a tool that has found nothing to do, and lets the fault of any other take effect. */
async function finishTool(user: User): Promise<void> {
  if (await toolHint(user.page).isVisible()) await user.press('Escape');
  else await runOn(user);
}

async function crashWithTool(user: User): Promise<void> {
  await arm(user, 'Crash');
  await user.click('[data-armed="hint"] [aria-pressed]');
  await user.click(TARGETS);
  await finishTool(user);
}

/** Draws a line midway between two nodes. */
async function drawPartition(user: User): Promise<void> {
  await arm(user, 'Partition');
  const [a, ...others] = await user.page.evaluate(targetsOf, TARGETS);
  if (others.length > 0) {
    const b = user.pick(others);
    await user.act(`draw a line between ${a.name} and ${b.name}`, () => drawBetween(user.page, a, b));
  }
  await finishTool(user);
}

async function breakByKeyboard(user: User): Promise<void> {
  const { page } = user;
  const tool = user.pick(['Crash', 'Partition'] as const);
  await user.act(`press Enter on ${tool}`, () => armFault(page, tool, 'keyboard'));
  const count = await page.locator(TARGETS).count();
  if (count > 1) {
    if (user.pick([true, false])) await user.press(user.pick(['Tab', 'ArrowRight']));
    await user.press('Enter');
    if (tool === 'Partition')
      await user.act('press Enter on Cut off', () => cutOffButton(page).press('Enter'));
  }
  await finishTool(user);
}

/** Spikes, heals or undoes by a shortcut. */
async function pressShortcut(user: User): Promise<void> {
  await user.press(user.pick(['s', 'h', 'ControlOrMeta+z']));
}

async function showTool({ page, isOnPhone }: User, name: string): Promise<void> {
  if (!isOnPhone) await openTool(page, name);
  else {
    await workbench(page).choose(name);
    await page.getByRole('dialog', { name }).waitFor();
  }
}

/** On a phone, a tool's sheet hides other controls until it is closed. */
async function closeSheet(user: User): Promise<void> {
  await user.click('[data-sheet] button', /^(?!Close$)/);
}

async function changeSetting(user: User): Promise<void> {
  const { page } = user;
  await user.act('open Settings', () => showTool(user, 'Settings'));
  const knobs = await page
    .locator('section[aria-label="Settings"], [data-sheet]')
    .locator('[data-knob]')
    .all();
  const knob = user.pick(knobs);
  const target = await knob.getAttribute('data-knob');
  const control = knob.locator('[type="range"], button').first();
  if ((await control.getAttribute('type')) === 'range') {
    const most = Number(await control.getAttribute('max'));
    // The upper end of a rate or a size takes long to simulate.
    const step = Number(await control.inputValue()) + user.pick([-8, -3, -1, 1, 3]);
    const place = String(Math.min(most, Math.abs(step)));
    await user.act(`move ${target ?? ''} to its stop ${place}`, () => control.fill(place));
  } else {
    const isMenu = (await control.getAttribute('role')) !== 'switch';
    await user.act(`click ${target ?? ''}`, async () => {
      await control.click();
      await page.mouse.move(0, 0);
    });
    if (isMenu) await chooseFromMenu(user);
  }
  await closeSheet(user);
  await runOn(user);
}

/** Opens a panel. Now and then the one before it stays, which makes two. */
async function openPanel(user: User): Promise<void> {
  const isPinned = (await user.find('[aria-label^="Unpin "]')) !== undefined;
  if (!isPinned && user.pick([true, false])) await user.click('[aria-label$=" open beside others"]');
  const open = await user.page.locator('section > header > h2').allTextContents();
  const name = user.pick(PANELS.filter((one) => !open.includes(one)));
  await user.act(`open ${name}`, async () => {
    await showTool(user, name);
    await user.page.mouse.move(0, 0);
  });
}

async function closePanel(user: User): Promise<void> {
  await user.click('section > header > [aria-label^="Close "]');
}

async function changeView(user: User): Promise<void> {
  const name = await user.click('[aria-label="Views"] button, header [aria-label="More"]');
  if (name === 'More' && user.isOnPhone) await workbench(user.page).pick('Views');
  if (name === 'More' || name === 'Views') await chooseFromMenu(user, `${MENU_ITEMS}[aria-checked]`);
  // The matrix has no clock and no faults, which the other moves need.
  if (user.page.url().endsWith('/compare'))
    await user.act('go back to Diagram', () => workbench(user.page).choose('Diagram'));
}

/** Shows or hides the internals of a card, or the further charts. */
async function unfold(user: User): Promise<void> {
  await user.click('[data-opener], button[class*="moreCharts"]');
}

/** Reads the tooltip of the last two windows of time. The charts' readings are about one of them. */
async function readChart(user: User): Promise<void> {
  const plot = user.page.getByRole('slider', { name: 'Cursor of Throughput', exact: true });
  if (!(await plot.isVisible())) return;
  for (const key of ['End', 'ArrowLeft'])
    await user.act(`press ${key} on the throughput chart`, () => plot.press(key));
  await plot.blur();
}

async function undo(user: User): Promise<void> {
  await user.click('footer button', /^(?!Undo)/);
}

const MOVES: readonly Move[] = [
  breakNode,
  crashWithTool,
  drawPartition,
  breakByKeyboard,
  pressShortcut,
  breakLink,
  changeSystem,
  changeSetting,
  openPanel,
  openPanel,
  closePanel,
  changeView,
  changeView,
  unfold,
  readChart,
  rewind,
  undo,
];

/** Makes each move once, in a random order. Then it watches a spike. */
export async function play(user: User): Promise<void> {
  await user.arrive();
  const left = [...MOVES];
  for (let number = 0; number < MOVES.length; number++) {
    user.beginMove(number);
    const [move] = left.splice(user.pick([...left.keys()]), 1);
    await move(user);
    await closeSheet(user);
  }
  // Playback ends at a time that no seed decides, so it comes last.
  await user.page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await user.press('s');
  await user.watchPlayback();
}
