/** The narration tells the whole outcome: every part of a loss, and whether an action has worked. */
import { beforeAll, describe, expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { runViewOf } from '../run/metrics/view';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import type { Session } from '../run/session';
import type { KnobValues } from '../scenario/model/build';
import { builtIn, loadAllParts } from '../scenario/model/parts';
import { loadLab } from './index';
import { falsehoodsOf } from './testing/narration';
import { testedLabs } from './testing/open-lab';
import { sessionOf } from './testing/runs';
import { everyNth } from '../kernel/testing/effort';

beforeAll(loadAllParts, 120_000);

async function open(id: string, inputs: string[], knobs: KnobValues = {}): Promise<Session> {
  return sessionOf((await loadLab(id)) ?? expect.fail(id), { inputs, knobs });
}

function narrationAt(session: Session, sec: number): string {
  session.seek(sec * US_PER_S);
  const narration = narrate(session) ?? expect.fail('There is no narration.');
  const text = textOf(narration.parts);
  expect(falsehoodsOf(session, narration), text).toEqual([]);
  return text;
}

describe('a loss', { timeout: 60_000 }, () => {
  it('is summed over kinds, and a manual retry resumes only the orders of its node', async () => {
    const inputs = ['5s..50s crash shipping', '60s do orchestrator retry', '70s do inventory retry'];
    const session = await open('saga', inputs, { 'participants.broker': '' });
    // Orchestrated orders wait at the orchestrator, and choreographed ones at the step before shipping: 49 + 33.
    expect(narrationAt(session, 59)).toContain(
      '82 orders were left incomplete (49 at orchestrator, 33 at inventory)',
    );
    const { count } = runViewOf(session);
    expect([count('orchestrator.sagasToPerson', 0), count('inventory.parked', 0)].map(Math.round)).toEqual([
      49, 33,
    ]);
    expect(narrationAt(session, 69)).toContain('49 orders were resumed; 33 are still stuck at inventory.');
    expect(narrationAt(session, 69)).not.toContain('No request fails');
    expect(narrationAt(session, 79)).toContain('on inventory: 33 orders were resumed.');
  });

  it('does not hide a loss of another sort', async () => {
    // The slow writer drops what its buffer cannot take, and the crash loses the buffer.
    const session = await open('backpressure', ['1s slow writer 20', '8s crash writer'], {
      'writer.policy': 'dropNewest',
    });
    expect(narrationAt(session, 16)).toMatch(
      /\d+ items were lost.* \d+ items were dropped at writer before the crash, not since/,
    );
  });

  it('is told once, with the reason why it goes on', async () => {
    // An entry that missed its invalidation lives for 60 s, so some are still stale at 30 s.
    const session = await open('cache-invalidation', ['10s..20s crash bus'], { 'apps.ttlMs': 60_000 });
    const text = narrationAt(session, 30);
    expect(text.match(/reads were stale/g)).toHaveLength(1);
    expect(text).toContain('stay stale until they expire');
  });
});

describe('an action', { timeout: 60_000 }, () => {
  it('has failed when the server that should lead is isolated', async () => {
    // The request reaches no leader, and with pre-vote s1 disturbs nobody.
    const session = await open('raft', ['5s isolate s1', '8s do s1 lead'], {
      'servers.present': 3,
      'servers.preVote': true,
    });
    expect(narrationAt(session, 11)).toBe(
      '“Make leader” on s1 failed: s3 is still the leader. s1 is still isolated.',
    );
  });

  it.each([
    // The old configuration must agree too. A majority of two servers is both, and one of three may be down.
    [2, 's1', /^“Remove s1 from the cluster” on s2 is pending: .*cannot commit without a majority\./],
    [3, 's1', /^You ran “Remove s1 from the cluster” on s2: the cluster now consists of s2 and s3\./],
    [3, 's5', /^“Remove s5 from the cluster” on s2 failed: the cluster does not include s5\./],
  ])('names its object, with %d servers and the removal of %s', async (count, id, says) => {
    const session = await open('raft', ['5s crash s1', `8s do s2 removeMember ${id}`], {
      'servers.present': count,
    });
    expect(narrationAt(session, 20)).toMatch(says);
  });

  it('is pending while a new server is not accepted', async () => {
    const session = await open('raft', ['2s crash s1', '3s add s3'], { 'servers.present': 2 });
    expect(narrationAt(session, 6)).toMatch(/^“Add” on s3 is pending/);
  });

  it('is pending while the cache loads its keys itself, so that no loader can restart', async () => {
    const session = await open('cache-patterns', ['1s do cache restartNextLoader']);
    expect(narrationAt(session, 4)).toContain('is pending: no application has begun to load the hot key.');
  });

  it('has the same outcome after a rewind', async () => {
    const session = await open('quorum-store', ['1s isolate c1', '2s do c1 read']);
    const early = narrationAt(session, 2.1);
    session.saveCheckpoint();
    expect(narrationAt(session, 5)).toMatch(/^“Read” on c1 failed: it timed out\./);
    expect(narrationAt(session, 2.1)).toBe(early);
  });
});

/** By kind, the actions that only change their own node, so that they have worked once they are accepted. */
const LOCAL_ACTIONS: Readonly<Record<string, string>> = {
  'account-ledger': 'makeWritable',
  'auth-service': 'revoke revokeRefresh',
  autoscaler: 'clear',
  cache: 'empty expire age restartLoader',
  'cache-level': 'empty',
  'chat-gateway': 'endProcess',
  'checked-service': 'deadlock',
  'commit-participant': 'rollBack',
  'gossip-member': 'flipBit',
  'lease-candidate': 'resign',
  'lock-service': 'expire',
  'own-clients': 'requests burst',
  'pbft-replica': 'lie',
  'policy-engine': 'raiseRisk lowerRisk',
  'post-store': 'delete',
  queue: 'redrive purge poison',
  'raft-server': 'alignTimer spreadTimer compact',
  region: 'deleteAll',
  registry: 'delayUpdate repair',
  service: 'drain undrain forceOpen disableBreaker resetBreaker',
  'token-client': 'flood steal stealAccess endTheft',
};

it('every action that is not local declares its outcome', () => {
  const undeclared = (builtIn.kindNames ?? []).flatMap((kind) => {
    const actions = Object.entries(builtIn.kind(kind)?.actions ?? {}).filter(([, { outcome }]) => !outcome);
    return actions.length > 0 ? [[kind, actions.map(([name]) => name).join(' ')]] : [];
  });
  expect(Object.fromEntries(undeclared)).toEqual(LOCAL_ACTIONS);
});

it.each(everyNth(testedLabs, 4, 2).map(({ id }) => id))(
  'no action of %s is told as done by a node that is down, or by an isolated one that needs others',
  { timeout: 120_000 },
  async (id) => {
    const { nodes } = (await open(id, [])).model;
    const offered = nodes.toReversed().flatMap(({ id: node, kind, params, present }) =>
      Object.entries(kind.actions ?? {})
        .filter(([, action]) => present && action.offered?.(params) !== false)
        .map(([name, { outcome }]) => [`${kind.kind} ${name}`, { node, name, isLocal: !outcome }] as const),
    );
    for (const { node, name, isLocal } of new Map(offered).values()) {
      const action = `1.1s do ${node} ${name}`;
      const whileDown = narrationAt(await open(id, [`1s crash ${node}`, action]), 1.2);
      expect(whileDown).toMatch(
        /^“.*” on \S+ was rejected: it is down(, so restart it first)?\.(?!.*(still down|No request fails))/,
      );
      if (isLocal) continue;
      const isolated = await open(id, [`1s isolate ${node}`, action]);
      const whileIsolated = narrationAt(isolated, 3);
      // The client's own HTTP cache has served it.
      const { kind, lastAction } = isolated.sim.node(node);
      if (name === 'request' && kind === 'api-client' && lastAction?.calls.length === 0) continue;
      expect(whileIsolated).toMatch(
        name === 'request'
          ? / was isolated\..* You sent a request: (?!it succeeded)/
          : /^“.*” on \S+ (was rejected|failed|is pending): (?!.*No request fails)/,
      );
    }
  },
);

describe('the main effect', { timeout: 60_000 }, () => {
  it('of a follower that returns with a higher term comes before the all-clear', async () => {
    // s5 leads. Without pre-vote, the isolated s4 raises its term at each election timeout.
    const session = await open('raft', ['1.2s..4.8s isolate s4']);
    expect(narrationAt(session, 9.6)).toMatch(
      /^s4 is reachable again\. The higher term of s4 deposed s5, and s\d is the leader.*\. The system has recovered\.$/,
    );
  });

  it('of a partition that no client notices is the work that it stops', async () => {
    const session = await open('leader-lease', ['12.8s partition web,storage | store,n1,n2,n3']);
    expect(narrationAt(session, 17.8)).toBe(
      'A partition cut storage and web off from store and the nodes group. n1 is the leader, but cannot reach storage. No request fails.',
    );
  });

  it('of an action is not an election from before it', async () => {
    // The others replace the isolated leader s5, which steps down when it returns.
    const session = await open('raft', ['1.2s..4s isolate s5', '5.5s do s3 forceTimeout']);
    expect(narrationAt(session, 5.4)).toContain('deposed s5');
    expect(narrationAt(session, 5.501)).toMatch(
      /^You ran “Start an election” on s3\.(?!.*(leader|deposed|overwritten|candidac))/,
    );
  });

  it('of a later action does not restart the count of failed candidacies', async () => {
    const session = await open('raft', ['3s partition s1,s2 | s3,s4,s5', '7s do s1 forceTimeout']);
    const [before, after] = [6.9, 8.5].map((sec) =>
      Number(/(\d+) candidac/.exec(narrationAt(session, sec))?.[1]),
    );
    expect(after).toBeGreaterThan(before);
  });
});
