/** Laws of the narration in free play: every lab as it opens, with its cards and charts, and two random faults. */
import { beforeAll, expect, it } from 'vitest';
import { OUT_OF_MEMORY } from '../kernel/node/lifecycle';
import { createStreams, nextBelow, streamOffset } from '../kernel/random/random';
import { everyNth, isLong } from '../kernel/testing/effort';
import { US_PER_S } from '../kernel/shared/time';
import { signalSourcesOf } from '../run/metrics/scope';
import { signalsNow, type Signals } from '../run/metrics/signals';
import type { Fact } from '../run/narration/facts';
import { narrate, narrateWithFacts } from '../run/narration/index';
import type { Narration } from '../run/narration/narration';
import { isCause } from '../run/narration/ranking';
import { textOf } from '../run/shared/narration-parts';
import { countWords } from '../run/shared/quantities';
import { chartedErrors } from '../run/narration/testing/figures';
import type { Session } from '../run/session';
import { loadAllParts } from '../scenario/model/parts';
import { PLAIN_GRID, scopeOf, type SignalScope } from '../scenario/lab/signals';
import { loadLab } from './index';
import { loadLesson } from './lessons';
import { falsehoodsOf } from './testing/narration';
import { testedLabs } from './testing/open-lab';
import { sessionOf } from './testing/runs';

const PAIRS = isLong ? 20 : 1;
/** The second fault begins during the first, and outlasts it. */
const TIMES = ['4s..10s', '7s..13s'];
/** One fault is active, then both, then the second, then none. */
const LOOKS_SEC = [4.5, 6.3, 7.5, 9.3, 11.3, 14.5, 19.3];

function isDrawn({ model }: Session, { shown }: SignalScope, id: string): boolean {
  const group = model.nodes.find((node) => node.id === id)?.group ?? id;
  return !shown || shown.includes(id) || shown.includes(group);
}

function randomPairs(id: string, session: Session, scope: SignalScope): string[][] {
  const { nodes, links } = session.sim.world;
  const drawn = nodes.filter((node) => node.present && isDrawn(session, scope, node.id));
  const streams = createStreams();
  const offset = streamOffset(streams, 1, id);
  const pick = <T>(from: readonly T[]): T => from[nextBelow(streams.words, offset, from.length)];
  const randomFault = (): string => {
    const node = pick(drawn);
    const peers = links.filter(({ from, to }) => from === node.index && drawn.includes(nodes[to]));
    return pick([
      ...['crash', 'kill', 'pause', 'isolate'].map((action) => `${action} ${node.id}`),
      session.sim.kindOf(node).isSource === true ? `spike ${node.id} 4x` : `slow ${node.id} 10`,
      ...(peers.length > 0 ? [`cut ${node.id}<->${nodes[pick(peers).to].id}`] : []),
    ]);
  };
  return Array.from({ length: PAIRS }, () => TIMES.map((time) => `${time} ${randomFault()}`));
}

/** The narration leads with the newest fault, says when that was rejected, and names only what is drawn. */
function wrongSubjects(session: Session, { parts, aboutInput }: Narration, scope: SignalScope): string[] {
  const { model, branch, playheadUs, refusals } = session;
  const newest = branch.inputs.findLast(
    ({ atUs, untilUs }) => atUs <= playheadUs && playheadUs < (untilUs ?? 0),
  );
  const groupOf = (id: string): string | undefined => model.nodes.find((node) => node.id === id)?.group;
  const hitGroups = branch.inputs
    .filter(({ action }) => action !== 'spike')
    .flatMap(({ target }) => target.split('<->'))
    .map(groupOf);
  const hidden = parts
    .flatMap(({ link }) => (link && 'node' in link ? [link.node] : []))
    .filter((id) => !isDrawn(session, scope, id) && !hitGroups.includes(groupOf(id)));
  const reason = refusals.reasonFor(aboutInput);
  const isOverlooked = newest && newest.id !== aboutInput && refusals.reasonFor(newest.id) === undefined;
  return [
    ...hidden.map((id) => `${id} is not drawn`),
    ...(isOverlooked && reason === undefined ? ['a newer fault is active'] : []),
    ...(/^“[^.]* was rejected: /.test(textOf(parts)) === (reason !== undefined)
      ? []
      : [`rejection: ${reason}`]),
  ];
}

