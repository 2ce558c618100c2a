import { describe, expect, it } from 'vitest';
import { loadLab } from '../../labs/index';
import { runFor } from '../../labs/testing/runs';
import type { Exemplars } from './exemplars';
import { rowOf } from './row';
import { subjectOf } from './subject';
import { rowInputAt } from './testing/playback';

async function exemplarsAt(
  labId: string,
  sec: number,
  ...inputs: string[]
): Promise<Record<string, Exemplars | undefined>> {
  const lab = (await loadLab(labId)) ?? expect.fail();
  const { first, more } = rowOf(rowInputAt(runFor(lab, sec, { inputs }), lab, subjectOf(lab, null, null)));
  return Object.fromEntries(
    [...first, ...more].flatMap(({ id, exemplars }) => (exemplars?.worst ? [[id, exemplars]] : [])),
  );
}

describe('the charts lead', () => {
  it('to the slowest and a failed request of a spike, also when it has scrolled out', async () => {
    const [soon, late] = await Promise.all(
      [15, 60].map((sec) => exemplarsAt('load-balancing', sec, '2s spike clients 10x 3s')),
    );
    expect(Object.keys(soon)).toEqual(['throughput', 'latency']);
    expect(late.latency?.worst).toMatchObject({ fromUs: 2e6, value: soon.latency?.peak?.value });
    expect(late.throughput).toMatchObject({ peak: undefined, worst: { exemplar: 'failed' } });
  });

  it('to a pending request while none ends', async () => {
    const { latency } = await exemplarsAt('saga', 6.9, '5s crash orchestrator');
    expect(latency?.worst?.exemplar).toBe('pending');
  });

  it('to no request where the latency is that of jobs', async () => {
    expect(await exemplarsAt('work-queue', 3)).toEqual({});
  });

  it('to a single sent request while traffic is off', async () => {
    const { latency } = await exemplarsAt('load-balancing', 25, '1s traffic off', '22s do clients request');
    expect(latency?.ofWindows).toHaveLength(1);
  });
});
