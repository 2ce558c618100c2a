// @quick
/** Each case plants one mistake in a sound slide, so exactly that one must be found. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { fileOf, sim } from '../testing/sim';

const SOUND = { lab: 'load-balancing', atSec: 1, caption: 'Four servers' };

const talkOf = (...slides: object[]): string =>
  fileOf('talk.json', JSON.stringify({ faultline: 'guide', version: 2, title: 'Talk', slides }));

it.each([
  [{ lab: 'rafft' }, 'There is no lab called rafft. Did you mean raft?'],
  [{ lab: 'slack-2022' }, 'Did you mean outages/slack-2022?'],
  [{ compare: true, curve: { situation: 'storm' } }, 'There is no situation called “storm”'],
  [{ revision: '00000000' }, 'no revision 00000000 of load-balancing'],
  [{ variant: 'best' }, 'no variant called “best”'],
  [{ knobs: { 'lb.strateggy': 'random' } }, 'lb.strateggy is not a setting'],
  [{ knobs: { 'lb.strategy': 'best' } }, 'Correct it in knobs'],
  [{ inputs: ['1s crash s99'] }, '"1s crash s99" has no effect: There is no node called s99.'],
  [{ inputs: ['1s join s1'] }, 'has no effect: s1 is present already.'],
  [{ inputs: ['1s crash servers'] }, 'name single nodes in place of a group'],
  [{ events: 5, hash: '0123456789abcdef' }, 'differs from the one that was saved'],
  [{ look: { views: ['topolgy'] } }, '(look.views). Did you mean topology?'],
  [{ look: { nodes: ['lb', 'db'] } }, 'no node called db (look.nodes)'],
  [{ look: { link: ['s1', 's2'] } }, 'no link from s1 to s2'],
  [{ look: { chart: 'latancy' } }, 'Did you mean latency?'],
  [{ look: { picture: { cards: ['servers', 'db'] } } }, 'no node called db (look.picture)'],
  [{ selection: { kind: 'node', id: 'db' } }, 'no node called db (selection)'],
])('finds the fault in %j', async (change, says) => {
  const { code, out } = await sim(
    'check',
    talkOf({ title: 'Hello' }, { ...SOUND, ...change }, SOUND),
    '--json',
  );
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    slides: [
      { held: true },
      { slide: 2, held: false, faults: [expect.stringContaining(says)] },
      { held: true },
    ],
  });
});

it('prints a line for each fault of a slide', async () => {
  const { out } = await sim(
    'check',
    talkOf(SOUND, { ...SOUND, knobs: { 'a.b': 1, 'c.d': 1 }, look: { nodes: ['e'] } }),
  );
  expect(out).toMatch(/^held {4}Slide 1: .*\n(failed {2}Slide 2: .*\n){3}$/);
});

it('finds a view that the variant hides', async () => {
  const variant = (await loadLesson('database-choice'))?.variants?.list.find(
    ({ unused }) => unused?.views.length,
  );
  const slide = { ...SOUND, lab: 'database-choice', look: { views: ['adviser'] } };
  const { out } = await sim('check', talkOf(slide, { ...slide, knobs: variant?.knobs }));
  expect(out).toMatch(/^held .*\nfailed .*The view adviser is hidden/);
});

it('run names the slide whose lab does not exist', async () => {
  const { code, err } = await sim('run', talkOf(SOUND, { ...SOUND, lab: 'rafft' }));
  expect(code).toBe(2);
  expect(err).toMatch(/verify it with check.*\nSlide 2: There is no lab called rafft\./);
});

it.each(['made', 'written', 'compare'])('passes the released talk “%s”', async (name) => {
  const path = join(import.meta.dirname, '../../app/features/share/released', `${name}.talk.json`);
  expect(await sim('check', path)).toMatchObject({ code: 0, err: '' });
});

// The task crashes s1, so only an answer that says so is right.
it.each([
  ['s1', 's1', 0, /^(held .*\n){2}$/],
  ['s1', 's2', 1, /Slide 1: No answer of its question is right/],
  ['s1', 's99', 1, /Slide 1: There is no node called s99\. Correct its question/],
  ['s99', 's1', 1, /crash s99" has no effect/],
])('checks a guide that crashes %s, and asks about %s', async (victim, node, code, says) => {
  const answers = [node, 'lb'].map((id) => ({ text: id, when: [{ node: id, up: false }] }));
  const stops = [
    {
      atSec: 1,
      caption: 'Before',
      task: { says: 'Crash it', does: `crash ${victim}` },
      question: { asks: 'Who is down?', answers },
    },
    { atSec: 2, caption: 'After' },
  ];
  const guide = {
    faultline: 'guide',
    version: 1,
    lab: SOUND.lab,
    engine: 3,
    revision: 'aba57b95',
    title: 'Guide',
    stops,
  };
  const result = await sim('check', fileOf('guide.json', JSON.stringify(guide)));
  expect(result.out).toMatch(says);
  expect(result.code).toBe(code);
});

it('refuses a file without slides', async () => {
  for (const path of [talkOf(), fileOf('system.mmd', 'flowchart LR\nusers --> api'), 'missing.json'])
    expect(await sim('check', path)).toMatchObject({
      code: 2,
      out: '',
      err: expect.stringContaining(path) as string,
    });
});
