// @quick
import { describe, expect, it } from 'vitest';
import type { AnyNodeKind, Context, NodeKind } from '../node/contract';
import { PASS, type AnyPolicyKind } from './policy';
import { MS, nodeIn, notesOf, plannedKind, tinyKind, tinyRun } from '../testing/tiny';

const timeout = {
  id: 'timeout',
  params: {},
  init: () => ({}),
  before: () => ({ ...PASS, giveUpAfterUs: 10 * MS }),
} as unknown as AnyPolicyKind;

/** A node that asks at once, and the ends of its calls. */
function asker(ask: (ctx: Context) => void, more: Partial<NodeKind> = {}): [AnyNodeKind, string[]] {
  const ends: string[] = [];
  const kind = plannedKind([[0, ask]], {
    boot: (ctx) => {
      ctx.usePolicies('to', [{ id: 'timeout', params: {} }]);
    },
    onOutcome: (_ctx, _state, { status, answer }) => ends.push(`${status} ${JSON.stringify(answer)}`),
    ...more,
  });
  return [kind, ends];
}

describe('the receiver of a message', () => {
  const got: string[] = [];
  const member = (present = true) => ({
    kind: tinyKind({ onMessage: ({ id }) => got.push(id) }),
    group: 'g',
    present,
  });
  const group = { b: member(), c: member(false), d: member(), e: member() };

  it('[K-C14] in a group is the member that the number says; when it is silent, one other is asked', () => {
    got.length = 0;
    const [a, ends] = asker((ctx) => ctx.call('g', 'ask', null, { policies: 'to', by: 4 }));
    tinyRun({ nodes: { a, ...group }, policies: [timeout] }, [], 100);
    expect([got, ends]).toEqual([['d', 'e'], ['timedOut null']]);
  });

  it('[K-N11] of a note to a group is one present member', () => {
    got.length = 0;
    const [a] = asker((ctx) => {
      for (let i = 0; i < 30; i++) ctx.send('g', 'news');
    });
    tinyRun({ nodes: { a, ...group }, policies: [timeout] }, [], 100);
    expect([got.length, [...new Set(got)].sort()]).toEqual([30, ['b', 'd', 'e']]);
  });

  it('[K-N10] [K-C13] without a link gets nothing, and the log says so', () => {
    got.length = 0;
    const [a, ends] = asker((ctx) => {
      ctx.send('b', 'news');
      ctx.call('b', 'ask', null);
    });
    const { sim } = tinyRun({ nodes: { a, ...group }, links: [], policies: [timeout] }, [], 100);
    expect([got, ends]).toEqual([[], ['failed null']]);
    expect(notesOf(sim).map(({ text }) => text)).toEqual(['a has no link to b', 'a has no link to b']);
  });
});

it('[K-C15] questions and answers of another system fail', () => {
  const echo = tinyKind({
    expects: { received: { ask: 'key' } },
    onMessage: (ctx, _state, message) => {
      ctx.reply(message, 'completed', message.body);
    },
  });
  const [a, ends] = asker(
    (ctx) => {
      ctx.call('echo', 'ask', null);
      ctx.call('echo', 'ask', { key: 1 });
      ctx.call('echo', 'ask', { key: 1, value: 2 });
    },
    { expects: { answers: { ask: 'value' } } },
  );
  tinyRun({ nodes: { a, echo }, policies: [timeout] }, [], 100);
  expect(ends).toEqual(['failed null', 'failed null', 'completed {"key":1,"value":2}']);
});

it('[K-R4] a node answers a probe with its open requests', () => {
  const [a, ends] = asker((ctx) => {
    ctx.call('b', 'ask', null);
    ctx.call('b', 'probe', null, { control: true });
  });
  const { sim } = tinyRun({ nodes: { a, b: tinyKind() }, policies: [timeout] }, [], 100);
  expect(nodeIn(sim, 'b').openRequests).toBe(1);
  expect(ends).toEqual(['completed {"load":1,"weight":1,"draining":false}']);
});

it('[K-T9] a run in which time stands still ends with a sentence', () => {
  const again = (ctx: Context): void => {
    ctx.send(ctx.id === 'a' ? 'b' : 'a', 'ping');
  };
  const kind = plannedKind([[0, again]], { onMessage: again });
  expect(() => tinyRun({ nodes: { a: kind, b: kind } }, [], 1)).toThrow(
    /Time stands still.*Give its links a latency\./,
  );
});
