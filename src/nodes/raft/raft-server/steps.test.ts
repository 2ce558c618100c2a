/** Compares every sentence of a step with the state of the servers before and after its event. */
import { expect, it } from 'vitest';
import { diskOf, stateOf } from '../../../kernel/node/kinds';
import type { Simulation } from '../../../kernel/simulation';
import { isLong } from '../../../kernel/testing/effort';
import { eventsWithSteps } from '../../../kernel/testing/stepping';
import { MS } from '../../../kernel/testing/tiny';
import { entryAt, lastIndex, lastTerm, termAt } from '../../../patterns/raft/index';
import { RAFT_SERVER } from '../kinds';
import { shortEntry } from './entries';
import { runCluster } from './testing/cluster';
import { FIGURE_8, scheduleOf, upheavalOf, type Schedule } from './testing/schedules';

const SEEDS = isLong ? 1_000 : 24;
const UNTIL_MS = 3_000;

/** What the paper calls the state of a server. A server that is down has only its disk. */
function seenOf(sim: Simulation, index: number) {
  const node = sim.world.nodes[index];
  const [state, disk] = [stateOf(node, RAFT_SERVER), diskOf(node, RAFT_SERVER)];
  if (!disk) return null;
  const indices = Array.from({ length: lastIndex(disk) + 1 }, (_, i) => i);
  return {
    id: node.id,
    role: state?.role ?? 'down',
    term: disk.currentTerm,
    votedFor: disk.votedFor,
    leader: state?.leader ?? '',
    votes: [...(state?.votes ?? [])],
    commit: state?.commitIndex ?? 0,
    snapshot: disk.snapshot.index,
    last: lastIndex(disk),
    lastTerm: lastTerm(disk),
    terms: indices.map((i) => (i < disk.snapshot.index ? NaN : termAt(disk, i))),
    texts: indices.map((i) => entryAt(disk, i)).map((entry) => entry && shortEntry(entry)),
    peers: Object.fromEntries(state?.peers.map(({ id, match, next }) => [id, { match, next }]) ?? []),
  };
}

type Seen = NonNullable<ReturnType<typeof seenOf>>;

/** One event of a server. `body` is that of the message which has arrived. */
interface Scene {
  was: Seen;
  is: Seen;
  all: Seen[];
  before: Seen[];
  from: string;
  body: Record<string, unknown>;
  needs: number;
}

const same = (...pairs: [said: string | undefined, is: string | number | undefined][]): boolean =>
  pairs.every(([text, is]) => text === String(is));
const ENTRIES = String.raw`entr(?:y|ies) (\d+)(?: (?:and|to) (\d+))?(?: \((.+?)\))?`;
const lead = ({ was, body }: Scene): number =>
  was.lastTerm - Number(body.lastLogTerm) || was.last - Number(body.lastLogIndex);

function isSplit(servers: Seen[], term: number, needs: number): boolean {
  const votes = servers.filter((one) => one.term === term && one.votedFor !== '').map((one) => one.votedFor);
  return new Set(votes).size > 1 && votes.every((one) => votes.filter((id) => id === one).length < needs);
}