/** While a fault is active, the narration tells what the diagram shows of clients and of deaths, and a spike. */
function omissions(session: Session, { parts, aboutInput }: Narration, scope: SignalScope): string[] {
  const { sim, branch, playheadUs, refusals } = session;
  const about = branch.inputs.find(({ id }) => id === aboutInput);
  if (!about || playheadUs >= (about.untilUs ?? Infinity) || refusals.reasonFor(aboutInput)) return [];
  const text = textOf(parts);
  const drawn = sim.world.nodes.filter(({ id, present }) => present && isDrawn(session, scope, id));
  const charted = signalSourcesOf(session.model, scope).nodes.map((index) => sim.world.nodes[index]);
  const signalsOf = (id: string): Signals => signalsNow(session, { victims: [id] }, PLAIN_GRID);
  const failing = drawn.filter(
    (one) =>
      sim.kindOf(one).isSource === true &&
      one.up &&
      !charted.includes(one) &&
      signalsOf(one.id).errorRate === 1,
  );
  const problems: [boolean, string][] = [
    [
      drawn.some(({ died }) => died === OUT_OF_MEMORY) && !text.includes('ran out of memory'),
      'out of memory',
    ],
    [failing.some(({ id }) => !new RegExp(`from [^.]*${id}`).test(text)), 'other clients fail'],
    [
      charted.every(({ up }) => !up) && !/sends? (requests|nothing) now|are sent/.test(text),
      'no client runs',
    ],
    [about.action === 'spike' && !/^(A|The) spike/.test(text), 'a spike began'],
    [/traffic[^.]* req\/s/.test(text), 'cards and charts show the throughput, not the offered rate'],
  ];
  return problems.flatMap(([isSo, problem]) => (isSo ? [problem] : []));
}

/** The words for the size of a backlog or of another harm, if a fact is about one. */
function harmCountOf(fact: Fact): string[] {
  const inner = fact.kind === 'unfinished' ? fact.remainder : fact;
  const size = 'amount' in inner ? inner.amount : inner.kind === 'backlog' ? inner : null;
  return size && size.count > 0
    ? [countWords(size.count, size.harm.one, size.harm.many).split(' ', 2).join(' ')]
    : [];
}

beforeAll(loadAllParts, 120_000);

it.each(everyNth(testedLabs, 4).map(({ id }) => id))(
  'the narration of %s is true after random faults',
  { timeout: isLong ? 1_800_000 : 60_000 },
  async (id) => {
    const lab = (await loadLab(id)) ?? expect.fail(id);
    const knobs = { ...(await loadLesson(id))?.opening };
    const scope = scopeOf(lab, lab.opening?.cards);
    const problems = randomPairs(id, sessionOf(lab, { knobs }), scope).flatMap((inputs) => {
      const session = sessionOf(lab, { knobs, inputs });
      return LOOKS_SEC.flatMap((sec) => {
        session.advance(sec * US_PER_S);
        const narration = narrate(session, { scope, step: null }) ?? expect.fail('There is no narration.');
        return [falsehoodsOf, wrongSubjects, omissions]
          .flatMap((law) => law(session, narration, scope))
          .map(
            (problem) => `${inputs.join(', ')}, at ${sec} s: “${textOf(narration.parts)}” But: ${problem}`,
          );
      });
    });
    expect(problems).toEqual([]);
  },
);

it.each(everyNth(testedLabs, 4, 1).map(({ id }) => id))(
  'the narration of %s tells what a spike did, from the first moment after its end',
  { timeout: 60_000 },
  async (id) => {
    const lab = (await loadLab(id)) ?? expect.fail(id);
    const knobs = { ...(await loadLesson(id))?.opening };
    const scope = scopeOf(lab, lab.opening?.cards);
    const { model, sim } = sessionOf(lab, { knobs });
    const client = signalSourcesOf(model, scope).nodes.find((index) => sim.world.nodes[index].present);
    const session = sessionOf(lab, { knobs, inputs: [`2s..5s spike ${model.nodes[client ?? 0].id} 10x`] });
    for (const sec of [5, 5.5, 6.5, 8.5]) {
      session.advance(sec * US_PER_S);
      const { narration, facts } =
        narrateWithFacts(session, { scope, step: null }) ?? expect.fail('There is no narration.');
      const text = textOf(narration.parts);
      const errors = chartedErrors(session, scope.victims, 2 * US_PER_S);
      expect(text).toMatch(/^The spike [^.]* has ended\. ./);
      // Only a cause may take the place of the count, in a text that is too long for both.
      const isUncounted =
        facts.some(isCause) && /\. Requests (from [^.]* )?(failed|timed out|were \w+)/.test(text);
      const tellsHarm = facts.flatMap(harmCountOf).some((words) => text.includes(words));
      if (errors > 0 && !isUncounted) expect(text).toContain(countWords(errors, 'request'));
      if (errors === 0 && narration.tone !== 'bad' && !tellsHarm)
        expect(text).toMatch(/request|req\/s|latency/);
      expect(falsehoodsOf(session, narration, scope), text).toEqual([]);
    }
  },
);

