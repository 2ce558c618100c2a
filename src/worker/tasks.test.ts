import { describe, expect, it } from 'vitest';
import type { KeyRace } from '../nodes/caching/view';
import type { SentFile } from '../protocol/messages';
import { Rig } from './testing/rig';

const rules = { capacity: 3, ttlReads: 100 };

/** A step of a race, as the view asks for it. */
function stepOf<S extends keyof KeyRace>(step: S, ask: KeyRace[S]['ask'], file: SentFile | null = null) {
  return { name: 'key-race', step, ask, file, budgetMs: 5 };
}

describe('a race in a worker', () => {
  it('is opened, run in slices, and looked at', async () => {
    const rig = new Rig();
    // Every read of the clock takes 10 ms, so a slice has time for one part of the race.
    rig.msPerClockRead = 10;
    const from = Array.from({ length: 5000 }, (_, i) => String((i * i) % 7)).join('\n');
    expect(await rig.ask('task', stepOf('open', { from, rules }))).toEqual({
      reads: 5000,
      keys: 4,
      capacity: 3,
      problems: [],
    });
    let slices = 1;
    const goOn = async () => (await rig.ask('task', stepOf('goOn', null))) as KeyRace['goOn']['answer'];
    let result = await goOn();
    for (; result.done < 1; slices++) result = await goOn();
    expect(slices).toBeGreaterThan(10);
    const seen = await rig.ask('task', stepOf('lookAt', { read: 5000 }));
    const { rows, count } = seen as KeyRace['lookAt']['answer'];
    expect(count).toBe(5000);
    expect(rows.map(({ good }) => good)).toEqual(result.rows.map(({ hits }) => hits));
  });

  it('on a long list gives signs of life while it is read', async () => {
    const rig = new Rig();
    const bytes = new TextEncoder().encode('a\nb\n'.repeat(100_000));
    const file = { name: 'long.txt', arrayBuffer: () => Promise.resolve(bytes.buffer) };
    expect(await rig.ask('task', stepOf('open', { from: null, rules }, file))).toMatchObject({
      reads: 200_000,
      keys: 2,
    });
    expect(rig.posted.filter(({ type }) => type === 'busy')).not.toEqual([]);
  });

  it('on what the browser cannot read says so, and harms no run', async () => {
    const rig = new Rig();
    const file = { name: 'folder', arrayBuffer: () => Promise.reject(new TypeError('NotReadable')) };
    const reply = await rig.reply({ type: 'task', ...stepOf('open', { from: null, rules }, file) });
    expect(reply).toMatchObject({ ok: false, fatal: false, problem: 'folder cannot be read.' });
  });

  it('without a key does not begin, and harms no run', async () => {
    const rig = new Rig();
    expect(await rig.ask('task', stepOf('open', { from: '\n\n', rules }))).toMatchObject({ reads: 0 });
    const reply = await rig.reply({ type: 'task', ...stepOf('goOn', null) });
    expect(reply).toMatchObject({ ok: false, fatal: false, problem: 'That race is not open any more.' });
  });

  it('can do no step that the task has not', async () => {
    const rig = new Rig();
    const reply = await rig.reply({
      type: 'task',
      name: 'key-race',
      step: 'win',
      ask: null,
      file: null,
      budgetMs: 5,
    });
    expect(reply).toMatchObject({ ok: false, fatal: false, problem: 'There is no key-race to win.' });
  });
});
