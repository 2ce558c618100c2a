/**
 * At each paused step of the labs about copies, locks and events, the followed case shows what the narration claims.
 */
import { describe, expect, it } from 'vitest';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { runFor } from '../../../labs/testing/runs';
import type { Widget } from '../../../protocol/messages';
import { runViewOf } from '../../../run/metrics/view';
import type { OpenedCard } from '../../../scenario/lab/types';
import { detailsRequestOf, detailsAt } from '../testing/look';
import { pausedStep, stepStartsOf } from '../testing/steps';

async function stepOf(id: string, index: number) {
  const [press] = stepStartsOf((await openLab(id)).lab.scenario.seed);
  const { session, details } = await pausedStep(id, index, press);
  const of = <N extends Widget['is']>(name: N, card?: string) =>
    Object.entries(details.cards)
      .flatMap(([key, one]) => (card === undefined || key === card ? (one?.widgets ?? []) : []))
      .filter((one): one is Extract<Widget, { is: N }> => one.is === name);
  return {
    of,
    arrows: details.arrows,
    fates: details.arrows.flatMap(({ fate }) => fate ?? []),
    phones: of('screen'),
    verdicts: of('screen').map(({ verdict }) => verdict?.text),
    rows: of('log').flatMap((log) => (log.form === 'row' ? log.rows : [])),
    count: (metric: string) => runViewOf(session).count(metric, press.atSec),
  };
}

type Step = Awaited<ReturnType<typeof stepOf>>;

const CLAIMS: Record<string, (broken: Step, cured: Step, price: Step) => void> = {
  replication: (broken, cured, price) => {
    expect([broken, cured, price].map(({ of }) => of('screen', 'apps')[0].verdict?.text)).toEqual([
      'Your change is gone.',
      'Your change is safe.',
      'Safe, but slower.',
    ]);
    expect([broken.fates, cured.fates]).toEqual([['lost', 'lost'], []]);
    expect(broken.rows[0].said?.value).toBe(broken.count('lostWrites'));
    const waited = price.phones[0].items[1].end?.split(' of ')[0];
    expect(price.arrows.find(({ text }) => text.startsWith('ack'))?.note).toBe(`after ${String(waited)}`);
  },
  cap: (broken, cured, price) => {
    expect(broken.verdicts.toSorted()).toEqual(['You see a stale price.', 'Your change is saved.']);
    expect(broken.fates).toEqual(['lost']);
    expect(cured.fates).toContain('turned-back');
    expect(cured.verdicts).not.toContain('You see a stale price.');
    expect(price.fates).toEqual(['turned-back', 'turned-back']);
  },
  'quorum-store': (broken, cured, price) => {
    const overlaps = ({ rows }: Step) => rows.filter(({ loops }) => loops?.left && loops.right).length;
    expect([overlaps(broken), overlaps(cured)]).toEqual([0, 2]);
    expect([broken, cured, price].flatMap(({ verdicts }) => verdicts)).toEqual([
      'You see a stale price.',
      'The right price.',
      'You get no price.',
    ]);
    expect(price.fates).toEqual(['turned-back']);
  },
  'consistency-models': (broken, cured, price) => {
    expect([broken, cured, price].flatMap(({ verdicts }) => verdicts)).toEqual([
      'Your bid is gone.',
      expect.stringMatching(/^You see (your|a newer) bid/),
      'Correct, but slow.',
    ]);
    const missing = broken.rows.flatMap(({ entries }) => entries).filter(({ state }) => state === 'gap');
    expect(missing.map(({ text }) => text)).toEqual([broken.phones[0].items[0].text]);
  },
  'multi-region': (broken, cured) => {
    expect([broken, cured].map(({ of }) => of('crowd', 'west')[0].parts[0])).toMatchObject([
      { count: 4, says: ['servers up: overloaded', 'overloaded', 'up'] },
      { count: 8, says: ['servers up', 'up'] },
    ]);
    const [lost] = cured.of('log', 'east');
    expect(lost).toMatchObject({ said: { value: cured.count('lostWrites'), stress: 'hurts' } });
  },
  'distributed-lock': (broken, cured, price) => {
    expect(broken.arrows.at(-1)).toMatchObject({ from: 'c1', look: 'wrong' });
    expect(cured.arrows.at(-1)).toMatchObject({
      from: 'c1',
      fate: 'turned-back',
      text: broken.arrows.at(-1)?.text,
    });
    expect(price.fates).toHaveLength(price.count('storage.fencedOff'));
  },
  'leader-lease': (broken, cured, price) => {
    const writes = ({ arrows }: Step) => arrows.flatMap(({ to, look }) => (to === 'storage' ? look : []));
    expect(writes(broken).sort()).toEqual(['asks', 'wrong']);
    expect(writes(cured)).toEqual(['asks']);
    expect([broken.fates, cured.fates]).toEqual([['lost'], ['lost']]);
    const { fromUs = 0, untilUs = 0, says = [] } = price.of('lease', 'nodes')[0].vacancy ?? {};
    const countedMs = ['n1', 'n2', 'n3'].reduce((sum, id) => sum + price.count(`${id}.leaderlessMs`), 0);
    expect(says[0]).toBe(`${Math.round(countedMs).toLocaleString('en-US')} ms without a leader`);
    expect(untilUs - fromUs).toBeGreaterThanOrEqual(countedMs * 1000 - 1000);
  },
  cqrs: (broken, cured, price) => {
    expect([broken, cured, price].flatMap(({ verdicts }) => verdicts)).toEqual([
      'Your change is missing.',
      'You see your change.',
      'You wait, and see nothing.',
    ]);
    const followed = (card: string) =>
      broken
        .of('log', card)
        .flatMap((log) => (log.form === 'row' ? log.rows[0].entries : log.entries))
        .filter(({ isFollowed }) => isFollowed);
    expect(followed('balances')).toMatchObject([{ state: 'gap', text: broken.phones[0].items[0].text }]);
    expect(followed('bus')).toMatchObject([{ text: broken.phones[0].items[0].text }]);
    const [applied, reads] = cured.rows.slice(-2).map(({ entries }) => entries);
    for (const { at, state } of reads)
      expect(applied.find((one) => one.at === at)?.state === 'due').toBe(state === 'waits');
    expect(cured.phones[0].items[1].text).toBe('You waited');
  },
  'event-sourcing': (broken, cured, pitfall) => {
    expect([broken, cured, pitfall].flatMap(({ verdicts }) => verdicts)).toEqual([
      'A slow response.',
      'A fast response.',
      'The balance is wrong.',
    ]);
    const euros = (words = ''): number => Number(/€([\d,]+)/.exec(words)?.[1].replaceAll(',', ''));
    const { text, end } = pitfall.phones[0].items[1];
    const replay = pitfall.rows.find(({ name }) => name === '+ replay');
    expect(euros(replay?.note?.words[0])).toBe(euros(text) - euros(end));
  },
};

