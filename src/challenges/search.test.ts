// @slow
/** A search plays against the judge. `npm run test:long` tries more than 2,000 designs. */
import { expect, it } from 'vitest';
import { cardsOf } from '../scenario/cards/cards';
import { PALETTE } from '../scenario/cards/palette';
import { isLong } from '../kernel/testing/effort';
import { builtIn } from '../scenario/model/parts';
import { CHALLENGES } from './shared/list/index';
import { closingWords } from './shared/means';
import { drawn, judged } from './testing/judged';
import { search } from './testing/search';
import { isSound } from './testing/sound';
import { unitOf } from './shared/verdict';

const DESIGNS = isLong ? 110 : 5;
const SEED = Number(process.env.FAULTLINE_TEST_SEED ?? 1);

it.each(CHALLENGES)(
  '$id: only sound designs win, and each miss has a cause',
  { timeout: 1_800_000 },
  async (challenge) => {
    expect(isSound(challenge, drawn(challenge))).toBe(true);
    const played = await search(challenge, DESIGNS, SEED);
    expect(played.length).toBeGreaterThanOrEqual(challenge.offers.length > 0 ? DESIGNS : 5);
    for (const { design, runs, holds } of played) {
      const shown = JSON.stringify(cardsOf(design).map(({ front, count }) => ({ count, ...front })));
      for (const { target, value, miss } of runs.flatMap(({ figures }) => figures)) {
        const one = challenge.targets[target];
        // Calls for each request are a load, and no share.
        const isLoad = one.of === 'count' && one.atLeast === undefined;
        if (unitOf(one) === '%' && !isLoad) expect.soft(value, shown).toBeLessThanOrEqual(100);
        if (miss) expect.soft(miss.cause, `${one.says} ${shown}`).toMatch(/\.$/);
      }
      if (!holds) continue;
      if (!isSound(challenge, design))
        expect.soft((await judged(challenge, design)).passes, shown).toBe(false);
      const [uses] = closingWords(builtIn, challenge, design).means.split('. ');
      const named = PALETTE.filter(({ title }) => new RegExp(`“${title}( ×|”)`).test(uses));
      expect(cardsOf(design).map(({ part }) => part)).toEqual(expect.arrayContaining(named));
    }
  },
);
