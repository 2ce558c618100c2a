import { describe, expect, it } from 'vitest';
import { lab } from '../labs/load-balancing/lab';
import { ENGINE_REVISION, labRevision } from '../scenario/formats/revision';
import { chain, openSession } from './testing/sessions';

describe('revisions', () => {
  it('of the engine go up when the same run gives another hash: raise it, and write the new hash here', () => {
    const session = openSession(chain);
    session.seek(2_000_000);
    expect([ENGINE_REVISION, session.sim.hashHex()]).toEqual([3, 'dec1850e840321aa']);
  });

  it('of a lab change with anything its runs depend on', () => {
    const revision = labRevision(lab);
    expect(revision).toMatch(/^[0-9a-f]{8}$/);
    expect(labRevision({ ...lab })).toBe(revision);
    const { scenario } = lab;
    expect(labRevision({ ...lab, scenario: { ...scenario, warmUpSec: 8 } })).not.toBe(revision);
    expect(labRevision({ ...lab, invariants: [] })).not.toBe(revision);
    const moved = scenario.nodes.map((node) => ({ ...node, at: [0, 0] as const }));
    expect(labRevision({ ...lab, scenario: { ...scenario, title: '', seed: 8, nodes: moved } })).toBe(
      revision,
    );
  });
});
