import { expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { loadLab } from '../../labs/index';
import { runFor } from '../../labs/testing/runs';
import type { Lab } from '../../scenario/lab/types';
import { viewOfSummary } from '../cards/summaries';
import { startRunUntil } from '../steering/until';
import { narrate } from './index';
import { textOf } from '../shared/narration-parts';

async function labOf(id: string): Promise<Lab> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  return lab;
}

function lineOf(lab: Lab, seconds: number, input: string): string {
  return textOf(narrate(runFor(lab, seconds, { inputs: [input] }))?.parts ?? []);
}

it.each([
  [
    'saga',
    16,
    '11s crash orchestrator',
    /\d open orders wait for it, .*money held or taken\. \d+ requests timed out/,
  ],
  ['saga', 24, '11s..16s crash orchestrator', /It found \d open orders in its log/],
  [
    'saga',
    50,
    '10s crash shipping',
    /escalated: without a reply from shipping, it is unknown whether its step was done/,
  ],
  ['saga', 16, '10s crash broker', /open orders wait for it, and the services keep their events/],
  ['saga', 16, '10s crash payments', /wait until their compensation at payments succeeds/],
  ['partitioned-log', 11.5, '10.8s crash c2', /Nobody reads p2 and p3/],
  ['partitioned-log', 16, '10.8s crash c2', /reassigned among c1 and c3\. \d records were processed twice/],
  ['partitioned-log', 10.5, '10s crash b1', /Nobody can write or read p0 and p3/],
  [
    'partitioned-log',
    16,
    '10s crash b1',
    /b2 had replicas of its partitions.*Until then they were unavailable/,
  ],
  ['two-phase-commit', 16, '10s crash car', /without its vote: coordinator has aborted \d+/],
  ['service-discovery', 42.5, '10s..40s crash s2', /not over yet: s2 is not on the list of .* yet/],
  ['event-sourcing', 26, '10s..16s crash service-1', /It has rebuilt 6 accounts/],
])('the line tells the state of %s at %d s after %s', async (id, seconds, input, says) => {
  expect(lineOf(await labOf(id), seconds, input)).toMatch(says);
});

it('the line tells of a leader that ignores the expiry of a lease which it cannot renew', async () => {
  const lab = await labOf('leader-lease');
  const lineWith = (ignores: boolean): string => {
    const session = runFor(lab, 16, { inputs: ['10s kill store'], knobs: { 'nodes.ignoresClock': ignores } });
    return textOf(narrate(session)?.parts ?? []);
  };
  expect(lineWith(true)).toMatch(/but n\d ignores its expiry and keeps sending writes/);
  expect(lineWith(true)).not.toContain('stops working');
  expect(lineWith(false)).not.toContain('ignores its expiry');
});

it.each([
  ['before', ['11s crash group'], /consumers process no new records/],
  ['after', ['11s crash group'], /Nobody stores the committed offsets/],
  [
    'before',
    ['11s crash group', '16s isolate c1'],
    /no partition is reassigned and no new record is processed/,
  ],
  ['after', ['11s isolate group', '16s crash c1'], /no partition is reassigned\./],
])('consumers that commit %s processing miss their coordinator: %j', async (commits, inputs, says) => {
  const session = runFor(await labOf('partitioned-log'), 21, {
    inputs,
    knobs: { 'consumers.commits': commits },
  });
  const line = textOf(narrate(session)?.parts ?? []);
  expect(line).toMatch(says);
  expect(line).not.toContain('notices');
});

it('line and card agree on how far a read model is behind without its bus', async () => {
  const lab = await labOf('cqrs');
  const { sim, playheadUs } = runFor(lab, 16, { inputs: ['10s crash bus'] });
  const behind = sim.world.nodes
    .map((node) => viewOfSummary(sim, node, playheadUs))
    .find(({ id }) => id === 'names')?.headline.value;
  expect(behind).toBeGreaterThan(30);
  expect(lineOf(lab, 16, '10s crash bus')).toContain(`are ${String(behind)} events behind`);
});

it.each([
  ['two-phase-commit', /voted yes and must wait/],
  ['saga', /open orders wait for it/],
])('the first break of %s shows its lesson whenever it is asked for', async (id, says) => {
  const lab = await labOf(id);
  const { firstBreak = '', firstBreakWhen } = lab;
  if (!firstBreakWhen) throw new Error('The break waits for nothing.');
  for (let sec = 10; sec < 22; sec++) {
    const session = runFor(lab, sec);
    const journey = startRunUntil(session, { kind: 'gauge', ...firstBreakWhen }, (sec + 3) * US_PER_S);
    while (journey.goOn(0, () => 0).state === 'going');
    const atSec = (session.playheadUs + 1) / US_PER_S;
    expect(lineOf(lab, sec + 8, `${atSec}s ${firstBreak}`)).toMatch(says);
  }
});
