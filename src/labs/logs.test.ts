/** The logs and screens of opened cards agree with the metrics of the run. */
import { expect, it } from 'vitest';
import { playLessonRun } from '../run/lesson/play';
import { viewOfDetails } from '../run/cards/details';
import { countOf } from '../run/metrics/metrics-of';
import { lessonStepsOf } from '../scenario/lab/lesson';
import { builtIn, loadDetails } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { openLab } from './testing/open-lab';

/** The run of a lesson step at its end. */
async function after(id: string, lessonStep: number) {
  const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
  if (!lesson) throw new Error(`${id} has no lesson.`);
  const { session } = playLessonRun(builtIn, lab, lessonStepsOf(lesson)[lessonStep].now, {
    seed: 3,
    atSec: 4,
  });
  await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
  const first = (node: string, shows?: string[]) =>
    viewOfDetails(session, { cards: [{ id: node, shows }], names: {} }).cards[node]?.widgets[0];
  const { model, sim, playheadUs } = session;
  return {
    first,
    count: (metric: string) => countOf(model, sim.world.metrics, metric, 0, playheadUs, playheadUs),
    entries: (node: string, state: string) => {
      const log = first(node);
      if (log?.is !== 'log') throw new Error(`${node} shows no log.`);
      return (log.form === 'list' ? log : log.rows[0]).entries.filter((one) => one.state === state).length;
    },
    verdict: (node: string) => {
      const screen = first(node, id === 'outbox' ? ['outbox-database:customer'] : undefined);
      return screen?.is === 'screen' ? screen.verdict?.stress : 'no screen';
    },
  };
}

it.each([
  ['replication', 'db1', 'harm', 'lostWrites'],
  ['replication', 'db3', 'gap', 'lostWrites'],
  ['pub-sub', 'screen', 'gap', 'screen.missed'],
])('in %s, %s has as many entries in the state %s as %s counts', async (id, node, state, metric) => {
  const [broken, cured] = [await after(id, 0), await after(id, 1)];
  expect(broken.count(metric)).toBeGreaterThan(0);
  expect(broken.entries(node, state)).toBe(broken.count(metric));
  expect(cured.entries(node, state)).toBe(0);
});

it('the ledger lists both charges of the followed order, and has the number of all double charges', async () => {
  const [broken, cured] = [await after('idempotency', 0), await after('idempotency', 1)];
  const log = broken.first('ledger');
  if (log?.is !== 'log' || log.form !== 'list') throw new Error('The ledger shows no list.');
  expect([log.above?.state, log.below?.state]).toEqual(['fresh', 'harm']);
  expect(log.below?.text).toContain(`${log.above?.text ?? ''} again`);
  expect(log.said?.value).toBe(broken.count('ledger.chargedAgain'));
  expect(cured.entries('ledger', 'harm')).toBe(0);
});

it.each([
  ['idempotency', 'clients'],
  ['replication', 'app1'],
  ['consistency-models', 'c'],
  ['outbox', 'shipments'],
  ['cqrs', 'users'],
  ['quorum-store', 'c1'],
])('in %s, the user of %s is harmed by the break, and not with the fix', async (id, node) => {
  expect([(await after(id, 0)).verdict(node), (await after(id, 1)).verdict(node)]).toEqual(['hurts', 'calm']);
});
