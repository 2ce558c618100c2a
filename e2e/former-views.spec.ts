/** Released links and guides name views that widgets have replaced. They open on the lab's first picture. */
import { deflateRawSync } from 'node:zlib';
import { expect, momentLink, node, test } from './support';

/** Each view with its lab, an opened card of the first picture, and words that only its widget has. */
const FORMER = [
  ['tally', 'live-voting', 'display', 'Live result'],
  ['copies', 'quorum-store', 's1', 'must respond'],
  ['breaker', 'circuit-breaker', 'caller', 'circuit breaker'],
  ['arrivals', 'chat', 'gateway2', 'connections a second'],
] as const;

function guideLink(lab: string, views: readonly string[]): string {
  const stops = [{ atSec: 1, caption: 'Look at this.', look: { views } }];
  const guide = {
    faultline: 'guide',
    version: 1,
    lab,
    engine: 3,
    revision: '',
    title: 'A stored guide',
    stops,
  };
  return `/#/${lab}/g/1.${deflateRawSync(JSON.stringify(guide)).toString('base64url')}.e`;
}

for (const [view, lab, card, words] of FORMER) {
  test(`${lab}: links, embeds, guides and results with the view ${view} open its instrument @slow`, async ({
    page,
  }) => {
    const moment = (w: readonly string[]) => momentLink(lab, { b: [[[], 1e6]], t: [1e6, 9e9], w });
    // The picture counts only when these words show that the address has been read.
    for (const [address, arrived] of [
      [moment(['topology', view]), 'Play from here'],
      [moment([view]).replace('/m/', '/embed/m/'), '1.0 s'],
      [guideLink(lab, [view]), 'Look at this.'],
      [`${guideLink(lab, ['topology', view])}/r/0n`, 'Look at this.'],
    ]) {
      await page.goto('about:blank');
      await page.goto(address);
      await expect(page.getByText(arrived).first()).toBeAttached();
      await expect(node(page, card), address).toContainText(words);
      await expect(page.getByText(/was not opened|do not fit/)).toHaveCount(0);
    }
  });
}
