import { describe, expect, it } from 'vitest';
import { ENGINE_REVISION } from '../../../scenario/formats/revision';
import { lab } from '../../../labs/load-balancing/lab';
import { createLog } from '../../../run/shared/log';
import { experimentSetup } from '../../../scenario/lab/experiment';
import { readFile } from '../../../scenario/formats/file';
import { stopSetup } from '../../../scenario/formats/guides/guide';
import { writeGuide, type OwnGuide } from '../../../scenario/formats/guides/guide-file';
import { formatInput } from '../../../scenario/text/words';
import { ownGuidePath, readGuideLink } from './link';
import { slideCandidatesOf, slideProblem, slidesOf, withTask } from './make';

const words = ['2000001us crash s2', '3s spike clients 10x 2s', '4s..5s slow s1 5', '20s heal'];
const { inputs } = experimentSetup(lab, { inputs: words }, false);
const bookmarks = [9, 2].map((sec) => ({
  id: `m${sec}`,
  branch: 'b0',
  us: sec * 1e6,
  events: 0,
  note: `<b>Größe</b> ${sec}`,
}));
const log = { ...createLog(inputs), bookmarks };
const stops = slidesOf(
  { log, knobs: {}, seed: 4, views: [], speed: 1 },
  { 2_000_000: { task: '' }, 2_999_999: { task: 'More!' } },
);
const own: OwnGuide = {
  lab: 'load-balancing',
  scenario: null,
  engine: ENGINE_REVISION,
  revision: 'abc',
  title: 'Mine',
  stops,
};

const read = (content: object) => readFile('g.json', new TextEncoder().encode(JSON.stringify(content)));

describe('an own guide', () => {
  it('can stop at bookmarks, and before the inputs that a task can tell', () => {
    expect(slideCandidatesOf(log).map(({ us }) => us)).toEqual([2_000_000, 2_999_999, 9_000_000]);
    expect(stops.map(({ task }) => task?.says)).toEqual(['Crash s2', 'More!', undefined]);
  });

  it('keeps a question with the stop that judges it, when a task puts a stop between', () => {
    const when = [{ metric: 'errorsPerSec', stat: 'count', fromSec: 2, atLeast: 1 }] as const;
    const question = { asks: 'Fails?', answers: ['Yes', 'No'].map((text) => ({ text, when })) };
    const ticked = withTask(log, { 2_000_000: { question } }, 2_999_999, 'More!');
    const [first, second] = slidesOf({ log, knobs: {}, seed: 4, views: [], speed: 1 }, ticked);
    expect([first.question, second.question?.answers[0].when]).toEqual([
      undefined,
      [{ ...when[0], fromSec: 2.999999 }],
    ]);
    expect(withTask(log, ticked, 2_999_999, undefined)[2_000_000].question).toEqual(question);
    expect(slideProblem(second, [], 2)).toContain('no clear answer');
    expect(slideProblem(second, [{ ...question, right: 0 }], 2)).toBeUndefined();
  });

  it('has the run of its author', () => {
    const setup = stopSetup(lab, { id: 'own', ...own }, 2);
    expect([setup.seed, setup.inputs.map(formatInput)]).toEqual([4, inputs.slice(0, 3).map(formatInput)]);
  });

  it('comes back from its link, and not from a damaged one', async () => {
    const code = (await ownGuidePath(own))?.split('/g/')[1] ?? '';
    expect(await readGuideLink(own.lab, `${code}).`)).toEqual({ ok: true, value: own });
    for (const bad of [code.slice(0, 40), `2${code.slice(1)}`, ''])
      expect((await readGuideLink(own.lab, bad)).ok).toBe(false);
    expect((await readGuideLink('raft', code)).ok).toBe(false);
  });

  it('takes an own scenario along in its file', async () => {
    const guide = { ...own, scenario: lab.scenario };
    expect(await ownGuidePath(guide)).toBeNull();
    expect(read(writeGuide(guide))).toMatchObject({ value: { guide } });
  });

  const stop = { atSec: 1, caption: 'A' };
  const asking = (fact: unknown) => [
    { ...stop, question: { asks: '?', answers: [{ text: 'a', when: [fact] }] } },
  ];
  it.each([
    [{ version: 2 }, 'version'],
    [{ more: 1 }, 'more of the guide is not a known field'],
    [{ stops: [] }, 'at least one slide'],
    [{ stops: Array.from({ length: 61 }, () => stop) }, 'at most 60 stops'],
    [{ stops: [{ ...stop, caption: ' ' }] }, 'stops.0.caption of the guide must not be empty'],
    [{ stops: [{ ...stop, atSec: 1e9 }] }, 'at most 3600'],
    [{ stops: [{ ...stop, atSec: 2 }, stop] }, 'Slide 1 is later than the next'],
    [
      { stops: [{ ...stop, task: { says: 'A', does: 'crash s1' } }] },
      'a later slide of the same run must follow',
    ],
    [{ stops: [{ ...stop, run: { inputs: ['1s melt s1'] } }] }, 'no known action'],
    [{ stops: asking({ node: 's1', up: 'yes' }) }, 'up of the guide must be true or false'],
    [
      {
        stops: [
          {
            ...stop,
            goal: { says: 'A', fromSec: 1, aims: [{ says: 'a', metric: '*', stat: 'failed', atMost: 0 }] },
          },
        ],
      },
      'fromSec is not before the slide',
    ],
    [{ stops: asking(null) }, 'when.0 of the guide must be'],
  ])('is refused with cause and place: %#', (change, cause) => {
    const result = read({ ...writeGuide(own), ...change });
    const problem = result.ok ? '' : result.problem;
    expect(problem).toContain(cause);
    expect(problem).toMatch(/^g\.json was not opened: .*line 1, column \d+\)\.$/);
  });
});
