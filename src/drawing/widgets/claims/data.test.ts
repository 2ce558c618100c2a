/** The cards of the labs about data show what faults in free play have done. */
import { describe, expect, it } from 'vitest';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { runFor } from '../../../labs/testing/runs';
import type { OpenedCard } from '../../../scenario/lab/types';
import { detailsRequestOf, detailsAt } from '../testing/look';

it('the phone of a user who reaches no server of the quorum store says so', async () => {
  const { lab } = await openLab('quorum-store');
  const session = runFor(lab, 8, { inputs: ['2s isolate c1'] });
  const { cards, arrows } = await detailsAt(
    session,
    detailsRequestOf(lab, session, lab.opening?.opened ?? []),
  );
  expect(cards.c1?.widgets).toMatchObject([{ items: [{ text: 'Timed out' }], verdict: { stress: 'hurts' } }]);
  expect(arrows).toEqual([]);
});

describe('in free play', { timeout: 60_000 }, () => {
  const itIn = (id: string) => it.runIf(testedLabs.some((one) => one.id === id));
  async function cardAt(
    id: string,
    input: string,
    sec: number,
    card: OpenedCard,
    knobs = {},
    isFreePlay = false,
  ) {
    const { lab } = await openLab(id);
    const session = runFor(lab, sec, { inputs: [input], knobs });
    return (await detailsAt(session, detailsRequestOf(lab, session, [card]), { isFreePlay })).cards[card.id];
  }

  itIn('cache-patterns')('a read whose client was killed has not timed out', async () => {
    const card = { id: 'app', shows: ['application:paths'] };
    const app = await cardAt('cache-patterns', '6s kill clients', 16, card, {
      'app.strategy': 'writeAround',
    });
    expect(JSON.stringify(app)).toContain('its client went down');
  });

  itIn('database-choice')('tasks that succeeded are not shown while all fail', async () => {
    const app = await cardAt('database-choice', '4s isolate app', 9, { id: 'app' }, {}, true);
    expect(app?.said?.says).toMatch(/^(\d+) of \1 failed$/);
    expect(JSON.stringify(app)).toContain('none now');
    expect(JSON.stringify(app)).not.toContain('"asks"');
  });

  itIn('partitioned-log')('a lag that the coordinator cannot know is a dash', async () => {
    const group = await cardAt('partitioned-log', '4s crash controller', 8, { id: 'group' });
    expect(group?.said).toEqual({ value: '–', says: 'last known lag' });
  });
});
