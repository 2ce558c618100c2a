import { describe, expect, it } from 'vitest';
import { loadLab } from '../../labs/index';
import { loadLesson } from '../../labs/lessons';
import { lab as balancing } from '../../labs/load-balancing/lab';
import { lab as raft } from '../../labs/raft/lab';
import { experimentOf, inputsOf, runFor } from '../../labs/testing/runs';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { Lab } from '../../scenario/lab/types';
import { changeBranch } from '../shared/log';
import { applyEditedLog } from '../steering/apply-edited-log';
import { describeLatestAction } from './action-words';
import { narrate } from './index';
import type { NarrationPart } from './narration';
import { fillTemplate, textOf } from '../shared/narration-parts';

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
    expect(narration).toMatchObject({ rule: 'errorsStopped', aboutInput: 'i1' });
    expect(narration?.parts).toEqual([
      { text: 's2', link: { node: 's2' } },
      { text: ' crashed. ' },
      { text: '15 requests', link: { asked: [expect.any(Number), Infinity] } },
      {
        text: expect.stringMatching(
          /^ timed out so far, none in the last \d s\. The requests went to $/,
        ) as string,
      },
      { text: 's2', link: { node: 's2' } },
      { text: ', which is down. ' },
      { text: 'lb', link: { node: 'lb' } },
      { text: ' stopped routing to ' },
      { text: 's2', link: { node: 's2' } },
      { text: ', which failed the health checks.' },
    ]);
  });

  it('counts from the first open fault, and does not blame the second for it', async () => {
    const lab = (await loadLab('health-checks')) ?? expect.fail();
    expect(lineOf(lab, 9, '5s crash lb', '8s crash s1')).toMatch(
      /^s1 crashed\. lb is still down\. Still no request succeeds: \d+ requests timed out since the crash of s1 \(\d+ in all\)\. The latest of them went to lb, which is down\.$/,
    );
  });

  it.each([
    ['latency lb<->s1 50ms', 'between lb and s1 still has extra latency'],
    ['loss lb->s1 20%', 'from lb to s1 still loses messages'],
    ['duplicate lb->s1 20%', 'from lb to s1 still duplicates messages'],
    ['reorder lb->s1 20%', 'from lb to s1 still reorders messages'],
  ])('names the open fault of a link: %s', (fault, says) => {
    expect(lineOf(balancing, 4, `2s ${fault}`, '3s crash s2')).toContain(`The link ${says}.`);
  });

  it('tells a link that is cut in both directions once', () => {
    expect(lineOf(balancing, 4, '1s cut lb->s1', '2s cut s1->lb', '3s crash s2')).toContain(
      's2 crashed. The link between lb and s1 is still cut.',
    );
  });

  it('counts stale reads once, although an invariant and a metric both report them', async () => {
    const lab = (await loadLab('multi-level-cache')) ?? expect.fail();
    const inputs = ['0s set clients.writeRatio 0.1', '0.5s crash shared1'];
    const counts = [2, 3, 4, 5, 6].map(
      (sec) => lineOf(lab, sec, ...inputs)?.match(/(was|were) stale/g)?.length ?? 0,
    );
    expect(Math.max(...counts)).toBe(1);
  });

  it('knows whether requests fail during a fault, or still after it', async () => {
    const failing = (seconds: number, input: string) =>
      narrate(runFor(balancing, seconds, { inputs: [input] }))?.failing;
    const retries = (await loadLab('retries')) ?? expect.fail();
    expect(failing(8, '2s crash lb')).toBe('duringFault');
    expect(failing(20, '2s..6s crash lb')).toBeUndefined();
    const { knobs, inputs } = experimentOf(retries, 'storm');
    expect(narrate(runFor(retries, 20, { knobs, inputs }))?.failing).toBe('afterFault');
  });

  it('names the window of the error rate', () => {
    expect(lineOf(balancing, 8, '2s loss clients->lb 30%')).toMatch(/error rate was [\d.]+ % at 7–8 s/);
  });

  it('also gives the count of the whole run, which includes an earlier incident', () => {
    const line = lineOf(balancing, 24, '5s..10s crash s2', '20s crash s3') ?? '';
    const [since, inAll] =
      /(\d+) requests timed out since the crash \((\d+) in all\)/.exec(line)?.slice(1) ?? [];
    expect(lineOf(balancing, 19, '5s..10s crash s2')).toContain(`${Number(inAll) - Number(since)} requests`);
  });

  it('leads with the newest fault when an older one ends by itself', () => {
    expect(lineOf(balancing, 12, '5s..10s spike clients 2x', '8s crash s2')).toMatch(
      /^s2 crashed\. (?!.*spike)/,
    );
    expect(lineOf(balancing, 12, '5s..11s spike clients 2x', '6s..20s spike clients 2x')).not.toContain(
      'ended',
    );
  });

  it('says that an action was rejected, and forgets that when an edit makes it valid', () => {
    const session = runFor(raft, 12, { inputs: ['5s crash s1', '10s do s1 compact'] });
    const line = (): string => textOf(narrate(session)?.parts ?? []);
    expect(line()).toMatch(/^“Compact the log” on s1 was rejected: it is down\.(?!.*still down)/);
    applyEditedLog(session, changeBranch(session.log, { inputs: session.branch.inputs.slice(1) }));
    session.seek(12_000_000);
    expect(line()).toMatch(/^You ran “Compact the log” on s1/);
    expect(lineOf(raft, 12, '5s crash s1', '10s do s1 removeMember')).toContain(
      'The leader can do this for it',
    );
  });

  it('tells of a stale leader, and of its overwritten entries', () => {
    const split = '5s..10s partition s5,s1 | s2,s3,s4';
    expect(lineOf(raft, 8, split)).toMatch(
      /s[234] is the leader after .*the stale leader s5 has not stepped down/,
    );
    expect(lineOf(raft, 14, split)).toMatch(/\d log entries were overwritten/);
  });

  it('names a loss that shows only after the healing, and claims no recovery', async () => {
    const saga = (await loadLab('saga')) ?? expect.fail();
    const forgetful = {
      'participants.remembersUndo': false,
      'participants.workers': 40,
      'web.ratePerSec': 8,
      'orchestrator.attempts': 1,
    };
    const diskless = { 'servers.losesDisk': true, 'servers.present': 3 };
    const [orders, entries] = [
      runFor(saga, 40, { knobs: forgetful, inputs: ['5s..12s slow payments 60'] }),
      runFor(raft, 30, { knobs: diskless, inputs: ['s1', 's2', 's3'].map((id) => `5s..6s crash ${id}`) }),
    ].map((session) => textOf(narrate(session)?.parts ?? []));
    expect(orders).toMatch(/hold remained applied/);
    expect(entries).toMatch(/committed/);
    expect(orders + entries).not.toContain('recovered');
  });

  it('sees no retry storm in a spike from clients that never retry', async () => {
    const lab = (await loadLab('api-design')) ?? expect.fail();
    const knobs = { ...(await loadLesson('api-design'))?.opening };
    const inputs = ['12s isolate db', '16s..21s spike shoppers 10x'];
    const line = textOf(narrate(runFor(lab, 20.5, { knobs, inputs }))?.parts ?? []);
    expect(line).toContain('counted as successes');
    expect(line).not.toContain('retry storm');
  });

  it('tells of writes that only the cache has, although no request fails', async () => {
    const lab = (await loadLab('cache-patterns')) ?? expect.fail();
    const knobs = { ...(await loadLesson('cache-patterns'))?.opening };
    expect(textOf(narrate(runFor(lab, 9, { knobs, inputs: ['5s kill db'] }))?.parts ?? [])).toMatch(
      /^db was killed\. \d+ acknowledged values exist only in the memory of cache\. No request fails\. cache cannot flush/,
    );
  });

  it('tells the stall behind a dead holder of the lock', async () => {
    const lab = (await loadLab('distributed-lock')) ?? expect.fail();
    const lines = ['c1', 'c2', 'c3'].map((id) => lineOf(lab, 5.3, `5.2s crash ${id}`));
    expect(lines.filter((line) => line?.includes('holds the lock, so the others wait'))).toHaveLength(1);
  });

  it('says who leads after the leader, and why another may go', () => {
    expect(lineOf(raft, 15, '10s crash s5')).toBe(
      's5 crashed. s2 is the leader after 0.4 s. No request fails: a majority of the servers is enough.',
    );
    expect(lineOf(raft, 15, '10s crash s1')).toBe(
      's1 crashed. No request fails: a majority of the servers is enough.',
    );
  });

  it.each([
    [
      'cascading-failure',
      16,
      '10s slow reviews 200',
      /its workers wait for shop, which waits for reviews\.$/,
    ],
    ['scaling', 14, '10s kill big', /\d+ requests .*failed so far/],
    ['tail-latency', 14, '10s kill a1', /root needs every shard, and does not hedge/],
    ['live-voting', 14, '10s crash display', /Nobody sees the result\./],
    ['health-checks', 15, '10s crash s2', /It is not over yet: (ops|lb) does not count s2 as \w+ yet/],
    ['cache-patterns', 16, '10s crash cache', /app reads only through cache/],
    ['pub-sub', 16, '10s crash screen', /\d+ copies for subscribers were lost\. Nothing is kept for screen/],
    ['pub-sub', 16, '10s kill phone', /phone gets no messages, and will ask for the missed ones/],
    ['pub-sub', 16, '10s crash mail', /\d+ messages are queued at broker\. mail itself loses nothing/],
    [
      'health-checks',
      18,
      '10s crash s2',
      /^s2 crashed, and ops restarted s2 after \d\.\d s\. .* The system has recovered/,
    ],
    ['rate-limiting', 20, '10s crash store', /2\d\d requests were decided without the store/],
    ['health-checks', 24, '10s crash db', /s1, s2, s3 and s4 failed the probes of ops/],
    ['outbox', 22, '10s..20s crash relay', /It is not over yet: \d+ jobs are queued at broker/],
  ])('gives the reason in %s at %d s after %s', async (id, seconds, input, says) => {
    const lab = await loadLab(id);
    expect(lab && lineOf(lab, seconds, input)).toMatch(says);
  });

  it('does not say that all is well while another fault is open', () => {
    for (const seconds of [20.1, 25])
      expect(lineOf(balancing, seconds, '10s crash s2', '12s crash s3', '20s restart s2')).toMatch(
        /^s2 restarted\. s3 is still down\.(?!.*recovered)/,
      );
  });

  it('says what it has cost when all is healed', () => {
    expect(lineOf(balancing, 25, '10s..20s crash s2')).toMatch(
      /^s2 restarted\. 15 requests timed out since the outage began, none in the last \d+ s\. The system has recovered\.$/,
    );
    expect(lineOf(balancing, 20.1, '10s crash s2', '12s cut lb->s1', '20s heal')).toBe(
      'All faults are healed. 39 requests failed since the first fault.',
    );
  });
});

