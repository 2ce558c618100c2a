import type { Experiment } from '../../scenario/lab/types';
import { fencing, redlock } from './variants';

/** In one update of five the client pauses for a little longer than the lock lasts. */
const PAUSES = { 'clients.stallRatio': 0.2, 'clients.stallMs': 2200 };

export const experiments: readonly Experiment[] = [
  {
    id: 'pause',
    title: 'The holder pauses',
    expect:
      'Client c1 pauses before its write for longer than the TTL of its lock. Fencing rejects the write, and no update is lost. Without fencing the write overwrites the updates of other clients.',
    inputs: ['5s do c1 stall'],
    beside: { title: 'without fencing', knobs: { 'storage.ignoresTokens': true } },
    untilSec: 14,
    nodes: ['c1', 'storage'],
  },
  {
    id: 'dies',
    title: 'The holder crashes',
    expect:
      'Client c1 crashes with the lock. The others wait until the lock expires, and continue. When c1 sends an expiry time instead of a duration, the lock never expires, and no client gets it again.',
    // The lock is not fair, so the others rest until c1 has it. c1 crashes within the TTL.
    inputs: ['3s spike c2 0x 3.5s', '3s spike c3 0x 3.5s', '5s do c1 stall', '6.5s crash c1'],
    beside: { title: 'sends an expiry time', knobs: { 'clients.sendsInstant': true } },
    untilSec: 30,
    pace: 2,
    nodes: ['c1', 'l1'],
  },
  {
    id: 'blind',
    title: 'Release another client’s lock',
    expect:
      'A late client releases the lock without checking the owner. The lock belongs to another client, and then two hold it at once. When the owner is checked, that never happens.',
    knobs: { ...PAUSES, 'clients.freesBlindly': true },
    beside: { title: 'checks the owner', knobs: { 'clients.freesBlindly': false } },
    untilSec: 30,
    pace: 2,
    nodes: ['l1'],
  },
  {
    id: 'reads',
    title: 'Between read and write',
    expect:
      'Only writes raise the storage’s highest token. So a late write is accepted after the next holder has read, and the next holder overwrites it. When reads raise the token too, no update is lost.',
    knobs: { ...PAUSES, 'clients.workMs': 600, 'storage.readsDoNotCount': true },
    beside: { title: 'reads raise it too', knobs: { 'storage.readsDoNotCount': false } },
    untilSec: 60,
    pace: 4,
    nodes: ['storage'],
  },
  {
    id: 'clock',
    title: 'Check the clock before a write',
    expect:
      'Clients check their clock before they write. They still lose updates when they pause after the check. With fencing no update is lost.',
    knobs: { ...PAUSES, 'clients.minds': true, 'storage.ignoresTokens': true },
    beside: { title: 'with fencing', knobs: fencing.knobs },
    untilSec: 30,
    pace: 2,
    nodes: ['storage'],
  },
  {
    id: 'long-work',
    title: 'Work that outlasts the lock',
    expect:
      'The work takes longer than the lock’s TTL, so clients that do not renew it complete almost no update. When they write, another client has the lock, and fencing rejects them.',
    knobs: { 'clients.workMs': 2500, 'clients.renews': false, 'clients.patienceMs': 30_000 },
    beside: { title: 'with renewal', knobs: { 'clients.renews': true } },
    untilSec: 60,
    pace: 4,
    nodes: ['c1'],
  },
  {
    id: 'forgets',
    title: 'A lock server without a disk',
    expect:
      'A lock server without a disk crashes three times. It forgets its locks, so two clients hold the lock at once. Its tokens start at 1 again, and the storage rejects them. With a disk neither happens.',
    knobs: { 'locks.forgets': true, 'clients.workMs': 1200, 'clients.renews': false },
    inputs: [10, 12, 14].map((at) => `${at}s..${at}.1s crash l1`),
    beside: { title: 'with a disk', knobs: { 'locks.forgets': false } },
    untilSec: 20,
    nodes: ['l1'],
  },
  {
    id: 'five',
    title: 'One of five lock servers crashes',
    expect:
      'With five lock servers updates continue after the crash of one. With a single server no update completes until it restarts.',
    knobs: redlock.knobs,
    inputs: ['5s..15s crash l1'],
    beside: { title: 'one server', knobs: { 'locks.present': 1 } },
    untilSec: 20,
    nodes: ['l1'],
  },
  {
    id: 'jump',
    title: 'A clock jumps',
    expect:
      'Three of five lock servers grant the lock to c1. The clock of one of them jumps ahead and back, and then three grant it to c2 too. Two clients hold the lock, and there is no token to tell them apart.',
    knobs: { ...redlock.knobs, 'clients.workMs': 900, 'clients.trustMs': 1900 },
    inputs: [
      '1ms partition c1 | l4,l5',
      '1ms partition c2 | l2,l3',
      '1ms spike c3 0x 20s',
      ...[5, 8, 11].map((at) => `${at}s..${at + 1}s skew l1 +3s`),
    ],
    untilSec: 20,
    nodes: ['l1'],
  },
];
