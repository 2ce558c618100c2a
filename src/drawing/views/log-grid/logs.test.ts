import { describe, expect, it } from 'vitest';
import type { MessageLabel } from '../../../protocol/messages';
import { voteLines, expandVoteLine, splitVoteCounts } from './vote-lines';
import { leaderOf, findReferencedEntry, describeLog, toLogView, type NodeLog } from './logs';
import { measureGrid } from '../../../app/views/log-grid/measure';
import { logVerdict } from './verdict';

/** A log after a snapshot, with one entry for each of these terms. */
function log(id: string, terms: readonly number[], more: Partial<NodeLog> = {}): NodeLog {
  const snapshotIndex = more.snapshotIndex ?? 0;
  return {
    id,
    isUp: true,
    snapshotIndex,
    lastIndex: snapshotIndex + terms.length,
    commitIndex: snapshotIndex,
    epoch: Math.max(0, ...terms),
    entries: terms.map((epoch, i) => {
      const index = snapshotIndex + i + 1;
      return { index, epoch, text: 'write', short: `${epoch}.${index}` };
    }),
    followers: [],
    ...more,
  };
}

const followers = [{ id: 's2', next: 4, match: 3 }];

/** The states of the entries of the last log. */
function statesOf(...logs: NodeLog[]): string {
  const { entries } = toLogView(logs[logs.length - 1], [1, 2, 3, 4], logs, 'term');
  return entries.map(({ state }) => state).join(' ');
}

it('the leader shown is the one of the newest term, or none', () => {
  const old = log('s1', [1], { followers, epoch: 1 });
  const young = log('s4', [1, 2], { followers, epoch: 2 });
  expect(leaderOf([old, young, log('s2', [3])])).toBe(young);
  expect(leaderOf([log('s2', [3])])).toBeNull();
});

describe('an entry', () => {
  it('conflicts where it contradicts the leader, or what is committed', () => {
    expect(statesOf(log('s1', [1, 1, 3], { followers }), log('s2', [1, 2, 2]))).toBe('tentative gap gap');
    expect(statesOf(log('s1', [1, 2], { commitIndex: 2 }), log('s2', [1, 3]))).toBe('tentative gap');
  });

  it('does not conflict while either may win, nor where a log only reaches further', () => {
    expect(statesOf(log('s1', [1, 3]), log('s2', [1, 2]))).toBe('tentative tentative');
    expect(statesOf(log('s1', [1], { followers }), log('s2', [1, 1]))).toBe('tentative tentative');
  });

  it('of a crashed server is committed when another server knows that', () => {
    const knows = log('s1', [1, 1], { commitIndex: 1 });
    expect(statesOf(knows, log('s2', [1, 1], { isUp: false }))).toBe('settled tentative');
  });

  it('is due, or must go, while a server takes the log of another', () => {
    const joins = { takesFrom: 's1', commitIndex: 1 };
    expect(statesOf(log('s1', [1, 2, 2]), log('s2', [1, 1], joins))).toBe('settled gap due');
    expect(statesOf(log('s1', [1]), log('s2', [1, 1], joins))).toBe('settled gap');
  });

  it('has words, also in a snapshot', () => {
    const own = log('s2', [3, 3], { snapshotIndex: 4, commitIndex: 5 });
    expect(toLogView(own, [4, 5, 6, 7], [own], 'term').entries.map(({ says }) => says)).toEqual([
      '4: in a snapshot',
      '5: write, term 3, committed',
      '6: write, term 3, not known to be committed',
    ]);
    expect(describeLog(own, log('s1', [], { followers }))).toBe(
      'Log of s2: 6 entries, 5 known to be committed, 4 in a snapshot, s1 has matchIndex 3 and nextIndex 4 for it',
    );
    expect(describeLog(own, log('s1', [], { followers }), 'epoch')).toMatch(
      /snapshot, 3 acknowledged to s1$/,
    );
  });
});

it('the verdict names two committed entries at one place, and too few servers', () => {
  const count = { candidate: 's1', says: ['', ''], seats: [], voters: 2, needs: 2 } as const;
  const note = { says: '', isAlarm: false };
  const election = { title: '', epoch: 2, isOver: false, candidates: [], voters: [], counts: [count], note };
  const told = (...logs: NodeLog[]) => logVerdict(logs, election, [1, 2])?.text;
  const first = log('s1', [1, 1], { commitIndex: 2 });
  expect(statesOf(first, log('s2', [1, 2], { commitIndex: 2 }))).toBe('settled rival');
  expect(told(first, log('s2', [1, 2], { commitIndex: 2 }))).toContain('different entries at index 2');
  expect(told(first, log('s2', [1, 2], { commitIndex: 1 }))).toBeUndefined();
  expect(told(first, log('s2', [1], { isUp: false }))).toContain('Only 1 of 2 is up');
});

