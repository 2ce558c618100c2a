/** The words in the pictures of logs and copies agree with the metrics of the run. */
import { expect, it } from 'vitest';
import { playLessonRun } from '../run/lesson/play';
import { viewOfDetails } from '../run/cards/details';
import { runViewOf } from '../run/metrics/view';
import { lessonStepsOf } from '../scenario/lab/lesson';
import { builtIn, loadDetails } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { openLab } from './testing/open-lab';
import { runFor } from './testing/runs';

const PRESS_SEC = 12.7;

/** A lesson step when it is told, and all that a card of its picture says then. */
async function told(id: string, index: number) {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`${id} has no beats.`);
  const { now, words } = lessonStepsOf(lesson)[index];
  const { session, atUs } = playLessonRun(builtIn, lab, now, { seed: 3, atSec: PRESS_SEC });
  if (words?.atSec) session.seek(atUs + Math.round(words.atSec * 1e6));
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const cards = { ...lab, ...lesson.picture, ...words?.picture }.opening?.opened ?? [];
  const says = (card: string, asked?: number): string =>
    JSON.stringify(viewOfDetails(session, { cards, names: lab.names ?? {}, asked }).cards[card]);
  return { says, count: (metric: string) => String(runViewOf(session).count(metric, PRESS_SEC)) };
}

it.each([
  ['outbox', 0, 'shipping', 'orders.halfDone', '"# orders never shipped'],
  ['outbox', 2, 'shipping', 'shipments.repeatsKeptOut', 'ignored # repeats'],
  ['partitioned-log', 0, 'consumers', 'results.skipped', ': # records skipped'],
  ['partitioned-log', 2, 'consumers', 'results.repeats', ': # records duplicated'],
  ['pub-sub', 0, 'screen', 'screen.missed', '"# messages are lost'],
])('in %s, beat %i, %s tells the count of %s', async (id, index, card, metric, words) => {
  const { says, count } = await told(id, index);
  expect(says(card)).toContain(words.replace('#', count(metric)));
});

it('in a split, one user of AP sees a stale price, and the northern user of CP none', async () => {
  const [ap, cp] = [await told('cap', 0), await told('cap', 1)];
  expect(ap.says('north-ap') + ap.says('south-ap')).toContain('You see a stale price.');
  expect(cp.says('north-cp')).toContain('Rejected');
  // The newest write of this run is from the south.
  expect(cp.says('south-cp')).toContain('Your change is saved.');
});

it('a spike of scripted clients shows no failure', async () => {
  const [{ lab }, lesson] = await Promise.all([openLab('cap'), loadLesson('cap')]);
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const inputs = ['3s..8s spike north-ap 10x', '3s..8s spike south-ap 10x'];
  const knobs = lesson?.opening;
  const session = runFor(lab, 3, { knobs, inputs });
  const cards = lesson?.picture?.opening?.opened ?? [];
  for (let ms = 3500; ms < 9000; ms += 250) {
    session.advance(ms * 1000);
    const shown = JSON.stringify(viewOfDetails(session, { cards, names: lab.names ?? {} }).cards);
    expect(shown).toContain('In the north');
    expect(shown).not.toMatch(/rejected|timed out|no response|failed/i);
  }
  const view = runViewOf(session);
  expect(view.count('north-ap.requests.completed', 5, 8)).toBeGreaterThan(
    5 * view.count('north-ap.requests.completed', 0, 3),
  );
});

it('no write is called safe in a database that was cut off before the cache crashed', async () => {
  const [{ lab }, lesson] = await Promise.all([openLab('cache-patterns'), loadLesson('cache-patterns')]);
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const session = runFor(lab, 20.6, {
    knobs: lesson?.opening,
    inputs: ['12s isolate db', '16.3s crash cache'],
  });
  const cards = { ...lab, ...lesson?.picture }.opening?.opened ?? [];
  const shown = JSON.stringify(viewOfDetails(session, { cards, names: lab.names ?? {} }).cards);
  expect(shown).toMatch(/never flushed.*acked writes are lost/);
  expect(shown).not.toMatch(/safe in db|saved after/);
});

it('a balance is wrong only after a snapshot without a version', async () => {
  expect((await told('event-sourcing', 1)).says('users')).toContain('A fast response.');
  expect((await told('event-sourcing', 2)).says('users')).toContain('The balance is wrong.');
});

it('a phone follows the request that is replayed', async () => {
  const { says } = await told('idempotency', 0);
  expect(says('clients')).toContain('You paid twice.');
  expect(says('clients', 150)).toContain('You paid once.');
});

it('stored orders stay in their rows while a flood of requests fails', async () => {
  const [{ lab }, lesson] = await Promise.all([openLab('outbox'), loadLesson('outbox')]);
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const inputs = ['11s isolate database', '18s..24s spike clients 10x'];
  const session = runFor(lab, 26, { knobs: { ...lesson?.opening, 'orders.events': 'outbox' }, inputs });
  const { cards } = viewOfDetails(session, { cards: lab.opening?.opened ?? [], names: {} });
  for (const card of ['database', 'broker', 'shipping'])
    expect(JSON.stringify(cards[card]).match(/"state":"settled"/g)?.length, card).toBeGreaterThan(3);
  expect(JSON.stringify(cards.shipments)).toContain('Your request failed.');
  const ledger = viewOfDetails(session, { cards: [{ id: 'shipments' }], names: {} }).cards.shipments;
  expect(JSON.stringify(ledger)).toContain('"state":"settled"');
});
