/** Programs that go wrong some time after an unknown outcome, or in a restart after replacing stored state. */
import { withoutHelp } from './others';
import { changed } from './wrong';

const CHARGE = "await node.rpc('bank', { type: 'charge', order, amount })";
const PENDING = "if (value === 'running') throw node.error(11, 'still running');";
const FREE = "ask({ type: 'cas', key: order, from: 'running', to: 'new' })";

/** The right payment, which runs `onTimeout` when the bank has not responded, and `onRetry` when it finds a claim. */
const payment = (onTimeout: string, onRetry = ''): string =>
  changed(
    'payment',
    [CHARGE, `${CHARGE}.catch(async (error) => {\n${onTimeout};\nthrow error; })`],
    [PENDING, `${onRetry}\nif (!/^r\\d/.test(value)) throw node.error(11);`],
  );

/** Ways to free a claim `ms` after the bank timed out. */
export const FREES_CLAIM = {
  'with a timer': (ms: number): string => payment(`setTimeout(() => ${FREE}, ${ms})`),
  'when a retry finds it expired': (ms: number): string =>
    payment(
      `await ask({ type: 'write', key: order, value: { until: Date.now() + ${ms} } })`,
      `if (Date.now() > value.until) {
        await ask({ type: 'cas', key: order, from: value, to: 'running' });
        return ${CHARGE};
      }`,
    ),
  'when a retry reaches the same node': (ms: number): string =>
    `const due = new Map();\n${payment(
      `due.set(order, Date.now() + ${ms})`,
      `if (Date.now() > due.get(order)) await ${FREE};`,
    )}`,
  'in a periodic sweep': (ms: number): string => `const due = new Map();
    ${payment(`due.set(order, Date.now() + ${ms})`)}
    setInterval(() => {
      for (const [order, at] of due) if (Date.now() > at && due.delete(order)) ${FREE};
    }, 250);`,
};

/** The right Raft with another storage of its log, and without the claims that would give a bug away. */
const raft = (load: string, save: string): string =>
  withoutHelp(
    changed('raft', [/for \(let i = 1; i < \(node\.disk.*/, load], [/node\.disk\.set\(`entry.*\n.*/, save]),
  );

/** Ways to store a log. With `cuts` they are right; without, a conflict shortens the log only in memory. */
export const STORES_LOG = {
  'as entries and a length': (cuts: boolean): string =>
    raft(
      "for (let i = 1; i < (node.disk.get('length') ?? 1); i++) log.push(node.disk.get('entry ' + i));",
      `node.disk.set('entry ' + index, entry);
      if (${cuts} || log.length > (node.disk.get('length') ?? 1)) node.disk.set('length', log.length);`,
    ),
  'as entries up to a gap': (cuts: boolean): string =>
    raft(
      "while (node.disk.get('entry ' + log.length)) log.push(node.disk.get('entry ' + log.length));",
      `node.disk.set('entry ' + index, entry);
      for (let i = index + 1; ${cuts} && node.disk.get('entry ' + i); i++) node.disk.delete('entry ' + i);`,
    ),
  'as one array': (cuts: boolean): string =>
    raft(
      "log.push(...(node.disk.get('log') ?? []).slice(1)); let saved = log.length;",
      `if (${cuts} || log.length > saved) { node.disk.set('log', log); saved = log.length; }`,
    ),
  'as a journal': (cuts: boolean): string =>
    raft(
      `let records = 0;
      for (let record; (record = node.disk.get('record ' + records)); records++) {
        if (${cuts}) log.length = record.index;
        log[record.index] = record.entry;
      }`,
      "node.disk.set('record ' + records++, { index, entry });",
    ),
};
