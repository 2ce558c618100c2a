import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { lab } from '../../../labs/cache-patterns/lab';
import { outcomesOf, type Outcome } from '../../../scenario/lab/outcome';
import { formatInput } from '../../../scenario/text/words';
import { HostWorker } from './testing/host-worker';

const BROKEN = { 'app.updatesInsteadOfDeleting': true };
const invariant = { id: 'no-stale-read', title: 'No stale read', explain: 'Reads return what was written.' };
const [broken] = outcomesOf([], [invariant]);
const never: Outcome = { id: 'never', title: 'A miracle', help: '', when: { metric: 'reads', above: 1e9 } };

/** The page with the caching lab, paused, and with a deliberate mistake in its rule. */
async function openPage(cores = 3) {
  vi.stubGlobal('navigator', { hardwareConcurrency: cores });
  vi.resetModules();
  HostWorker.made = [];
  const { controller } = await import('./controller');
  const { useLab } = await import('./store');
  const {
    findFailure: findTrouble,
    openFoundRun,
    stopSearch,
    useFailureSearch: useTrouble,
  } = await import('./find-failure');
  await controller.openLab('cache-patterns', lab);
  await controller.restart(BROKEN);
  controller.pause();
  const state = () => useLab.getState();
  const searchers = () => HostWorker.made.slice(1);
  return {
    controller,
    state,
    findTrouble,
    openFoundRun,
    stopSearch,
    trouble: () => useTrouble.getState(),
    searchers,
  };
}

beforeEach(() => {
  vi.stubGlobal('document', { addEventListener: () => undefined });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
  vi.stubGlobal('Worker', HostWorker);
});

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('Rare failures', { timeout: 60_000 }, () => {
  it('sets the user down a second before the outcome, paused, with the faults it needs and a way back', async () => {
    const { controller, state, findTrouble, openFoundRun, trouble, searchers } = await openPage();
    await controller.seek(3_000_000);
    const before = state().spec;
    const found = await findTrouble({ outcome: broken, from: 1, runs: 200, maxFaults: 4, healed: false });
    expect(state().spec).toBe(before);
    await openFoundRun(found ?? expect.fail());
    const { spec, life, position, headUs, marks, log } = state();
    const [, seed, faults, atSec] =
      /^Seed (\d+), (\d+) faults?: “No stale read” is violated at ([\d.]+) s\. Found after \d+ runs?\.$/.exec(
        trouble().says?.text ?? '',
      ) ?? [];
    expect(spec).toMatchObject({ knobs: BROKEN, seed: Number(seed), invariants: lab.invariants });
    expect(life).toBe('paused');
    expect(log?.branches[0]?.inputs.length).toBe(Number(faults));
    const at = marks.find((mark) => mark.kind === 'broken')?.atUs ?? 0;
    expect((at / 1e6).toFixed(1)).toBe(atSec);
    expect(position.us).toBe(at - 1_000_000);
    expect(headUs).toBeGreaterThan(at);
    // For three cores there are two workers, and both have ended.
    expect(searchers().map(({ ended }) => ended)).toEqual([true, true]);
    expect(trouble().stage).toBe('idle');
    expect(trouble().says?.before).not.toBeNull();
    const { returnToPreviousRun: backToMyRun } = await import('./find-failure');
    void backToMyRun();
    await vi.waitFor(() => {
      expect(state().spec?.seed).toBe(before?.seed);
      expect(state().position.us).toBe(3_000_000);
    });
  });

  it('finds the same with one worker and with three @slow', async () => {
    const found: string[] = [];
    for (const cores of [1, 4]) {
      const { findTrouble, searchers } = await openPage(cores);
      const result = await findTrouble({ outcome: broken, from: 1, runs: 200, maxFaults: 4, healed: true });
      expect(searchers()).toHaveLength(Math.max(1, cores - 1));
      const { seed, inputs } = result?.hit ?? expect.fail();
      found.push(`${seed}: ${inputs.map(formatInput).join(', ')}`);
    }
    expect(found[1]).toBe(found[0]);
  });

  it('says how many were tried when nothing is found, and stays where it is', async () => {
    const { state, findTrouble, trouble } = await openPage(2);
    const before = state().spec;
    expect(
      await findTrouble({ outcome: never, from: 1, runs: 12, maxFaults: 1, healed: false }),
    ).toMatchObject({ hit: null, lastSeed: 12 });
    expect(trouble()).toMatchObject({ stage: 'idle', runs: 12 });
    expect(state().spec).toBe(before);
  });

  it('can go on from the seed after the last one tried @slow', async () => {
    const { findTrouble } = await openPage(2);
    const wish = { outcome: broken, runs: 200, maxFaults: 4, healed: false };
    const { hit, lastSeed } = (await findTrouble({ ...wish, from: 1 })) ?? expect.fail();
    expect(hit?.seed).toBe(lastSeed);
    expect((await findTrouble({ ...wish, from: lastSeed + 1 }))?.hit?.seed).toBeGreaterThan(lastSeed);
    expect(await findTrouble({ ...wish, outcome: never, from: 50, runs: 3 })).toMatchObject({ lastSeed: 52 });
  });

  it('can be stopped, and says nothing then', async () => {
    const { state, findTrouble, stopSearch, trouble, searchers } = await openPage(2);
    const search = findTrouble({ outcome: never, from: 1, runs: 1_000_000, maxFaults: 1, healed: false });
    await vi.waitFor(() => {
      expect(trouble().runs).toBeGreaterThan(0);
    });
    stopSearch();
    expect(await search).toBeNull();
    expect(searchers().every(({ ended }) => ended)).toBe(true);
    expect(trouble()).toMatchObject({ stage: 'idle', says: null });
    expect(state().notices).toEqual([]);
  });

  it('says what is wrong with an outcome, and when a worker breaks', async () => {
    const { state, findTrouble, trouble, searchers } = await openPage(2);
    const wrong: Outcome = { ...never, when: { metric: 'nothing', above: 0 } };
    expect(await findTrouble({ outcome: wrong, from: 1, runs: 10, maxFaults: 1, healed: false })).toBeNull();
    expect(state().notices.at(-1)?.text).toMatch(/metric that does not exist: nothing/);
    const search = findTrouble({ outcome: never, from: 1, runs: 1_000_000, maxFaults: 1, healed: false });
    searchers()
      .at(-1)
      ?.onerror?.({ message: 'out of memory', preventDefault: () => undefined });
    expect(await search).toBeNull();
    expect(state().notices.at(-1)?.text).toBe(
      'The search stopped: The simulator failed at its start (out of memory): try again, or use another browser.',
    );
    expect(trouble().stage).toBe('idle');
  });
});
