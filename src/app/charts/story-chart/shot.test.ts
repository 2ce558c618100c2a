import { expect, it } from 'vitest';
import type { Axis } from './axis';
import { TALL } from './layout';
import { pictureOf } from './picture';
import { nextShot } from './shot';
import { subjectOf } from './subject';

const axis: Axis = { fromUs: 0, toUs: 24_000_000, columnUs: 1_000_000 };
const storyOf = (seconds: number) => ({
  columns: {
    fromUs: 0,
    columnUs: 1_000_000,
    asked: Array<number>(seconds).fill(5),
    answered: Array<number>(seconds).fill(5),
    givenUp: Array<number>(seconds).fill(0),
  },
  fallbacks: [],
  harm: {
    failed: [],
    own: null,
    opposite: null,
    beside: null,
    level: null,
    acts: [],
    sinceUs: Infinity,
    total: 0,
  },
  lanes: [],
});
const subject = subjectOf(null, [], null, null);
const shotOf = (seconds: number) => ({ axis, subject, story: storyOf(seconds), ghost: null, atUs: 0 });
const log = { branches: [], current: 'b0' } as never;
const around = {
  width: 960,
  heights: TALL,
  clips: [],
  headUs: 0,
  told: null,
  showsLosses: false,
  isGuided: false,
  shownUs: 0,
};

it('who goes back still sees what came after, until another input makes another future', () => {
  const far = nextShot(shotOf(12), log, null);
  expect(pictureOf({ shot: far, ...around }).ahead).toEqual([]);
  const back = nextShot(shotOf(7), log, far);
  const { now, ahead } = pictureOf({ shot: back, ...around });
  expect([now.length, ahead.map(({ atUs }) => atUs / 1e6)]).toEqual([7, [7, 8, 9, 10, 11]]);
  const other = nextShot(shotOf(7), { ...(log as object) } as never, back);
  expect(pictureOf({ shot: other, ...around }).ahead).toEqual([]);
});

function withHarm(stat: 'count' | 'last', own: number[], failed: number[] = []) {
  const shot = shotOf(own.length);
  const level = stat === 'last' ? own.flatMap((value, i) => [i + 1, value]) : null;
  const story = {
    ...shot.story,
    harm: { ...shot.story.harm, failed, own, level, sinceUs: 3_000_000, total: 9 },
  };
  const counted = { says: 'items', metric: 'items', stat };
  const fresh = { ...shot, story, subject: { ...subject, counted }, atUs: own.length * 1_000_000 };
  return pictureOf({ shot: nextShot(fresh, log, null), ...around });
}

it('a level is an area that fills its room, and only a count is squares', () => {
  expect(withHarm('last', [2, 4, 3, 20, 60]).level).toMatchObject({ top: 60 });
  expect(withHarm('count', [2, 4, 3, 20, 60])).toMatchObject({ level: null, stack: { down: 5 } });
});

it('the squares of harm begin where its count begins', () => {
  expect(withHarm('count', [2, 4, 3, 20, 60]).now.map(({ down }) => down)).toEqual([0, 0, 0, 20, 60]);
});

it('the outline of a ghost holds no more than its number', () => {
  const shot = shotOf(6);
  const ghost = { ...shot.story, harm: { ...shot.story.harm, failed: [0, 5, 5, 5, 5, 5] } };
  const track = { knobs: {}, inputs: [], atUs: 1_000_000, numbers: { total: [10] } };
  const staged = { now: track, before: track, everyUs: 100_000, toldUs: 6e6, endUs: 6e6 } as never;
  const counted = { says: 'failed', metric: 'errorsPerSec', stat: 'count' as const };
  const compared = { ...subject, staged, ghost: { ask: {} as never, counted, name: '' } };
  const picture = pictureOf({ shot: nextShot({ ...shot, ghost, subject: compared }, log, null), ...around });
  expect(picture.ghost.map(({ down }) => down)).toEqual([5, 5]);
  const recovers = { ...shot, ghost, subject: { ...compared, recovery: 'failed lately' } };
  expect(pictureOf({ shot: nextShot(recovers, log, null), ...around }).ghost).toHaveLength(5);
});

it('failed requests beside another harm have a lane, when there are any', () => {
  expect(withHarm('count', [0, 0, 0, 4, 5]).lanes).toEqual([]);
  const [lane] = withHarm('count', [0, 0, 0, 4, 5], [0, 0, 0, 2, 7]).lanes;
  expect([lane.spec.id, lane.now.line.map(({ value }) => value)]).toEqual(['failed', [0, 0, 0, 2, 7]]);
});