/** Each sentence, with “It” for the server, and what must be true when it is said. */
const CLAIMS: readonly [string, (scene: Scene, ...texts: string[]) => boolean][] = [
  [
    'It hears from no leader and times out( first: each timeout is random)?',
    ({ was, from, before }, first?: string) =>
      was.role === 'follower' && from === '' && (!first || before.every(({ term }) => term <= was.term)),
  ],
  [
    String.raw`It times out with (\d+) of the (\d+) (?:pre-)?votes it needs`,
    ({ was, needs }, has, of) => same([has, was.votes.length], [of, needs]) && was.votes.length < needs,
  ],
  [
    String.raw`It starts term (\d+) as a candidate and votes for itself`,
    ({ was, is }, term) => same([term, is.term], [term, was.term + 1]) && is.votedFor === is.id,
  ],
  [
    String.raw`It asks whether the others would vote for it in term (\d+)`,
    ({ is }, term) => is.role === 'preCandidate' && same([term, is.term + 1]),
  ],
  [
    'Nobody has a majority: the vote is split',
    ({ all, before, was, is, needs }) => isSplit(all, is.term, needs) || isSplit(before, was.term, needs),
  ],
  [
    String.raw`It votes for (\w+) in term (\d+): it has not voted yet, and (both logs end with the same entry|both logs are empty|its own log is behind)`,
    (scene, whom, term, why) =>
      same([whom, scene.is.votedFor], [whom, scene.from], [term, scene.is.term]) &&
      (scene.was.term < scene.is.term || scene.was.votedFor === '') &&
      why.endsWith('empty') === (Number(scene.body.lastLogIndex) === 0) &&
      (why.startsWith('both') ? lead(scene) === 0 : lead(scene) < 0),
  ],
  [
    String.raw`It repeats its vote for (\w+) in term (\d+)`,
    ({ was }, whom, term) => same([whom, was.votedFor], [term, was.term]),
  ],
  [
    String.raw`It would vote for (\w+) in term (\d+): it hears from no leader either`,
    (scene, whom, term) => whom === scene.from && Number(term) > scene.is.term && lead(scene) <= 0,
  ],
  [
    String.raw`It rejects (\w+): it has voted for (\w+) in term (\d+)`,
    ({ is, from }, whom, other, term) =>
      same([whom, from], [other === 'itself' ? is.id : other, is.votedFor], [term, is.term]) &&
      is.votedFor !== from,
  ],
  [
    String.raw`It rejects \w+: its log is longer\. It ends at entry (\d+), and that of \w+ at entry (\d+)`,
    (scene, own, theirs) =>
      lead(scene) > 0 && same([own, scene.was.last], [theirs, Number(scene.body.lastLogIndex)]),
  ],
  [
    String.raw`It rejects \w+: its log is newer\. It ends in term (\d+), and that of \w+ in term (\d+)`,
    ({ was, body }, own, theirs) =>
      Number(own) > Number(theirs) && same([own, was.lastTerm], [theirs, Number(body.lastLogTerm)]),
  ],
  [
    String.raw`It rejects \w+: it is in term (\d+) already, and the request is for term (\d+)`,
    ({ was, body }, own, asked) =>
      Number(own) >= Number(asked) && same([own, was.term], [asked, Number(body.term)]),
  ],
  [
    String.raw`It rejects \w+: it still trusts the last leader`,
    ({ was, is }) => was.term === is.term && was.votedFor === is.votedFor,
  ],
  [
    String.raw`It gets a (yes|no) from (\w+), and (?:still )?has (\d+) of the (\d+) (?:pre-)?votes it needs`,
    ({ was, from, body, needs }, says, voter, has, of) =>
      body.granted === (says === 'yes') &&
      same([voter, from], [has, was.votes.length + Number(body.granted)], [of, needs]),
  ],
  [String.raw`It no longer needs this response from (\w+)`, ({ from }, voter) => voter === from],
  [
    String.raw`It is leader of term (\d+), with its own vote and \w+ of ([\w, ]+)`,
    ({ is, needs }, term, voters) =>
      is.role === 'leader' &&
      same([term, is.term], [voters.split(/, | and /).join(), is.votes.slice(1).join()]) &&
      is.votes.length === needs,
  ],
  ['It appends a no-op', ({ was, is }) => is.last === was.last + 1 && is.texts[is.last] === 'no-op'],
  [
    String.raw`It learns (?:of|that (\w+) is leader of) term (\d+)(, and steps down|, and abandons its election)?`,
    ({ was, is }, leader = '', term, also = '') =>
      same([term, is.term], [leader, is.leader]) &&
      is.role === 'follower' &&
      also.includes('steps') === (was.role === 'leader') &&
      also.includes('election') === was.role.toLowerCase().endsWith('candidate'),
  ],
  [
    'It has heard from no majority for too long, and steps down',
    ({ was, is }) => was.role === 'leader' && is.role === 'follower',
  ],
  [
    String.raw`It hears from (\w+), and restarts its election timer`,
    ({ is }, leader) => leader === is.leader,
  ],
  [
    String.raw`It rejects \w+: term (\d+) is over, and it is in term (\d+)`,
    ({ is, body }, old, term) => Number(old) < is.term && same([old, Number(body.term)], [term, is.term]),
  ],
  [
    String.raw`It rejects the entries of \w+: it lacks entry (\d+)`,
    ({ is }, index) => Number(index) > is.last,
  ],
  [
    String.raw`It rejects the entries of \w+: its entry (\d+) is of term (\d+), not of term (\d+)`,
    ({ is, body }, index, own, other) =>
      own !== other && same([own, is.terms[Number(index)]], [other, Number(body.prevLogTerm)]),
  ],
  [
    String.raw`It drops entry (\d+)(, and all after it)?: the leader has an entry of another term at that index`,
    ({ was, is }, index, rest?: string) =>
      (rest !== undefined) === was.last > Number(index) &&
      was.terms[Number(index)] !== is.terms[Number(index)],
  ],
  [
    `It (?:stores|appends) ${ENTRIES}(?: and sends it to the followers)?`,
    ({ was, is }, from, to = from, text?: string) =>
      same([to, is.last]) &&
      was.terms[Number(from)] !== is.terms[Number(from)] &&
      (text ?? is.texts[is.last]) === is.texts[is.last],
  ],
  [
    String.raw`It learns that (\w+) has entry (\d+), and counts (\d+) of the (\d+) replicas it needs`,
    ({ is, needs }, follower, index, has, of) =>
      same([index, is.peers[follower].match], [of, needs]) &&
      same([has, 1 + Object.values(is.peers).filter(({ match }) => match >= Number(index)).length]),
  ],
  [
    String.raw`It learns that \w+ has entry (\d+), which is committed already`,
    ({ was }, index) => Number(index) <= was.commit,
  ],
  [
    String.raw`It learns that \w+ has entry (\d+)\. A majority has it, but a leader may commit only an entry of its own term`,
    ({ is }, index) => is.commit < Number(index) && is.terms[Number(index)] < is.term,
  ],
  [
    String.raw`It learns that the log of (\w+) differs\. It retries from entry (\d+)`,
    ({ is, body }, follower, next) =>
      body.ok === false && Math.max(Number(next), is.snapshot + 1) === is.peers[follower].next,
  ],
  [
    `It (?:commits|learns that) ${ENTRIES}(?: (?:is|are) committed)?`,
    ({ was, is }, from, to = from) => same([from, was.commit + 1], [to, is.commit]),
  ],
  [
    String.raw`It (?:replaces its log up to entry (\d+) by a snapshot|installs the snapshot from \w+, up to entry (\d+))`,
    ({ was, is }, own?: string, taken?: string) =>
      Number(own ?? taken) > was.snapshot && Number(own ?? taken) <= is.snapshot,
  ],
];
const SENTENCES = CLAIMS.map(([pattern]) => new RegExp(`^(?:${pattern})\\.(?: |$)`));