describe('a partition', () => {
  const opening = (sides: string, shown: string[] | null = null): readonly NarrationPart[] => {
    const session = runFor(balancing, 2, { inputs: [`1s partition ${sides}`] });
    return narrate(session, { scope: { shown }, step: null })?.brief?.sentences[0].parts ?? [];
  };

  it('names its sides, the smaller first, with a link for each node', () => {
    const parts = opening('s1,s2 | lb');
    expect(textOf(parts)).toBe('A partition cut lb off from s1 and s2.');
    expect(parts.flatMap(({ link }) => link ?? [])).toEqual([{ node: 'lb' }, { node: 's1' }, { node: 's2' }]);
  });

  it('abridges a large side, servers first, also while the run plays', () => {
    const sides = 'clients,lb,s2,s3 | s1';
    expect(lineOf(balancing, 2, `1s partition ${sides}`)).toMatch(/^A partition cut s1 off from the rest\. /);
    expect(textOf(opening(sides))).toBe('A partition cut s1 off from the rest.');
  });

  it('names only nodes that are drawn', () => {
    expect(textOf(opening('clients,lb,s2,s3 | s1', ['lb', 's1']))).toBe('A partition cut lb off from s1.');
    expect(textOf(opening('lb,s1 | s2', ['lb', 's1']))).toBe('The network was partitioned.');
  });
});

describe('actions in words', () => {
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
    ['spike clients 0x', 'No more requests from clients'],
    ['set clients.ratePerSec 80', '“Traffic” of clients is 80 /s now'],
    ['set s1.failureRatio 0.3', '“Error rate” of s1 is 30 % now'],
    ['do s1 drain', 'You ran “Drain” on s1'],
    ['leave s1', 's1 left'],
    ['drop lb->s1#17', 'A message from lb to s1 was dropped'],
  ])('%s', (words, says) => {
    const [input] = inputsOf([`1s ${words}`]);
    expect(
      textOf(
        describeLatestAction(model, { input, firstFaultUs: 0, healedUs: null, alsoHealed: [], alsoOpen: [] }),
      ),
    ).toBe(says);
  });
});

it('leaves out a name that is missing in a declared sentence, with its space', () => {
  expect(textOf(fillTemplate('{me} stopped asking {it}: its breaker is open', { me: 'lb', it: '' }))).toBe(
    'lb stopped asking: its breaker is open',
  );
});
