/** What the narration says while a lab plays as it opens, some seconds after one or two faults. */
import { beforeAll, expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { narrate } from '../run/narration/index';
import type { Narration } from '../run/narration/narration';
import { textOf } from '../run/shared/narration-parts';
import { scopeOf } from '../scenario/lab/signals';
import { loadAllParts } from '../scenario/model/parts';
import { loadLab } from './index';
import { loadLesson } from './lessons';
import { sessionOf } from './testing/runs';

async function narrationAt(id: string, inputs: string, sec: number): Promise<Narration> {
  const lab = (await loadLab(id)) ?? expect.fail(id);
  const session = sessionOf(lab, {
    knobs: { ...(await loadLesson(id))?.opening },
    inputs: inputs.split('; '),
  });
  session.advance(Math.round(sec * US_PER_S));
  return narrate(session, { scope: scopeOf(lab, lab.opening?.cards), step: null }) ?? expect.fail();
}

beforeAll(loadAllParts, 120_000);

it.each([
  ['two-phase-commit', '12.216s..17.216s spike trips 10x', 20.1, /later ones succeeded/, /in flight/],
  [
    'consistency-models',
    '11.24s..16.24s spike c 10x; 18.878s isolate s3',
    26.2,
    /succeeded; the latency is high/,
    /and the latency/,
  ],
  [
    'rate-limiting',
    '11.682s kill bot; 19.832s..24.832s spike clients 10x',
    27.3,
    /succeeded; the latency.*had no free worker/,
    /again|are busy/,
  ],
  ['gossip', '11.743s kill m1; 19.812s crash clients', 27.7, /Requests failed/, /after the crash/],
  ['raft', '1.1s..6.1s spike c1 10x; 1.1s..6.1s spike c2 10x; 8.2s crash s2', 15.3, /a majority/, /low/],
  [
    'paxos',
    '11.2s partition s1,s2,s3,c1,c2 | s4,s5; 18.4s..23.4s spike c1 10x; 18.4s..23.4s spike c2 10x',
    25.3,
    /No request has failed\. The spike raised the throughput/,
    /latency/,
  ],
  ['social-feed', '12s kill readers', 20, /from readers/, /no client/],
  ['distributed-lock', '11.871s kill l1; 19.8s kill c1', 27.7, /without l1/, /holds the lock/],
])('%s, %s: at %d s it says %s', { timeout: 60_000 }, async (id, inputs, sec, words, wrongWords) => {
  const { brief } = await narrationAt(id, inputs, sec);
  const text = (brief?.sentences ?? []).map(({ parts }) => textOf(parts)).join(' ');
  expect(text).toMatch(words);
  expect(text).not.toMatch(wrongWords);
});

it('keeps the backlog of the first fault in the first chart', { timeout: 60_000 }, async () => {
  const inputs = '12s isolate shipments; 19.7s crash shipments';
  for (const sec of [19, 27.6])
    expect((await narrationAt('outbox', inputs, sec)).effect).toMatchObject({
      metrics: ['broker.postponed'],
    });
});
