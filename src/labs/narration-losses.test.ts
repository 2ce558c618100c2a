/** The line agrees with the counters where the visitor would see a contradiction: lasting losses, and spikes. */
import { beforeAll, describe, expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { lessonChartData } from '../run/metrics/lesson';
import { runViewOf } from '../run/metrics/view';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import type { Session } from '../run/session';
import { loadAllParts } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { factsOf } from './testing/lab-facts';
import { openLab, testedLabs } from './testing/open-lab';
import { runFor } from './testing/runs';
import { everyNth } from '../kernel/testing/effort';
import { falsehoodsOf } from './testing/narration';

const ids = testedLabs.map(({ id }) => id);

function lineAt(session: Session, sec: number): string {
  session.advance(sec * US_PER_S);
  return textOf(narrate(session)?.parts ?? []);
}

async function opened(id: string, inputs: readonly string[]): Promise<Session> {
  return runFor((await openLab(id)).lab, 0, { inputs, knobs: { ...(await loadLesson(id))?.opening } });
}

beforeAll(loadAllParts, 120_000);

/** The words with which a lab counts an impact that no healing undoes. */
const LASTING = /lost|overwritten|double|skipped|s missed|partial|without an event|stuck|logged out/;

describe.each(everyNth(ids, 4, 3))('the line of %s', { timeout: 60_000 }, (id) => {
  const { lastingLoss } = factsOf(id);

  it('tells a lasting loss first, and never that all is well', async () => {
    const lesson = await loadLesson(id);
    const says = lesson && 'impact' in lesson ? lesson.impact.says : '';
    const [metric, ...inputs] = lastingLoss ?? [];
    // A page that a cache has missed is loaded again.
    expect(metric !== undefined, says).toBe(LASTING.test(says) && id !== 'cache-eviction');
    if (metric === undefined) return;
    const [{ id: first }] = (await openLab(id)).lab.scenario.nodes;
    const session = await opened(id, [...inputs, `25s..26s slow ${first} 1`]);
    const figure = lesson && 'impact' in lesson ? lesson.impact : expect.fail();
    const lost = (): number => Math.round(runViewOf(session).count(metric, 0));
    for (const sec of [5, 7, 9, 11, 13, 16, 20, 24, 32]) {
      const line = lineAt(session, sec);
      if (lost() > 0) expect(line).not.toMatch(/the system has recovered|no request (from [^.]* )?fails/i);
      expect(falsehoodsOf(session, narrate(session) ?? expect.fail()), line).toEqual([]);
      if (sec !== 24) continue;
      // The lesson's chart may add up several counters, or count only one node of a kind.
      const { value } = lessonChartData(session, {}, { figure }, { fromUs: 0, toUs: session.playheadUs });
      expect(line).toMatch(new RegExp(`\\b${value}\\b`));
      expect(line.split('. ')[1], line).toMatch(
        /^\d+ .*(lost|twice|half done|incomplete|skipped|missed|overwritten|never arrived|logged out)/,
      );
    }
    expect(lost()).toBeGreaterThan(0);
  });

  it.runIf(lastingLoss)('does not forget that loss for a second fault that does no harm', async () => {
    const [metric = '', ...inputs] = lastingLoss ?? [];
    const [{ id: first }] = (await openLab(id)).lab.scenario.nodes;
    const open = [`3s slow ${first} 1`, ...inputs, `20s skew ${first} 1ms`];
    const session = await opened(id, open);
    const line = lineAt(session, 24);
    expect(runViewOf(session).count(metric, 0)).toBeGreaterThan(0);
    expect(line).toMatch(
      /\d+ .*(lost|twice|half done|incomplete|skipped|missed|overwritten|never arrived|logged out)/,
    );
  });

  it('claims a spike only when it is seen', async () => {
    const { sim } = await opened(id, []);
    const source = sim.world.nodes.find((node) => node.present && sim.kindOf(node).isSource === true)?.id;
    const session = await opened(id, [`2s spike ${source} 10x`]);
    const line = lineAt(session, 3.5);
    const { count } = runViewOf(session);
    const [usual, sent] = [
      0.75 * count(`${source}.requests.arrived`, 0, 2),
      count(`${source}.requests.arrived`, 2),
    ];
    const isWeak = usual >= 2 && sent < 5 * usual;
    expect(line).toMatch(
      isWeak ? /^A spike in [^.]* began, but each client waits/ : /^A spike in [^.]* began\./,
    );
  });
});

it('the line says why the traffic of a client does not rise behind a cut', async () => {
  const session = await opened('quorum-store', [
    '2s isolate c1',
    '12s spike c1 10x',
    '17s crash c1',
    '18s spike c1 10x',
  ]);
  expect(lineAt(session, 16)).toMatch(/^A spike in traffic from c1 began, but each client waits/);
  expect(lineAt(session, 19)).toMatch(/^The spike has no effect\. c1 is still down/);
});

it.each([
  [['2s..7s spike producers 10x', '8s..16s crash queue'], false],
  [['4s..12s cut c1->queue'], false],
  [['4s..12s pause c1'], false],
  [['2s..7s spike producers 10x', '6s..9s crash c1', '8s..16s crash queue'], true],
  [['2s..7s spike producers 10x', '4s slow c1 30', '11s..14s crash c1'], true],
  [['4s..6s crash ledger'], true],
])('the work queue counts as lost only the jobs that are never done, after %j', async (inputs, loses) => {
  const session = await opened('work-queue', [...inputs, '20s spike producers 0x 100s', '20s heal c1']);
  session.advance(60 * US_PER_S);
  const { count, mean } = runViewOf(session);
  const undone = count('queue.accepted') - count('ledger.effects');
  expect(count('queue.timeouts') + undone).toBeGreaterThan(0);
  expect(undone > 0).toBe(loses);
  expect([count('queue.losses'), mean('queue.lost', 59, 60)]).toEqual([undone, undone]);
});

it('the line warns of jobs without a copy before the queue has counted them', async () => {
  const session = await opened('work-queue', ['4s crash c1']);
  expect(lineAt(session, 7)).toBe('c1 crashed. queue has no copy of the jobs that it sent there.');
  expect(lineAt(session, 11)).toMatch(/^c1 crashed\. \d+ jobs were lost(?! at)/);
});

it('while the run plays, a cause names the harm that it explains', async () => {
  const session = await opened('tail-latency', ['4s crash a1']);
  expect(lineAt(session, 7)).toContain('went to a1');
  expect(narrate(session)?.brief?.sentences.map(({ parts }) => textOf(parts))).toContain(
    'The failed requests went to a1, which is down.',
  );
});
