// @quick
/** The shown functions write some rules out. These tests tie them to the other places that apply the same rule. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { configOf, jointConfig, reachedByMajority, votersOf } from './config';
import type { Context } from './context';
import { onRequestVote, onVoteReply } from './election';
import { appendEntry, becomeLeader, onAppendReply } from './replication';
import { createServer, type RaftServer } from './server';
import { ids, SETTINGS } from './testing/cluster';

const context = (): Context => ({ nowUs: 1e9, random: () => 0, effects: [], facts: null });

const members = fc.subarray(ids(6), { minLength: 1 });
const configs = fc
  .tuple(members, fc.option(members, { freq: 2 }))
  .map(([old, next]) => (next ? jointConfig(old, next) : configOf(old)));

function serverOf(role: RaftServer['role'], halfIsEnough = false): RaftServer {
  return { ...createServer('s1', { ...SETTINGS, halfIsEnough, noOp: false }, ids(6)), role };
}

it('a vote and a pre-vote agree on which logs are up to date', async () => {
  const upTo3 = fc.nat(3);
  await fc.assert(
    fc.property(fc.array(upTo3, { maxLength: 3 }), upTo3, upTo3, (terms, lastLogTerm, lastLogIndex) => {
      const [vote, preVote] = (['requestVote', 'preVote'] as const).map((type) => {
        const server = serverOf('follower');
        for (const term of terms.toSorted()) {
          server.durable.currentTerm = term;
          appendEntry(server, { kind: 'noOp' }, context());
        }
        onRequestVote(server, 's2', { type, term: 4, lastLogIndex, lastLogTerm, transfer: false }, context());
        return server.verdicts[0].refusal;
      });
      expect([null, 'staleLog']).toContain(vote);
      expect(preVote).toBe(vote);
    }),
    { numRuns: 500 },
  );
});

it('a candidate wins exactly when a majority of each set of members has voted for it', async () => {
  const others = fc.shuffledSubarray(ids(6).slice(1), { minLength: 1 });
  await fc.assert(
    fc.property(configs, fc.boolean(), others, (config, halfIsEnough, voters) => {
      const server = { ...serverOf('candidate', halfIsEnough), config, votes: ['s1'] };
      for (const voter of voters)
        onVoteReply(server, voter, { type: 'voteReply', term: 0, asked: 0, granted: true }, context());
      const voted = (id: string): number => Number(id === 's1' || voters.includes(id));
      expect(server.role).toBe(reachedByMajority(config, halfIsEnough, voted) ? 'leader' : 'candidate');
    }),
  );
});

it('a leader commits exactly what a majority of each set of members has', async () => {
  const LAST = 4;
  const matches = fc.array(fc.integer({ min: 1, max: LAST }), { minLength: 6, maxLength: 6 });
  const withLeader = configs.filter((config) => votersOf(config).includes('s1'));
  await fc.assert(
    fc.property(withLeader, fc.boolean(), matches, (config, halfIsEnough, indexes) => {
      const server = { ...serverOf('leader', halfIsEnough), config, configIndex: LAST + 1 };
      const matchOf = (id: string): number => (id === 's1' ? LAST : indexes[ids(6).indexOf(id)]);
      for (let index = 1; index <= LAST; index++) appendEntry(server, { kind: 'noOp' }, context());
      becomeLeader(server, context());
      const reply = { type: 'appendReply', term: 0, ok: true, hintIndex: 0, hintTerm: 0 } as const;
      for (const id of ids(6).slice(1))
        onAppendReply(server, id, { ...reply, index: matchOf(id), round: 1, sentUs: 0 }, context());
      expect(server.commitIndex).toBe(reachedByMajority(config, halfIsEnough, matchOf));
    }),
  );
});
