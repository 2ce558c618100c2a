import { describe, expect, it } from 'vitest';
import { loadLab } from '../../labs/index';
import { lab as balancing } from '../../labs/load-balancing/lab';
import { lab as raft } from '../../labs/raft/lab';
import { inputsOf, runFor } from '../../labs/testing/runs';
import { buildModel } from '../../scenario/build';
import { builtIn } from '../../scenario/parts';
import type { Lab } from '../../scenario/types';
import { describeLatestAction } from './action-words';
import { narrate } from './index';
import { fillTemplate, textOf } from './parts';

/** The line of a lab after so many seconds, as text. */
function lineOf(lab: Lab, seconds: number, ...inputs: string[]): string | null {
  const narration = narrate(runFor(lab, seconds, { inputs }));
  return narration && textOf(narration.parts);
}

describe('the line', () => {
  it('says nothing before the first action, or when all actions are still to come', () => {
    expect(lineOf(balancing, 5)).toBeNull();
    expect(lineOf(balancing, 5, '10s crash s2')).toBeNull();
  });

  it('says the newest value of a setting that was changed twice', () => {
    const inputs = ['2s set clients.ratePerSec 60', '3s set clients.ratePerSec 50'];
    expect(lineOf(balancing, 4, ...inputs)).toContain('is 50 /s now');
  });

  it('counts losses, and says until when there were some', () => {
    const narration = narrate(runFor(balancing, 17, { inputs: ['10s crash s2'] }));
    expect(narration).toMatchObject({ rule: 'until', aboutInput: 'i1' });
    expect(narration?.parts).toEqual([
      { text: 's2', link: { node: 's2' } },
      { text: ' crashed. ' },
      { text: '15 requests', link: { asked: [expect.any(Number), Infinity] } },
      { text: ' timed out until ' },
      { text: 'lb', link: { node: 'lb' } },
      { text: ' stopped routing to ' },
      { text: 's2', link: { node: 's2' } },
      { text: ', which failed the health checks. Since then all succeed.' },
    ]);
  });

  it('says how many requests were lost by the action, where others are lost anyway', () => {
    const line = lineOf(balancing, 23, '5s slow s1 5', '20s crash s2');
    expect(line).toBe(
      's2 crashed. 46 requests failed since then, 18 of them because of this fault. s1 is still slow.',
    );
  });

  it('says who leads after the leader, and why another may go', () => {
    expect(lineOf(raft, 15, '10s crash s5')).toBe(
      's5 crashed. s2 is the leader after 0.4 s. No request was lost.',
    );
    expect(lineOf(raft, 15, '10s crash s1')).toBe(
      's1 crashed. Clients notice nothing: a majority of the servers is enough.',
    );
  });

  it.each([
    ['cascading-failure', 16, '10s slow reviews 200', /shop has no free thread .* wait for reviews\.$/],
    ['scaling', 14, '10s kill big', /got an error so far\. .* Its machine refuses connections at once\.$/],
    ['tail-latency', 14, '10s kill a1', /root needs every shard, and does not hedge/],
    ['live-voting', 14, '10s crash display', /Nobody sees the result\. Voting and counting go on\.$/],
    ['health-checks', 15, '10s crash s2', /It is not over yet: (ops|lb) does not count s2 as \w+ yet/],
    ['cache-patterns', 16, '10s crash cache', /app reads only through cache/],
    ['pub-sub', 16, '10s crash screen', /\d+ messages were lost\. Nothing is kept for screen/],
    ['pub-sub', 16, '10s crash mail', /\d+ messages are queued at broker\. mail itself loses nothing/],
    [
      'health-checks',
      18,
      '10s crash s2',
      /^s2 crashed, and ops restarted s2 after \d\.\d s\. The system has recovered/,
    ],
    ['rate-limiting', 20, '10s crash store', /2\d\d requests were decided without the store/],
    ['health-checks', 24, '10s crash db', /failed in all\. ops marked s1, s2, s3 and s4 not ready/],
    ['distributed-lock', 14, '10s slow c1 5', /It keeps the lock longer/],
    ['outbox', 22, '10s..20s crash relay', /It is not over yet: \d+ messages are queued at broker/],
  ])('gives the reason in %s at %d s after %s', async (id, seconds, input, says) => {
    const lab = await loadLab(id);
    expect(lab && lineOf(lab, seconds, input)).toMatch(says);
  });

  it('does not say that all is well while another fault is open', () => {
    for (const seconds of [20.1, 25])
      expect(lineOf(balancing, seconds, '10s..20s crash s2', '12s crash s3')).toBe(
        's2 restarted. s3 is still down.',
      );
  });

  it('says what it has cost when all is healed', () => {
    expect(lineOf(balancing, 25, '10s..20s crash s2')).toBe(
      's2 restarted. The system has recovered. Before that, 15 requests timed out.',
    );
    expect(lineOf(balancing, 20.1, '10s crash s2', '12s cut lb->s1', '20s heal')).toBe(
      'All faults are healed.',
    );
  });
});

describe('deeds in words', () => {
  const model = buildModel(builtIn, balancing.scenario, {}, 1, []);
  it.each([
    ['pause s1', 's1 paused'],
    ['slow s1 5', 's1 became five times slower'],
    ['skew s1 +50ms', 'The clock of s1 is 50 ms ahead'],
    ['isolate clients', 'clients was isolated'],
    ['cut lb->s1', 'The link from lb to s1 was cut'],
    ['latency lb<->s1 80ms', 'Messages between lb and s1 take 80 ms longer'],
    ['loss lb->s1 20%', 'The link from lb to s1 loses one in five messages'],
    ['partition lb | s1,s2', 'The network was partitioned'],
    ['spike clients 10x', 'Ten times the traffic from clients'],
    ['spike clients 0x', 'clients: no more requests'],
    ['set clients.ratePerSec 80', '“Arrival rate” of clients is 80 /s now'],
    ['set s1.failureRatio 0.3', '“Error rate” of s1 is 30 % now'],
    ['do s1 drain', 'You ran “Drain” on s1'],
    ['leave s1', 's1 left'],
    ['drop lb->s1#17', 'A message from lb to s1 was dropped'],
  ])('%s', (words, says) => {
    const [input] = inputsOf([`1s ${words}`]);
    expect(
      textOf(
        describeLatestAction(model, { input, beganUs: 0, healedUs: null, alsoHealed: [], alsoOpen: [] }),
      ),
    ).toBe(says);
  });
});

it('leaves out a name that is missing in a declared sentence, with its space', () => {
  expect(textOf(fillTemplate('{me} stopped asking {it}: its breaker is open', { me: 'lb', it: '' }))).toBe(
    'lb stopped asking: its breaker is open',
  );
});
