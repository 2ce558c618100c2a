import { describe, expect, it } from 'vitest';
import type { Outcome } from '../scenario/lab/outcome';
import { Searcher, type SearchHit, type SearchPlan } from '../run/search/search';
import { shardOf } from '../run/shared/seeds';
import { shrinkFully } from '../run/search/shrink';
import { chain } from '../run/testing/sessions';
import { builtIn } from '../scenario/model/parts';
import { Rig } from './testing/rig';

// Hundreds of runs take long on a busy machine.

const lost: Outcome = {
  id: 'lost',
  title: 'A lost call',
  help: 'A call dies with its callee.',
  when: { metric: 'back.requests.lost', above: 0 },
};
const plan: SearchPlan = {
  scenario: chain,
  knobs: {},
  outcome: lost,
  untilUs: 5_000_000,
  maxFaults: 4,
  healed: false,
};
const seeds = shardOf(25, 400, 1, 1);

describe('a search in a worker', () => {
  it('finds and shrinks what a search at home does', async () => {
    const rig = new Rig();
    const searched = await rig.job('search', plan, seeds);
    const searcher = new Searcher(builtIn, plan);
    expect(searched).toEqual(searcher.search(seeds));
    const hit = searched.hit as SearchHit;
    expect(await rig.job('shrink', plan, hit)).toEqual(shrinkFully(searcher, hit));
  });

  it('goes on in slices, and follows a change of the plan', async () => {
    const rig = new Rig();
    const hit = (await rig.job('search', plan, seeds)).hit as SearchHit;
    // Every read of the clock takes 60 ms, so a slice has time for two runs.
    rig.msPerClockRead = 60;
    const fromHit = { ...seeds, from: hit.seed };
    expect(await rig.job('search', { ...plan, maxFaults: 0 }, fromHit)).toEqual({ tried: 2, hit: null });
    expect(await rig.job('shrink', plan, hit)).toEqual(shrinkFully(new Searcher(builtIn, plan), hit));
    expect(rig.heartbeats).toBeGreaterThan(2);
  });

  it('that makes no sense is refused in a sentence, and breaks nothing', async () => {
    const rig = new Rig();
    const wrong = { ...plan, outcome: { ...lost, when: { metric: 'nothing', above: 0 } } };
    const sentence = 'The outcome lost names a metric that does not exist: nothing.';
    const refused = { ok: false, fatal: false };
    expect(await rig.reply({ type: 'job', kind: 'search', plan: wrong })).toMatchObject({
      ...refused,
      problem: sentence,
    });
    await expect(rig.job('search', wrong, seeds)).rejects.toThrow(sentence);
    expect((await rig.job('search', plan, seeds)).hit).not.toBeNull();
  });
});
