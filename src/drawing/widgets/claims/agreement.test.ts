/** After faults in free play, a count or remark on a card agrees with what stands beside it. */
import { expect, it } from 'vitest';
import { openLab } from '../../../labs/testing/open-lab';
import { runFor } from '../../../labs/testing/runs';
import type { Schedule } from '../../../nodes/scheduling/view';
import type { DetailsView } from '../../../protocol/messages';
import { runViewOf } from '../../../run/metrics/view';
import { bracketsOf } from '../../views/schedule/labels';
import { detailsAt, detailsRequestOf } from '../testing/look';

async function cardsAt(id: string, sec: number, inputs: string[]): Promise<DetailsView['cards']> {
  const { lab } = await openLab(id);
  const session = runFor(lab, sec, { inputs });
  return (await detailsAt(session, detailsRequestOf(lab, session, lab.opening?.opened ?? []))).cards;
}

async function scheduleAt(sec: number, inputs: string[]): Promise<Schedule['picture']> {
  const { lab } = await openLab('job-scheduler');
  return runViewOf(runFor(lab, sec, { inputs })).picture<Schedule>('schedule');
}

it('calls a slow server far behind, but not one whose old requests a crash has lost', async () => {
  const patient = [
    '0s set lb.strategy roundRobin',
    '0s set lb.serverTimeoutMs 0',
    '0s set clients.timeoutMs 0',
    '0s set servers.queueCapacity 1000',
  ];
  const healed = await cardsAt('load-balancing', 16, [...patient, '2s..8s crash s2']);
  const slow = await cardsAt('load-balancing', 8, [...patient, '2s slow s2 10']);
  expect(JSON.stringify(slow.lb)).toContain('far behind');
  expect(JSON.stringify(healed.lb)).not.toContain('far behind');
});

it('counts missed runs only while all of them are in view', async () => {
  const outage = ['s1', 's2', 's3'].map((id) => `4s..12s crash ${id}`);
  expect(bracketsOf(await scheduleAt(15.9, outage))[0].says).toMatch(/^\d+ runs /);
  expect(bracketsOf(await scheduleAt(21, outage))[0].says).toBe('Runs missed');
});

it('names the holder of the lease while it cannot reach the job store', async () => {
  const { leaders } = await scheduleAt(16, ['4s isolate job-store', '4s crash s1']);
  expect(leaders.at(-1)?.leader).toMatch(/^s[23]$/);
});

it('does not count lost orders when earlier ones are out of view', async () => {
  const { shipping } = await cardsAt('outbox', 18, ['0s set orders.events after', '2s kill broker']);
  expect(JSON.stringify(shipping)).toContain('"orders never shipped');
});
