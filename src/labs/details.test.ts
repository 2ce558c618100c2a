/** The numbers in opened cards are those of the run's metrics. */
import { expect, it } from 'vitest';
import { playLessonRun } from '../run/lesson/play';
import { sumOfGauges } from '../run/lesson/figure';
import { viewOfDetails, type Widget } from '../run/cards/details';
import { runViewOf } from '../run/metrics/view';
import { lessonStepsOf } from '../scenario/lab/lesson';
import { builtIn, loadDetails } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { openLab } from './testing/open-lab';

/** The run of a lesson step at its end or some seconds after the press, and the widgets of one node in it. */
async function after(id: string, lessonStep: number, node: string, sec?: number) {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`${id} has no beats.`);
  const { session } = playLessonRun(builtIn, lab, lessonStepsOf(lesson)[lessonStep].now, {
    seed: 3,
    atSec: 12.7,
  });
  if (sec !== undefined) session.seek(Math.round((12.7 + sec) * 1e6));
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const all = viewOfDetails(session, { cards: [{ id: node }], names: {} }).cards[node]?.widgets ?? [];
  const of = <N extends Widget['is']>(name: N) =>
    all.filter((one): one is Extract<Widget, { is: N }> => one.is === name);
  return { session, of };
}

it('the queue of seats is that of the gauge, and only callers who have waited too long are gone', async () => {
  const { session, of } = await after('retries', 0, 'api');
  const [{ queue }] = of('seats');
  expect(queue.length).toBe(sumOfGauges(session, 'api.queueLength'));
  // A caller waits for a second, and sends three tries for each of thirty requests in it.
  expect(queue.length - queue.gone).toBeGreaterThan(50);
  expect(queue.length - queue.gone).toBeLessThan(130);
});

it('a request fails after three tries without a budget, and sooner only for want of a token', async () => {
  const failedIn = async (lessonStep: number) =>
    (await after('retries', lessonStep, 'clients', 5))
      .of('attempts')
      .flatMap((one) => (one.form ? [] : one.rows))
      .filter(({ end }) => end === 'failed');
  const [without, within] = [await failedIn(0), await failedIn(1)];
  expect(new Set(without.map(({ bars, why }) => `${bars.length} ${String(why)}`))).toEqual(
    new Set(['3 undefined']),
  );
  expect(within.length).toBeGreaterThan(0);
  expect(within.filter(({ bars, why }) => bars.length < 3 !== (why === 'no token'))).toEqual([]);
});

it('a paused client believes in its lock after it ran out, and the list marks the updates that are lost', async () => {
  const { session, of } = await after('distributed-lock', 0, 'c1');
  const ranOut = (await after('distributed-lock', 0, 'l1')).of('lease')[0].spans.filter(({ end }) => end);
  expect(ranOut).toHaveLength(runViewOf(session).count('l1.ranOut', 12.7));
  expect(ranOut.map(({ fromUs, untilUs }) => untilUs - fromUs)).toEqual([2_000_000]);
  expect(of('lease')[0].spans.flatMap(({ token, stale }) => (stale ? [[token, stale.fromUs]] : []))).toEqual(
    ranOut.map(({ token, untilUs }) => [token, untilUs]),
  );
  const [list] = (await after('distributed-lock', 0, 'storage')).of('log');
  const lost = list.form === 'list' ? list.entries.filter(({ state }) => state === 'gap') : [];
  expect(lost).toHaveLength(runViewOf(session).count('storage.updatesLost', 12.7));
});

it.each([
  [0, 'ann.stolenAnswers', undefined],
  [1, 'gateway.expired', 'Expiry'],
])('the lane of the thief ends where the metrics say, in beat %i', async (lessonStep, metric, gate) => {
  const { session, of } = await after('zero-trust', lessonStep, 'gateway');
  const [{ gates, lanes }] = of('gates');
  const [thief] = lanes.filter(({ isHarmful }) => isHarmful);
  expect(gates.at(thief.passed)?.name).toBe(gate);
  const perSec = runViewOf(session).rate(metric, session.playheadUs / 1e6 - 3);
  expect(Math.abs((thief.perSec ?? 0) - perSec)).toBeLessThan(1.5);
});

it('the vessel has the tokens of the gauge', async () => {
  const { session, of } = await after('retries', 2, 'clients');
  expect(Math.abs(of('vessel')[0].level - sumOfGauges(session, 'clients.retryTokens'))).toBeLessThanOrEqual(
    1,
  );
});

it.each([0, 1])('the crowds of a gateway hold every client once, in beat %i', async (lessonStep) => {
  const { session, of } = await after('chat', lessonStep, 'gateway2');
  const [outside, inside] = of('crowd').map(({ parts }) => parts.reduce((sum, { count }) => sum + count, 0));
  expect(outside).toBe(sumOfGauges(session, 'crowd*.offline'));
  // Those whose answer is on its way are on both sides of the door, and they are at most one backlog.
  expect(outside + inside).toBeGreaterThanOrEqual(20_000);
  expect(outside + inside).toBeLessThanOrEqual(21_008);
});

it('the feeds that have the photo are among the writes, and with the others they are all followers', async () => {
  const { session, of } = await after('social-feed', 0, 'f1');
  const [has, lacks] = of('crowd')[0].parts.map(({ count }) => count);
  expect(has + lacks).toBe(100_000);
  expect(runViewOf(session).count('feedWrites', 12.7) - has).toBeGreaterThanOrEqual(0);
  expect(runViewOf(session).count('feedWrites', 12.7) - has).toBeLessThan(75 * 30);
});

it('the votes in front of the only busy tally are all that wait', async () => {
  const { session, of } = await after('live-voting', 0, 'tally0');
  expect(of('crowd')[0].parts[0].count).toBe(sumOfGauges(session, 'votesWaiting'));
});
