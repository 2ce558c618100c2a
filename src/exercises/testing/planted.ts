/** Subtle bugs, each a small change of the right Raft. */
import type { Program } from '../../scenario/system/types';
import { js, rightSolution } from './solutions';

export const PLANTED = {
  'commits an entry of an older term by counting copies': [
    'if (log[index].term === term) commitTo',
    'commitTo',
  ],
  'votes for any log': [' && isCurrent;', ';'],
  'votes for the longer log, whatever its term': [
    'ask.lastTerm > lastTerm || (ask.lastTerm === lastTerm && ask.last >= log.length - 1)',
    'ask.last >= log.length - 1',
  ],
  'votes for a shorter log of the same term': [' && ask.last >= log.length - 1', ''],
  'does not store its vote': ['votedFor = from;\n    save();', 'votedFor = from;'],
  'does not store its term': ["set('vote', { term, votedFor })", "set('vote', { term: 0, votedFor })"],
  'stores an entry only after it has answered': [
    "node.disk.set('length', log.length);",
    "setTimeout(() => node.disk.set('length', log.length), 50);",
  ],
  'cuts its log without a conflict': ['if (log[ask.before + 1 + i]?.term !== entry.term) store', 'store'],
  'keeps an entry that conflicts': [
    'log[ask.before + 1 + i]?.term !== entry.term',
    '!log[ask.before + 1 + i]',
  ],
  'does not compare the term of the entry before': [
    'log[ask.before]?.term !== ask.beforeTerm',
    '!log[ask.before]',
  ],
  'commits past the last new entry': ['Math.min(ask.commit, upTo)', 'Math.min(ask.commit, log.length - 1)'],
  'follows a leader of an older term': [
    "if (ask.term < term) return node.send(from, { type: 'appended', term });",
    '',
  ],
  'counts a vote of an older term': ['term === mine && ', ''],
  'counts a copy that was confirmed in an older term': ['answer.term !== term || ', ''],
  'takes a late answer for one to its newest entries': [
    'Math.max(match[from], answer.upTo)',
    'log.length - 1',
  ],
  'answers reads from its own copy': [
    'store(log.length, { term, op });',
    "if (op.type === 'read') return apply(op);\n  store(log.length, { term, op });",
  ],
  'answers a client whose entry was replaced': [' && client.term === entry?.term', ''],
  'carries out a duplicate request': ['handled.add(name);', ''],
} as const;

export type PlantedBug = keyof typeof PLANTED;

export function raftWith(bug: PlantedBug): Program {
  const [right, wrong] = PLANTED[bug];
  const parts = rightSolution('raft').source.split(right);
  if (parts.length !== 2) throw new Error(`The right Raft must have this exactly once: ${right}`);
  return js(parts.join(wrong));
}
