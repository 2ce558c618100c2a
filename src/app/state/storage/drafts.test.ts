import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { moments, smallMoment } from '../../../scenario/testing/moments';
import { toStoredDraft, workFingerprint, type StoredDraft } from './drafts';
import { parseStoredDraft, readDraft } from './read-draft';

const NOW_MS = 1_800_000_000_000;
const about = { id: 'mine', changed: true };

/** A draft in the format of the first pages, with this moment. */
function released(moment: unknown = RELEASED.moment): string {
  return JSON.stringify({ ...RELEASED, moment });
}

const RELEASED = {
  savedAtMs: 1797976345261,
  moment: {
    version: 1,
    lab: 'load-balancing',
    engine: 2,
    revision: '9414faf3',
    knobs: { 'lb.decayMs': 7500, 'lb.loadSource': 'probes', 'lb.serverTimeoutMs': 3000 },
    seed: 7,
    inputs: [
      {
        id: 'i1',
        atUs: 1104000,
        untilUs: 3082000,
        action: 'spike',
        target: 'clients',
        args: [10],
        muted: true,
      },
      {
        id: 'i2',
        atUs: 5336000,
        untilUs: 8832000,
        action: 'crash',
        target: 's2',
        args: [],
        muted: false,
      },
    ],
    branches: [{ id: 'b0', title: 'main', parentId: null, forkAtUs: 0, headUs: 9314159, inputs: [0, 1] }],
    current: 'b0',
    bookmarks: [],
    us: 9314159,
    events: 2258,
    selection: { kind: 'node', id: 's1' },
    views: [],
    speed: 1,
    hash: null,
  },
};

function problemOf(kept: StoredDraft): string {
  const draft = readDraft(kept);
  if (draft.ok) throw new Error('It was read.');
  return draft.problem;
}

describe('a draft', () => {
  it('comes back as it was kept, with what tells whether somebody has gone on with it', async () => {
    await fc.assert(
      fc.property(moments, fc.nat(), (moment, savedAtMs) => {
        const kept = toStoredDraft(writeMoment(moment), about, savedAtMs, [3, 5]);
        expect(readDraft(kept)).toEqual({ ok: true, value: { moment, savedAtMs } });
        expect(parseStoredDraft(kept.text, moment.lab, NOW_MS)).toEqual({ kept, known: [3, 5] });
      }),
    );
  });

  it('of the first pages is read, and has the same id each time', () => {
    const { kept, known } = parseStoredDraft(released(), 'load-balancing', NOW_MS);
    expect(kept).toMatchObject({ savedAtMs: 1797976345261, changed: 1, version: 1 });
    expect(known).toEqual([]);
    expect(parseStoredDraft(released(), 'load-balancing', NOW_MS + 1).kept).toEqual(kept);
    const draft = readDraft(kept);
    expect(draft).toMatchObject({
      ok: true,
      value: { savedAtMs: 1797976345261, moment: { us: 9314159, seed: 7, knobs: RELEASED.moment.knobs } },
    });
  });

  it('can be read by the first pages: they look for two fields, and pass over the rest', () => {
    const { text } = toStoredDraft(writeMoment(smallMoment), about, 7, []);
    const written = JSON.parse(text) as typeof RELEASED;
    expect(written.savedAtMs).toBe(7);
    expect(Object.keys(written.moment).sort()).toEqual(Object.keys(RELEASED.moment).sort());
    expect(written.moment.version).toBe(1);
  });
});

describe('a text that makes no sense', () => {
  it.each([
    ['nothing of ours', 'null'],
    ['no JSON', '{"savedAtMs":1,'],
    ['a list', '[]'],
    ['no moment', '{"savedAtMs":1}'],
    ['a time that is none', JSON.stringify({ savedAtMs: 'noon', moment: {} })],
    ['a prototype', '{"savedAtMs":1,"moment":{"__proto__":{"polluted":1}}}'],
    ['a draft of another lab', released({ ...RELEASED.moment, lab: 'raft' })],
    ['a draft of a newer page', JSON.stringify({ ...RELEASED, $version: 2 })],
    ['a moment of a newer page', released({ ...RELEASED.moment, version: 2 })],
  ])('for it holds %s is kept as it is, with a reason', (_, text) => {
    const { kept } = parseStoredDraft(text, 'load-balancing', NOW_MS);
    expect(kept.text).toBe(text);
    expect(problemOf(kept)).toMatch(/^\S.*\.$/);
  });

  it('as a draft never goes by itself, for it has no version to be counted under', () => {
    for (const text of ['{', released({})]) {
      const { kept } = parseStoredDraft(text, 'load-balancing', NOW_MS);
      expect(kept).not.toHaveProperty('version');
    }
  });

  it('may be anything', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json({ depthSize: 'medium' })), (text) => {
        const { kept } = parseStoredDraft(text, 'load-balancing', NOW_MS);
        expect(kept.text).toBe(text);
        expect(readDraft(kept).ok).toBe(false);
      }),
    );
  });
});

describe('what was done to a run', () => {
  it('is the same wherever it stands', () => {
    const elsewhere = { ...smallMoment, us: 1, events: 1, selection: null, speed: 3, hash: null, views: [] };
    expect(workFingerprint(elsewhere)).toBe(workFingerprint(smallMoment));
  });

  it('is another with any other scenario, knob, seed, input, branch or bookmark', () => {
    const { log } = smallMoment;
    const [trunk, fork] = log.branches;
    const others = [
      { ...smallMoment, revision: '00000000' },
      { ...smallMoment, knobs: {} },
      { ...smallMoment, seed: 8 },
      { ...smallMoment, log: { ...log, bookmarks: [] } },
      { ...smallMoment, log: { ...log, branches: [{ ...trunk, title: 'mine' }, fork] } },
      { ...smallMoment, log: { ...log, branches: [trunk, { ...fork, inputs: [] }] } },
    ];
    expect(new Set([smallMoment, ...others].map(workFingerprint)).size).toBe(others.length + 1);
  });
});
