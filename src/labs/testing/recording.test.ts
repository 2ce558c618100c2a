import { beforeAll, expect, it } from 'vitest';
import type { Lab } from '../../scenario/lab/types';
import { openLab } from './open-lab';
import { firstDifference, record, narrateRun, type Recording } from './recording';
import { differentLines, runScript } from './scripts';

let lab: Lab;
let kept: Recording;

beforeAll(async () => {
  ({ lab } = await openLab('saga'));
  kept = record(narrateRun(lab, 20, []));
});

const differenceWith = (input: string): string => firstDifference(kept, narrateRun(lab, 20, [input]).events);

it('tells the first event that differs, with what happened before and what happens now', () => {
  const lines = differenceWith('2s crash payments').split('\n');
  expect(lines[0]).toBe('The first event that differs (- before, + now):');
  const [before, now] = ['-', '+'].map((mark) => lines.filter((line) => line.startsWith(`  ${mark} `)));
  expect(now[0]).toBe('  + 2.000 s  you: Crash payments');
  expect(before).toHaveLength(3);
  expect(before[0]).toMatch(/^ {2}- 2\.0\d\d s {2}\S/);
});

it('tells what happens now where no sentence is kept any more', () => {
  const lines = differenceWith('15s crash payments').split('\n');
  expect(lines[0]).toBe('The first event that differs is one of these, as they happen now:');
  expect(lines).toHaveLength(17);
  expect(lines).toContain('  + 15.000 s  you: Crash payments');
});

it('says so when a difference shows in no sentence at first', () => {
  const { events } = narrateRun(lab, 20, []);
  const changed = events.map((event, index) => (index < 100 ? event : { ...event, check: event.check ^ 1 }));
  changed[200] = { ...changed[200], text: 'orders does something else' };
  const [first, , ...lines] = firstDifference(kept, changed).split('\n');
  expect(first).toMatch(/^Something changed between .+ s and .+ s that is not told here/);
  expect(lines).toContain(`  + ${(events[200].atMs / 1000).toFixed(3)} s  orders does something else`);
});

it('runs a script, and tells the first line that differs', () => {
  const head =
    '# An order.\nset app.ratePerSec 0\ninput 350ms spike web 0x 9s\nhide starts\nuntil 500ms\n----';
  const text = runScript(lab, head);
  expect(text).toMatch(/^# An order\.\n[^]+\n----\n0\.308 s {2}web begins a new request\n[^]+\n$/);
  expect(text).not.toMatch(/web starts/);
  expect(runScript(lab, text)).toBe(text);
  const other = text.replace('web begins a new request', 'web begins another request');
  expect(differentLines(other, text)).toContain(
    'line 7 (- before, + now):\n    hide starts\n    until 500ms\n    ----\n  - 0.308 s  web begins another request\n',
  );
  expect(() => runScript(lab, 'until 1s\nperhaps')).toThrow('perhaps');
  expect(() => runScript(lab, 'set app.ratePerSec 0')).toThrow('until 3s');
});