it('says nothing of the second system of a comparison while that is not drawn', async () => {
  const lab = (await loadLab('cap')) ?? expect.fail();
  const session = sessionOf(lab, { inputs: ['2s crash cp3', '2s crash ap3', '5s crash cp1'] });
  const scope = scopeOf(lab, ['north-cp', 'cp1', 'cp2', 'cp3', 'south-cp']);
  const [first, second] = [4, 8].map((sec) => {
    session.advance(sec * US_PER_S);
    return textOf(narrate(session, { scope, step: null })?.parts ?? []);
  });
  expect(first).toMatch(/^cp3 crashed\.(?!.*ap\d)/);
  expect(second).toMatch(/^cp1 crashed\. cp3 is still down\.(?!.*ap\d)/);
});

/** Two faults at the pace of a visitor, and the narration 4.3 s after the second, with the lab's cards and charts. */
it.each([
  [
    'cascading-failure',
    'crash buyers',
    'kill reviews',
    /requests from buyers were lost in flight before the kill, not since.* No request from readers succeeds\./,
  ],
  ['rate-limiting', 'crash clients', 'isolate api', /No request from bot succeeds\./],
  ['backpressure', 'spike clients 10x', 'spike clients 10x', /^A spike in .* writer ran out of memory\./],
  [
    'circuit-breaker',
    'spike clients 10x',
    'spike clients 10x',
    /^A spike in .* began\. While it overlapped another, their factors multiplied/,
  ],
  ['load-balancing', 'spike clients 10x', 'crash clients', /no client sends requests now\./],
  ['retries', 'spike clients 10x', 'crash clients', /no more are sent\. [\d,]+ calls are still queued/],
  ['replication', 'isolate db2', 'kill db3', /new writes exist only on db1/],
  [
    'observability',
    'crash front',
    'crash collector',
    /No trace is kept any more\.(?!.*alert(?! still fires\.$))/,
  ],
  ['health-checks', 'kill ops', 'crash s3', /lb still routes to s3: .* ops, which is down/],
  ['service-discovery', 'crash s2', 'isolate s1', /cached list that still names s1 and s2/],
  ['work-queue', 'spike producers 10x', 'isolate c1', /jobs were lost\. .* Without acks/],
  [
    'pbft',
    'isolate r2',
    'kill r1',
    /^r1 was killed\. A request needs 3 signatures, and only 2 can come\. r2 is/,
  ],
  ['live-voting', 'kill tally2', 'crash tally1', /No request fails: a tally without a partition/],
  ['multi-level-cache', 'spike clients 2x', 'crash disk', /^disk crashed\.(?!.*Caches serve)/],
  ['leader-lease', 'crash store', 'kill n1', /No request fails: requests do not need the leader/],
  ['sharding', 'kill s1', 'crash s4', /The latest failed because no other shard has the keys of s1 and s4/],
  ['chat', 'crash gateway1', 'isolate gateway2', /No other gateway is left/],
  ['cqrs', 'crash store', 'kill bus', /^bus was killed\.(?!.*still stored)/],
  ['cap', 'spike clients 2x', 'isolate ap2', /^ap2 was isolated\.(?!.*ap2 responds)/],
  ['leader-lease', 'kill n3', 'spike web 10x', /^A spike in traffic from web began\./],
])('tells the effect of the second fault in %s: %s, then %s', async (id, first, second, says) => {
  const lab = (await loadLab(id)) ?? expect.fail();
  const during = (sec: number, fault: string): string =>
    `${sec}s${fault.startsWith('spike') ? `..${sec + 5}s` : ''} ${fault}`;
  const knobs = { ...(await loadLesson(id))?.opening };
  const session = sessionOf(lab, { knobs, inputs: [during(5.75, first), during(10, second)] });
  session.advance(14.3 * US_PER_S);
  const scope = scopeOf(lab, lab.opening?.cards);
  expect(textOf(narrate(session, { scope, step: null })?.parts ?? [])).toMatch(says);
});
