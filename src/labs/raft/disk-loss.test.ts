import { beforeAll, describe, expect, it } from 'vitest';
import { runViewOf } from '../../run/metrics/view';
import { loadAllParts } from '../../scenario/model/parts';
import { runFor } from '../testing/runs';
import { lab } from './lab';

beforeAll(loadAllParts);

describe('a follower that restarts without its disk', () => {
  const knobs = { 'servers.present': 3, 'servers.losesDisk': true };
  const crash = '5s..6s crash s1';

  it.each([
    [{}, [crash]],
    [{ 'servers.snapshotEntries': 10 }, [crash]],
    [{}, [crash, '4s..9s duplicate s1<->s3 0.5', '4s..9s reorder s1<->s3 0.5']],
    [{ 'servers.losesDisk': false }, ['5s leave s1', '6s join s1']],
  ])('catches up with %o after %j, and an idle cluster sends only heartbeats', (more, faults) => {
    const inputs = [...faults, '10s crash c1', '10s crash c2'];
    const run = runViewOf(runFor(lab, 30, { knobs: { ...knobs, ...more }, inputs }));
    expect(run.mean('s1.commitIndex', 29)).toBeGreaterThan(0);
    expect(run.mean('s1.commitIndex', 29)).toBe(run.mean('s3.commitIndex', 29));
    // 10 s × 10 heartbeats a second × 2 followers × a request and its reply.
    expect(run.count('serverMessages', 20, 30)).toBe(400);
  });

  it('forms a majority with the leader when the other follower crashes', () => {
    const run = runViewOf(runFor(lab, 30, { knobs, inputs: [crash, '15s crash s2'] }));
    // Two of three servers are a quorum, so no request fails.
    expect(run.count('errorsPerSec', 15)).toBe(0);
    expect(run.mean('s1.commitIndex', 29)).toBeGreaterThan(run.mean('s3.commitIndex', 16, 17));
  });
});
