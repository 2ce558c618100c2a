import { expect, it } from 'vitest';
import { loadLab } from '../../labs/index';
import { sessionOf } from '../../labs/testing/runs';
import { viewOfSummary } from '../../run/cards/summaries';
import { combineSignals, signalLabels } from './client-labels';

/** The long label of the clients' card in a lab, at each of some times. */
async function labelsAt(
  input: string,
  seconds: number[],
  lab = 'load-balancing',
  knobs = {},
): Promise<string[]> {
  const session = sessionOf((await loadLab(lab)) ?? expect.fail(), { inputs: [input], knobs });
  return seconds.map((sec) => {
    session.advance(sec * 1e6);
    const { sim, playheadUs } = session;
    const summaries = sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs));
    return signalLabels(combineSignals(summaries) ?? expect.fail())[0];
  });
}

it('says “no errors” only once the errors have stopped for a while', async () => {
  expect(await labelsAt('3.2s..4.5s kill lb', [3, 3.9, 4.1, 7.5, 12])).toEqual([
    expect.stringMatching(/ req\/s, no errors$/),
    expect.stringMatching(/ req\/s$/),
    expect.stringMatching(/ ok\/s, \d+ % errors$/),
    expect.stringMatching(/ req\/s$/),
    expect.stringMatching(/ req\/s, no errors$/),
  ]);
});

it('says that the throughput counts only successes while requests pile up', async () => {
  expect(await labelsAt('2s spike clients 10x 5s', [4])).toEqual([expect.stringMatching(/^\d+ ok\/s/)]);
});

it('calls no fallback “ok”, and gives their share in place of “no errors”', async () => {
  // Without the dependency, every response is a fallback. Until the breaker opens, the caller also rejects some.
  expect(
    await labelsAt('2s crash dependency', [3, 9], 'circuit-breaker', { 'caller.fallback': true }),
  ).toEqual([
    expect.stringMatching(/^\d+ served\/s, \d+ % errors$/),
    expect.stringMatching(/^\d+ req\/s, 100 % fallbacks$/),
  ]);
});
