import { expect, it } from 'vitest';
import { comparisonOf } from '../../compare/testing/compared';
import { runViewOf } from '../../run/metrics/view';
import { runFor } from '../testing/runs';
import { variantPlayer } from '../testing/variant-player';
import { lab } from './lab';
import { lesson } from './lesson';
import { structuredLogs } from './variants';

const play = await variantPlayer('observability', lesson);
const FAULT = lesson.break.inputs;
const shows = ['collector:logs'];

it('only tail sampling draws buffered traces, and the trace of an error', () => {
  const [head, tail] = ['head-sampling', 'tail-sampling'].map((id) => play(id, FAULT, 3));
  expect(head.drawn({ id: 'collector' })).not.toContain('traces in memory');
  expect(tail.drawn({ id: 'collector' })).toMatch(/traces in memory.*its trace blames pay/);
});

it('front counts the errors whose trace a dead collector could not keep', () => {
  const [up, down] = [[], ['0s kill collector']].map((first) =>
    play('tail-sampling', [...first, '0s kill pay']),
  );
  const errors = down.count('front.requests.failed');
  expect(errors).toBeGreaterThan(0);
  expect([up, down].map((run) => run.widgets('front', 'vessel')[0].level)).toEqual([0, errors]);
});

it('a log line stands in for the trace of an error', () => {
  const [accepted, refused] = [true, false].map((logs) =>
    runViewOf(runFor(lab, 10, { knobs: { ...structuredLogs.knobs, 'services.logs': logs }, inputs: FAULT })),
  );
  expect([accepted, refused].map((run) => run.held('errors-are-kept'))).toEqual([true, false]);
  expect(accepted.count('front.untracedErrors')).toBeGreaterThan(0);
  expect(accepted.count('front.unrecordedErrors')).toBe(0);
});

it('six services are scraped twice a second, whatever the traffic', () => {
  const run = runViewOf(runFor(lab, 8, { inputs: ['0s spike clients 5x'] }));
  expect(run.count('metrics.scrapes', 3, 8)).toBe(60);
});

it('every signal shows the slowdown whose cost is compared', () => {
  const rush = comparisonOf(lab, lesson).situations.find(({ id }) => id === 'rush') ?? expect.fail();
  const [head, tail, metrics, logs] = ['head-sampling', 'tail-sampling', 'metrics', 'logs'].map((id) =>
    play(id, rush.inputs, rush.toSec),
  );
  for (const { count } of [head, tail]) expect(count('collector.slowKept')).toBeGreaterThan(0);
  expect(metrics.mean('metrics.p99Ms')).toBeGreaterThan(1000);
  expect(logs.count('orders.logLines')).toBe(logs.count('orders.requests.completed'));
});

it('metrics fire an alert without a trace or a log line', () => {
  const { count, drawn } = play('metrics', FAULT, 3);
  expect(['metrics.alerts', 'collector.traces', 'front.logLines'].map((name) => count(name))).toEqual([
    1, 0, 0,
  ]);
  expect(drawn({ id: 'metrics' })).toContain('Alert: front fails');
});

it('the logs of three services mark the same failed request', () => {
  const { drawn } = play('logs', FAULT, 3);
  const marked = ['front', 'orders', 'pay'].map((id) =>
    /"ERROR","(trace=\w+)"[^}]*"says":"([^"]+)","state"/.exec(drawn({ id, shows })),
  );
  expect(marked.map((one) => one?.[2])).toEqual(['cause=orders', 'cause=pay', 'status=failed']);
  expect(new Set(marked.map((one) => one?.[1])).size).toBe(1);
});

it('logs a line per request from a live switch on, and loses the lines in a crash', () => {
  const inputs = ['0s set services.logs true', '1s set clients.ratePerSec 0', '2s..2.1s crash auth'];
  const { count, drawn } = play('head-sampling', inputs, 4);
  expect(count('auth.logLines')).toBeGreaterThan(0);
  expect(count('auth.logLines', -10)).toBe(count('auth.requests.completed'));
  expect(drawn({ id: 'auth', shows })).toContain('"rows":[]');
  expect(drawn({ id: 'front', shows })).toContain('INFO');
});
