// @quick
import { expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { labsWithVariants } from '../../labs/testing/variants';
import { checkMoment } from '../formats/links/moment';
import { shortMoment } from '../formats/links/moment-link';
import { readShortMoment } from '../formats/links/read-moment-link';
import { canPlayOn, checkTalk, slideOfMoment, writeTalk } from '../formats/talks/talk';
import { smallMoment } from '../testing/moments';
import { savedVariantProblem } from './variant-id';
import { writeMoment } from '../formats/links/write-moment';

it('recordings, links and slides carry the id of a variant', () => {
  const moment = { ...smallMoment, variant: 'cp' };
  const kept = { value: { variant: 'cp' } };
  expect(checkMoment(writeMoment(moment))).toMatchObject(kept);
  expect(readShortMoment(moment.lab, 1, JSON.parse(shortMoment(moment)))).toMatchObject(kept);
  expect(checkTalk(writeTalk({ title: '', slides: [slideOfMoment(moment)] }))).toMatchObject({
    value: { slides: [kept.value] },
  });
});

it('a talk cuts to a slide of another variant', () => {
  const slide = { lab: 'cap', variant: 'ap', atSec: 1, caption: '' };
  expect(['ap', 'cp'].map((variant) => canPlayOn(slide, { ...slide, variant, atSec: 2 }))).toEqual([
    true,
    false,
  ]);
});

it('a slide keeps the whole diagram of every variant', async () => {
  for (const { id: lab, lesson, variants } of await labsWithVariants()) {
    const slides = [...variants, ...(lesson.diagrams ?? [])].map(({ diagram = {} }) => ({
      lab,
      atSec: 1,
      caption: '',
      look: { picture: diagram },
    }));
    const talk = { title: lab, slides };
    expect(checkTalk(JSON.parse(JSON.stringify(writeTalk(talk))))).toEqual({ ok: true, value: talk });
  }
});

it('says when a saved id has no effect', async () => {
  const problemOf = async (lab: string, variant?: string): Promise<string | null> =>
    savedVariantProblem({ lab, variant }, await loadLesson(lab));
  expect([await problemOf('cap'), await problemOf('cap', 'cp')]).toEqual([null, null]);
  expect(await problemOf('cap', 'pc')).toContain('it has ap, cp, ca.');
  expect(await problemOf('rate-limiting', 'leaky-bucket')).toContain('the settings select the variant');
});
