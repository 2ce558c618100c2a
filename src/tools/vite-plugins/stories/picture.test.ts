import { describe, expect, it } from 'vitest';
import { drawRun } from '../../../figures/picture';
import { runsOfSteps, type StepRun } from '../../../figures/steps/runs';

/** All words in the picture of each step. */
async function wordsOf(id: string, room: 'wide' | 'phone'): Promise<string[]> {
  const all: string[] = [];
  for await (const { lab, session } of runsOfSteps(id)) {
    const { marks } = await drawRun(lab, session, room);
    all.push(marks.flatMap((mark) => (mark.is === 'text' ? mark.text : [])).join(' '));
  }
  return all;
}

describe.each(['wide', 'phone'] as const)('a %s picture shows what its caption says', (room) => {
  it('has the votes of an election, and what two leaders told their clients', async () => {
    const [, elected, , split] = await wordsOf('raft', room);
    expect(elected).toMatch(/s\d won with 3 votes/);
    const sentences = [...split.matchAll(/c\d was told (x=\d+)/g)].map(([, write]) => write);
    expect(new Set(sentences).size).toBe(2);
  }, 60_000);

  it('has the arrow to a card that is no neighbour on a phone', async () => {
    const [baseline, , moved] = await wordsOf('outages/github-2018', room);
    expect(baseline).not.toContain('across the country');
    expect(moved).toMatch(/\d+ ms.* across the country/);
  }, 60_000);

  it('has the queue of a database beside the loads that it refused', async () => {
    const [, stampede] = await wordsOf('cache-stampede', room);
    expect(stampede).toMatch(/\d+ rejected: full/);
    expect(stampede).toMatch(/\b(\d+) in the queue \(max \1\)/);
  }, 60_000);
});

it('has each sender’s token bucket with its refill on a phone', async () => {
  const runs = runsOfSteps('rate-limiting');
  await runs.next();
  await runs.next();
  const { lab, session } = (await runs.next()).value as StepRun;
  const { marks } = await drawRun(lab, session, 'phone');
  const words = marks.flatMap((mark) => (mark.is === 'text' ? mark.text : []));
  expect(words).toEqual(expect.arrayContaining(['client 0', 'client 1', 'bot']));
  expect(words.filter((one) => one.endsWith('+5/s'))).toHaveLength(3);
}, 60_000);

it('counts on its cards also what was sent before the trouble, as the caption does', async () => {
  const runs = runsOfSteps('work-queue');
  await runs.next();
  const { lab, session, says } = (await runs.next()).value as StepRun;
  const [, lost = 'none'] = /(\d+) jobs are lost/.exec(says) ?? [];
  expect((await drawRun(lab, session, 'wide')).alt).toContain(`${lost} jobs sent here: lost`);
}, 60_000);
