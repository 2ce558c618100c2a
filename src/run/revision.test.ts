import { describe, expect, it } from 'vitest';
import { lab } from '../labs/load-balancing/lab';
import { GUEST_REVISION } from '../nodes/own-code/guest/program';
import { labRevision } from '../scenario/formats/revision';

describe('revisions', () => {
  it('of a lab change with its scenario, its invariants and the engine revision', () => {
    const revision = labRevision(lab);
    expect(revision).toMatch(/^[0-9a-f]{8}$/);
    expect(labRevision({ ...lab })).toBe(revision);
    const { scenario } = lab;
    expect(labRevision({ ...lab, scenario: { ...scenario, warmUpSec: 8 } })).not.toBe(revision);
    expect(labRevision({ ...lab, invariants: [] })).not.toBe(revision);
    expect(labRevision(lab, { engine: 5, guest: GUEST_REVISION })).not.toBe(revision);
    const moved = scenario.nodes.map((node) => ({ ...node, at: [0, 0] as const }));
    expect(labRevision({ ...lab, scenario: { ...scenario, title: '', seed: 8, nodes: moved } })).toBe(
      revision,
    );
  });
});
