// @quick
import { describe, expect, it } from 'vitest';
import { chain } from '../../../run/testing/sessions';
import { canPlayOn, checkTalk, guideOfTalk, slideInputs, TALK_LIMITS, writeTalk } from './talk';
import type { RunSlide, Talk } from './talk';

const calm: RunSlide = { lab: 'raft', seed: 1, atSec: 2, events: 50, caption: 'Calm.' };
const crashed: RunSlide = { ...calm, inputs: ['2.1s crash s5'], atSec: 3, events: 90, playsOn: true };
const own: RunSlide = { lab: 'build', scenario: chain, atSec: 1, caption: '' };
const talk: Talk = {
  title: 'Two labs',
  slides: [{ title: 'Hello' }, calm, crashed, own, { ...own, atSec: 2 }],
};

const sent = (one: Talk): object => JSON.parse(JSON.stringify(writeTalk(one))) as object;

describe('the file of a talk', () => {
  it('comes back as it was, and holds each scenario once', () => {
    expect(sent(talk)).toMatchObject({ faultline: 'guide', version: 2, scenarios: [chain] });
    expect(checkTalk(sent(talk))).toEqual({ ok: true, value: talk });
  });

  it.each<[object, string]>([
    [{ ...calm, atSec: -1 }, 'atSec of the slide must be at least 0; it is -1.'],
    [{ ...calm, colour: 'red' }, 'colour of the slide is not a known field.'],
    [
      { ...calm, caption: 'x'.repeat(201) },
      'caption of the slide must be at most 200 characters long; it is 201.',
    ],
    [{ ...calm, inputs: slideInputs(crashed) }, 'Input 1 is later than the slide.'],
    [{ ...own, scenario: 3 }, 'Its scenario is missing.'],
    [{ ...calm, lab: 'code/echo' }, 'An exercise cannot be a slide.'],
  ])('names the slide that is damaged: %j', (slide, problem) => {
    expect(checkTalk({ ...sent(talk), slides: [calm, slide] })).toEqual({
      ok: false,
      problem: `Slide 2: ${problem}`,
    });
  });

  it('states each limit', () => {
    const of = (slide: RunSlide, length: number) =>
      sent({ title: '', slides: Array.from({ length }, () => slide) });
    expect(checkTalk(of(calm, TALK_LIMITS.slides)).ok).toBe(true);
    expect(checkTalk(of(calm, TALK_LIMITS.slides + 1))).toEqual({
      ok: false,
      problem: 'slides of the talk must hold at most 100 slides; it is 101.',
    });
    const busy = { ...calm, inputs: Array.from({ length: 1_000 }, () => '1s crash s1') };
    expect(JSON.stringify(checkTalk(of(busy, 70)))).toMatch(
      /The talk has \d+ kB, and may have at most 900 kB/,
    );
    expect(checkTalk({ ...sent(talk), version: 3 })).toEqual({
      ok: false,
      problem: 'The talk is of version 3, and this page knows versions up to 2.',
    });
  });
});

describe('a slide plays on', () => {
  it('only to a later moment of the same history', () => {
    expect(canPlayOn(calm, crashed)).toBe(true);
    expect(canPlayOn(calm, { ...calm, events: 51 })).toBe(true);
    const others = [
      calm,
      { ...crashed, seed: 2 },
      { ...crashed, lab: 'zab' },
      { ...crashed, compare: true },
      { ...crashed, knobs: { 'a.b': 1 } },
    ];
    for (const other of [...others, { ...crashed, inputs: ['1s crash s5'] }, { title: 'Hello' }])
      expect(canPlayOn(calm, other)).toBe(false);
    expect(canPlayOn(crashed, calm)).toBe(false);
    expect(canPlayOn({ ...calm, compare: true }, crashed)).toBe(false);
  });

  it('and cuts once it is moved behind another', () => {
    const cuts = (...slides: RunSlide[]) =>
      guideOfTalk({ title: '', slides }).stops.map(({ run }) => run !== undefined);
    expect(cuts(calm, crashed, own)).toEqual([true, false, true]);
    expect(cuts(calm, own, crashed)).toEqual([true, true, true]);
  });
});
