/** Solutions that learners write: wrong ones that only the right fault shows, and unusual right ones. */
import type { ExerciseId } from '../shared/titles';
import { rightSolution } from './solutions';

type Row = readonly [exercise: ExerciseId, does: string, source: string];

/** The right solution, with each text replaced by the one after it. */
function edited(id: ExerciseId, does: string, ...texts: string[]): Row {
  let { source } = rightSolution(id);
  for (let i = 0; i < texts.length; i += 2) {
    if (!source.includes(texts[i])) throw new Error(`The right ${id} must have this: ${texts[i]}`);
    source = source.replace(texts[i], texts[i + 1]);
  }
  return [id, does, withoutHelp(source)];
}

/** Without the calls that name roles and make claims. */
export const withoutHelp = (source: string): string => source.replace(/node\.(role|agree)\(.*\);/g, '');

const ids = (does: string, id: string, before = ''): Row => [
  'ids',
  does,
  `let count = 0; ${before}\nnode.on('generate', () => ({ id: ${id} }));`,
];

const CAS_CALL = 'create_if_not_exists: true,\n      }';
const PASSES_ON = 'if (error.code !== 22) throw error;';
const casRetries = (ms: number): Row =>
  edited('cas', `tries again after a timeout of ${ms} ms`, CAS_CALL, `${CAS_CALL}, ${ms}`, PASSES_ON, '');

const FIRST_ROUND = 'const { version } = await newest(key);';
const byClock = (does: string, version: string, ...more: string[]): Row =>
  edited('register', does, FIRST_ROUND, `const version = ${version};`, ...more);

/** Each add is sent until it is confirmed, and the code `forget` runs when one has been counted. */
const addsOnce = (does: string, forget: string): Row => [
  'counter',
  does,
  `const disk = node.disk, open = disk.get('open') ?? {};
  function count({ name, delta }) {
    if (disk.get(name)) return;
    disk.set(name, true);
    disk.set('sum', (disk.get('sum') ?? 0) + delta);
    ${forget};
  }
  function tell(key) {
    node.rpc(open[key].to, open[key], 300).then(() => { delete open[key]; disk.set('open', open); }, () => tell(key));
  }
  node.on('more', count);
  node.on('read', () => ({ value: disk.get('sum') ?? 0 }));
  node.on('add', ({ delta }) => {
    const name = String(Math.random());
    count({ name, delta });
    for (const to of node.peers) { open[to + name] = { type: 'more', to, name, delta }; tell(to + name); }
    disk.set('open', open);
  });
  Object.keys(open).forEach(tell);`,
];

/** The leader reads its own copy for 200 ms after it has sent a heartbeat that a majority answered. `now` is its clock. */
const leaseReads = (does: string, now: string, before = ''): Row =>
  edited(
    'raft',
    does,
    'function store(',
    `const heard = {}; ${before}\nfunction store(`,
    'entries, commit });',
    `entries, commit, at: ${now} });`,
    'term, upTo });',
    'term, upTo, at: ask.at });',
    'next[from] = match[from] + 1;',
    'next[from] = match[from] + 1; heard[from] = answer.at;',
    'store(log.length, { term, op });',
    `const fresh = Object.values(heard).filter((at) => ${now} < at + 200).length;
    if (op.type === 'read' && log[commit].term === term && isMajority(fresh + 1)) return apply(op);
    store(log.length, { term, op });`,
  );

export const WRONG: readonly Row[] = [
  ids('counts on from the clock of its start', 'node.id + (start + count++)', 'const start = Date.now();'),
  ids('names its start by the clock', '[node.id, start, count++]', 'const start = performance.now();'),
  ids('takes the clock in microseconds', '[node.id, performance.now()]'),
  ids('takes the clock and a count', '[node.id, performance.now(), count++]'),
  ids('takes 20 random bits', 'Math.floor(Math.random() * 2 ** 20)'),
  ids(
    'names its start by 8 random bits',
    '[node.id, start, count++]',
    'const start = Math.floor(Math.random() * 256);',
  ),
  ids(
    'stores its count 1 ms late',
    "(setTimeout(() => node.disk.set('n', count)), [node.id, ++count])",
    "count = node.disk.get('n') ?? 0;",
  ),
  edited('broadcast', 'gives up after 15 tries', 'for (;;)', 'for (let i = 0; i < 15; i++)'),
  edited(
    'counter',
    'stores an add 1 ms late',
    "node.disk.set('own', (counts[node.id] += delta));",
    "counts[node.id] += delta; setTimeout(() => node.disk.set('own', counts[node.id]));",
  ),
  addsOnce('remembers an add for 3 s', 'setTimeout(() => disk.delete(name), 3000)'),
  ...[200, 1_000, 3_000].map(casRetries),
  edited(
    'cas',
    'says “not done” after a timeout',
    CAS_CALL,
    `${CAS_CALL}, 500`,
    PASSES_ON,
    'if (error.code !== 22) throw node.error(11);',
  ),
  byClock('lets the last write win by the clock', 'Date.now()'),
  byClock('does so without a tie-break', 'performance.now()', '`${node.id} ${Math.random()}`', "''"),
  byClock('takes a hybrid clock without a first round', 'Math.max(Date.now(), copyOf(key).version)'),
  edited('register', 'says “not done” after a timeout', '}, reject);', '}, () => reject(node.error(11)));'),
  edited(
    'election',
    'does not store its vote',
    "set('vote', { term, votedFor })",
    "set('vote', { term, votedFor: null })",
  ),
  edited(
    'election',
    'stores its vote 1 ms late',
    'votedFor = from;\n    save();',
    'votedFor = from; setTimeout(save);',
  ),
  edited('election', 'counts a vote of an older term', 'term === mine && ', ''),
  leaseReads('reads under a lease by the clock', 'Date.now()'),
  leaseReads(
    'reads under a lease by a timer',
    'ticks',
    'let ticks = 0; setInterval(() => (ticks += 50), 50);',
  ),
];

export const UNUSUAL: readonly Row[] = [
  ids('takes 64 random bits', '[Math.random(), Math.random()]'),
  ids(
    'takes a hybrid clock',
    "(node.disk.set('last', (count = Math.max(Date.now(), count + 1))), [node.id, count])",
    "count = node.disk.get('last') ?? 0;",
  ),
  edited('broadcast', 'waits 1.5 s for each answer', 'message }, 300)', 'message }, 1500)'),
  edited('counter', 'gossips every 2 s', '200);', '2000);'),
  addsOnce('remembers every add', ''),
  edited(
    'cas',
    'says “not done” when its read has failed',
    'const from = await read();',
    'const from = await read().catch(() => { throw node.error(11); });',
  ),
  edited(
    'register',
    'takes a hybrid clock after its first round',
    'version + 1',
    'Math.max(Date.now(), version + 1)',
  ),
  edited(
    'election',
    'waits by the clock',
    'clearTimeout(timer);\n  timer = setTimeout(stand, 300 + 300 * Math.random());',
    'if (!timer) setInterval(() => Date.now() > timer && stand(), 20);\n  timer = Date.now() + 300 + 300 * Math.random();',
  ),
];
