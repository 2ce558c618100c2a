/** Traces in the waterfall of the lab on observability. */
import { barriers, expect, openAt, openView, test } from './support';

test('observability: two clicks lead from a percentile to one of its requests, and to its slow span', async ({
  page,
}) => {
  await openAt(page, 'observability', 20, [8_000_000, 'slow', 'pay', 0, [10]]);
  const view = await openView(page, 'Waterfall');
  const rows = view.getByRole('group', { name: 'Calls made for the request' }).getByRole('button');
  // A usual request does not reach pay.
  await view.getByRole('button', { name: /^p50 \d+ ms$/ }).click();
  await expect(rows).toHaveCount(4);

  await view.getByRole('button', { name: /^p99 1\.\d+ s$/ }).click();
  await expect(view.getByText(/^Trace \d+ took 1\.\d+ s\. pay needed the most: /)).toBeVisible();
  await view.locator('[data-slowest]').click();
  const span = view.getByRole('region', { name: 'The chosen span' });
  await expect(span).toContainText(/The span of pay took .+trace [\da-f]{32}, span [\da-f]{16}/);
  expect(await barriers(page, '[aria-label="Waterfall"]')).toEqual([]);
});

test('observability: a failed request leads to the log line of the service that called the silent one @slow', async ({
  page,
}) => {
  await openAt(page, 'observability', 20, [8_000_000, 'crash', 'pay']);
  const view = await openView(page, 'Waterfall');
  await expect(view.getByText(/^Alert: front fails \d+ times/)).toBeVisible();
  await view.getByRole('button', { name: 'Failed', exact: true }).click();
  await expect(view.getByText(/The error began at pay\. pay sent no span\.$/)).toBeVisible();
  await view.getByRole('button', { name: /^front calls orders/ }).click();
  await expect(view.getByRole('region', { name: 'The chosen span' })).toContainText('"call":"pay"');
});