/** The rest of a text from its first sentence that is unknown or untrue. @param used gets the claims that held */
function untrueIn(text: string, scene: Scene, used: Set<number>): string {
  let rest = text.replace(new RegExp(`(?<!for |of )\\{${scene.is.id}\\}`, 'g'), 'It').replace(/[{}]/g, '');
  while (rest !== '') {
    const place = SENTENCES.findIndex((sentence) => sentence.test(rest));
    const [whole, ...texts] = SENTENCES[place]?.exec(rest) ?? [];
    if (whole === undefined || !CLAIMS[place][1](scene, ...texts)) break;
    used.add(place);
    rest = rest.slice(whole.length);
  }
  return rest;
}

function hasChanged({ was, is }: Scene): boolean {
  const stateIn = ({ role, term, votedFor, votes, commit, last, lastTerm, snapshot, leader }: Seen) =>
    JSON.stringify([role, term, votedFor, votes, commit, last, lastTerm, snapshot, leader]);
  return stateIn(was) !== stateIn(is);
}

function problemsIn({ parts, inputs }: Schedule, used: Set<number>): string[] {
  const { sim } = runCluster(parts, inputs);
  const count = parts.servers ?? 5;
  const look = (): Seen[] => Array.from({ length: count }, (_, i) => seenOf(sim, i) ?? []).flat();
  const problems: string[] = [];
  let before = look();
  for (const { next, steps: heard, message } of eventsWithSteps(
    sim,
    runCluster(parts, inputs).sim,
    UNTIL_MS * MS,
  )) {
    const all =
      next.kind === 'input'
        ? look()
        : before.map((one, i) => (i === next.node ? (seenOf(sim, i) ?? one) : one));
    if (next.kind !== 'input' && next.node < count) {
      const { from = '', body = {} } = (message ?? {}) as Partial<Scene>;
      const scene = {
        was: before[next.node],
        is: all[next.node],
        all,
        before,
        from,
        body,
        needs: (count >> 1) + 1,
      };
      problems.push(...heard.map(({ says }) => untrueIn(says, scene, used)).filter((rest) => rest !== ''));
      const isStop = heard.some(({ isMinor }) => !isMinor);
      if (hasChanged(scene) && !isStop)
        problems.push(`${scene.is.id} changes without a step at ${next.atUs}`);
      if (
        isStop &&
        !hasChanged(scene) &&
        !/rejects|has entry|retries|would vote|repeats|times out/.test(heard[0].says)
      )
        problems.push(`nothing changes in: ${heard[0].says}`);
    }
    before = all;
  }
  return problems;
}

it('every sentence is true, every change is a step, and listening changes nothing', () => {
  const used = new Set<number>();
  const seeds = Array.from({ length: SEEDS }, (_, seed) => seed + 1);
  const schedules = [
    FIGURE_8,
    ...seeds.map((seed) => scheduleOf(seed, UNTIL_MS)),
    ...seeds.slice(0, SEEDS / 4).map(upheavalOf),
  ];
  expect(schedules.flatMap((schedule) => problemsIn(schedule, used)).slice(0, 8)).toEqual([]);
  expect(CLAIMS.filter((_, place) => !used.has(place)).map(([pattern]) => pattern)).toEqual([]);
}, 600_000);
