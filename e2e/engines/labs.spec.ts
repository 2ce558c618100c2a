/** Every lab plays its first step in Firefox and WebKit, and its link gives Chromium the same run. */
import { expect, testedLabs } from '../support';
import { test } from './tab';

for (const id of testedLabs) {
  test(`${id} plays its first step, with the hash of Chromium @long`, async ({ tab, inChromium }) => {
    await tab.open(`/#/${id}`);
    await tab.isAlive();
    const baseline = await tab.says();
    await tab.click(await tab.text('[data-main-button]'));
    const run = await tab.pauses();
    expect(await tab.says()).not.toBe(baseline);
    await inChromium.open(await tab.link());
    await inChromium.standsAt(run);
  });
}
