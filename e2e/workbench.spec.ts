/** The shell around a run: its regions, its menus and the main choice. `labs.spec.ts` checks that it fits each lab. */
import { GIVEAWAYS } from '../src/labs/testing/giveaways';
import { expectFitOnLaptop, LAPTOP, outOfReach } from './lab-layout';
import { clock, command, expect, node, openAt, openLab, press, test, workbench } from './support';

for (const id of Object.keys(GIVEAWAYS))
  test(`the outage ${id} fits a laptop, with its guide and without`, async ({ page }) => {
    await page.setViewportSize(LAPTOP);
    await page.goto(`/#/outages/${id}`);
    const guide = page.getByRole('region', { name: 'Guide' });
    await expect(guide).toContainText('1 of 5');
    await expectFitOnLaptop(page, guide.getByRole('button'));
    await guide.getByRole('button', { name: 'Leave the guide' }).click();
    await workbench(page).play.click();
    await page.getByRole('button', { name: 'Tell me the cause' }).click();
    await expectFitOnLaptop(page, workbench(page).mainChoice);
  });

test('the diagram gets its size in each window, and tablets and phones keep the controls in sight', async ({
  page,
}) => {
  const shell = workbench(page);
  await openAt(page, 'load-balancing', 4);
  for (const [width, height, diagram] of [
    [1280, 590, { width: 1000, height: 382 }],
    [1366, 650, { width: 1046, height: 398 }],
    [1440, 790, { width: 1080, height: 538 }],
    [1920, 950, { width: 1460, height: 666 }],
    [1024, 768, { width: 1024, height: 370 }],
    [390, 664, { width: 390 }],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => page.getByRole('main').boundingBox()).toMatchObject(diagram);
    await expect.poll(() => outOfReach(shell.fixedControls.or(shell.mainButton))).toEqual([]);
  }
});

test('no control moves when faults, notices, tools and other values appear', async ({ page }) => {
  const shell = workbench(page);
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'load-balancing', 4);
  await expect(shell.mainChoice).toBeVisible();
  const controls = [
    shell.topBar.getByRole('button', { name: /^(Diagram|More|Story|Help)$/ }),
    shell.mainChoice,
    shell.mainButton,
  ].reduce((all, one) => all.or(one), shell.fixedControls);
  const places = () =>
    controls.evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  const before = await places();
  await command(page, 'crash s3');
  await expect(shell.mainButton).toHaveText('Heal s3');
  await shell.mainChoice.click();
  await shell.pick('Least response time');
  await expect(shell.mainChoice).toContainText('Least response time');
  expect(await places()).toEqual(before);
  await shell.openTool('Story');
  await shell.undo.click();
  await expect(shell.topBar).toContainText('Undone');
  expect(await places()).toEqual(before);
});

test('a variant that needs a restart keeps the faults, and is undone in one step', async ({ page }) => {
  const shell = workbench(page);
  await openLab(page, 'sync-vs-async');
  await shell.play.click();
  await command(page, 'crash stock');
  await expect(node(page, 'stock')).toContainText('crashed');
  await shell.mainChoice.click();
  await shell.pick('Message queue');
  await expect(shell.topBar).toContainText('the run was replayed');
  await expect(shell.mainChoice).toContainText('Message queue');
  await expect(node(page, 'queue')).toBeVisible();
  await expect(node(page, 'stock')).toContainText('crashed');
  await clock(page).toBeGreaterThanOrEqual(10);
  await shell.undo.click();
  await expect(shell.mainChoice).toContainText('Synchronous calls');
  await expect(node(page, 'chain')).toBeVisible();
});

test('Help has the version and the glossary', async ({ page }) => {
  await openAt(page, 'retries', 1);
  await workbench(page).openMenu('Help');
  await expect(page.getByRole('menu')).toContainText(/Faultline \d+\.\d+\.\d+/);
  await workbench(page).pick('Glossary');
  await page.getByRole('searchbox', { name: 'Search terms' }).fill('jitter');
  await expect(page.getByRole('dialog', { name: 'Glossary' }).getByRole('definition').first()).toContainText(
    'random',
  );
});

test('Help leads to the limits of the lab, and prepares a report with the moment', async ({ page }) => {
  await openAt(page, 'raft', 2);
  await workbench(page).help('How real is this lab?');
  const howReal = page.getByRole('dialog', { name: 'How real is this lab?' });
  await expect(howReal).toContainText(/measured against etcd.+1\.23 s.+Commands are not batched/s);
  const [limits] = await Promise.all([
    page.context().waitForEvent('page'),
    howReal.getByRole('link', { name: 'What all labs leave out' }).click(),
  ]);
  await expect(limits.locator('tr:has(:target)')).toContainText('Commands are not batched');
  await expect(limits.locator(':target')).toBeInViewport();
  await limits.close();
  await howReal.getByRole('button', { name: 'Close' }).click();

  await command(page, 'crash s1');
  await expect(node(page, 's1')).toContainText('crashed');
  await command(page, 'report a bug');
  const dialog = page.getByRole('dialog', { name: 'Report a problem' });
  const report = dialog.getByRole('textbox');
  await expect(dialog).toContainText('The link opens this moment');
  await expect(report).toHaveValue(/Version: Faultline \d+\.\d+\.\d+\nBrowser: Mozilla/);
  // This build names no repository.
  await expect(dialog.getByRole('link')).toHaveCount(0);
  const [, address] = (await report.inputValue()).split('Link: ');
  await page.goto('about:blank');
  await page.goto(address);
  await expect(node(page, 's1')).toContainText('crashed');

  await page.goto('/#/challenges');
  await expect(page).toHaveTitle(/challenges/i);
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  await workbench(page).pick('Report a problem');
  await expect(report).toHaveValue(/Link: \S+#\/challenges$/);
});

test('Help and Ctrl+K lead into the manual, with a run and without one', async ({ page }) => {
  const opens = async (act: () => Promise<void>, address: RegExp): Promise<void> => {
    const [tab] = await Promise.all([page.context().waitForEvent('page'), act()]);
    await expect(tab).toHaveURL(address);
    await expect(tab.getByRole('heading', { level: 1 })).toBeVisible();
    await tab.close();
  };
  for (const [route, topic] of [
    ['', /docs\/$/],
    ['raft', /use-a-lab/],
  ] as const) {
    await page.goto('about:blank');
    await page.goto(`/#/${route}`);
    await page.getByRole('button', { name: 'Help', exact: true }).click();
    await opens(() => page.getByRole('menuitem').first().click(), topic);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Commands' }).fill('practise interview');
    await opens(
      () => page.getByRole('option', { name: /^Practise for an interview/ }).click(),
      /use-a-lab\/#practise-for-an-interview$/,
    );
  }
  // Other pages have the same menu and palette. `help.test.ts` checks where they lead.
  for (const route of ['build', 'code', 'class']) {
    await page.goto('about:blank');
    await page.goto(`/#/${route}`);
    await page.getByRole('button', { name: 'Help', exact: true }).click();
    await expect(page.getByRole('menuitem').first()).toHaveText('Manual');
    await page.keyboard.press('Escape');
    await press(page, 'Control+k');
    await expect(page.getByRole('combobox', { name: 'Commands' })).toBeFocused();
  }
});