describe.each(Object.keys(CLAIMS).filter((id) => testedLabs.some((lab) => lab.id === id)))('%s', (id) => {
  it('shows at each paused step what its line claims', async () => {
    CLAIMS[id](await stepOf(id, 0), await stepOf(id, 1), await stepOf(id, 2));
  }, 60_000);
});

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
  async function cardAt(id: string, input: string, sec: number, card: OpenedCard, knobs = {}) {
    const { lab } = await openLab(id);
    const session = runFor(lab, sec, { inputs: [input], knobs });
    return (await detailsAt(session, detailsRequestOf(lab, session, [card]))).cards[card.id];
  }

  itIn('cache-patterns')('a read whose client was killed has not timed out', async () => {
    const card = { id: 'app', shows: ['application:paths'] };
    const app = await cardAt('cache-patterns', '6s kill clients', 16, card, {
      'app.strategy': 'writeAround',
    });
    expect(app).toMatchObject({ past: true, widgets: [{ slots: [{ value: '10 s ago' }, {}] }] });
    expect(JSON.stringify(app)).toContain('its client went down');
  });

  itIn('database-choice')('tasks that succeeded look old while all fail', async () => {
    const app = await cardAt('database-choice', '4s isolate app', 9, { id: 'app' });
    expect(app?.said?.says).toMatch(/^(\d+) of \1 failed$/);
    expect(app?.age).toBeDefined();
    expect(JSON.stringify(app)).not.toContain('"asks"');
  });

  itIn('partitioned-log')('a lag that the coordinator cannot know is a dash', async () => {
    const group = await cardAt('partitioned-log', '4s crash controller', 8, { id: 'group' });
    expect(group?.said).toEqual({ value: '–', says: 'total lag' });
  });
});