it('a letter names an entry of its sender by index and term, or by zxid', () => {
  const logs = [log('s1', [1, 2]), log('s2', [1])];
  const named = (...fields: MessageLabel['fields']) =>
    findReferencedEntry({ title: '', from: 's1', to: 's2', link: 0, number: 0, fields }, logs);
  expect(named(['term', 3], ['lastLogIndex', 2], ['lastLogTerm', 2])).toEqual({
    id: 's1',
    at: 2,
    lines: ['lastLogIndex 2', 'lastLogTerm 2'],
  });
  expect(named(['zxid', '2.2'])).toMatchObject({ id: 's1', at: 2 });
  expect([named(['prevLogIndex', 0]), named(['term', 1])]).toEqual([null, null]);
});

it('answers share a line where lines are short, and a reason stays with its candidate', () => {
  const answers = [
    { isYes: true, to: ['s5'], why: 'same last entry' },
    { isYes: false, to: ['s1'], why: 'already voted' },
    { isYes: false, to: ['s3'], why: 'its log is longer' },
  ];
  const texts = (lines: number): string[] =>
    voteLines(answers, lines, 3).map(({ marks, why }) => [...marks.map(({ text }) => text), why].join('|'));
  expect(texts(3)).toEqual(['s5|same last entry', 'not s1|already voted', 'not s3|its log is longer']);
  expect(texts(2)).toEqual(['s5|not s1|already voted', 'not s3|its log is longer']);
  expect(texts(1)).toEqual(['s5|not s1 s3|s3: its log is longer']);
  expect(voteLines(answers.slice(2), 1, 1)[0].marks).toEqual([{ isYes: false, text: 'no' }]);
});

it.each([
  ['1920×950', 705, 504],
  ['1440×790', 520, 356],
  ['1280×590', 482, 360],
  ['the stage', 420, 336],
  ['a phone', 341, 0],
])('3 to 9 logs fit their card at %s', (_name, width, given) => {
  for (let rows = 3; rows <= 9; rows++) {
    const height = given || Math.min(480, 156 + 42 * rows) - 22;
    for (const answers of [1, 3]) {
      const sizes = measureGrid(width, height, { rows, letters: 2, cellW: 46, answers });
      const { padding, headW, tailW, slots, cellW, gap, pitch, cellH, topH, footH } = sizes;
      expect(2 * padding + headW + slots * (cellW + gap) - gap + tailW).toBeLessThan(width);
      expect(topH + rows * pitch + footH).toBeLessThan(height);
      expect(slots).toBeGreaterThanOrEqual(3);
      expect(cellH).toBeGreaterThanOrEqual(16);
      expect(pitch).toBeGreaterThan(cellH);
    }
  }
});

it('a vote says whom it is for, and names its voter only as “itself”', () => {
  const said = (to: string, why: string) =>
    expandVoteLine(voteLines([{ isYes: true, to: [to], why }], 2, 2)[0], 's1');
  expect(said('s5', 'same last entry')).toEqual({
    marks: [{ isYes: true, text: 'for s5' }],
    why: 'same last entry',
  });
  expect(said('s1', 'votes for itself')).toEqual({ marks: [{ isYes: true, text: 'for itself' }], why: '' });
});

it('the candidate of the next step has its seats, however many stand and however tight the room is', () => {
  const ids = ['s1', 's2', 's3', 's4'];
  for (const { length } of ids.map((_, i) => ids.slice(i))) {
    const counts = ids
      .slice(0, length)
      .map((candidate) => ({ candidate, says: ['', ''] as const, seats: [], voters: 5, needs: 3 }));
    for (const { candidate } of counts)
      for (const isTight of [true, false]) {
        const { shown, rest } = splitVoteCounts(
          { counts, note: { says: '', isAlarm: false } },
          candidate,
          isTight,
        );
        expect(shown.map((count) => count.candidate)).toContain(candidate);
        expect(new Set([...shown, ...rest]).size).toBe(length);
        if (length <= 2) expect(rest).toEqual([]);
      }
  }
});
