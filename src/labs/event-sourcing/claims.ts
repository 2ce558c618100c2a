import type { Claims, RunView } from '../../scenario/lab/types';
import { counted, invariantResult } from '../claim-words';
import { LIMITS } from './experiments';

const INVARIANTS = [
  'replay-matches-live',
  'nothing-overlooked',
  'never-overdrawn',
  'answers-match-log',
  'projection-matches-log',
];

/** Tells whether every invariant of the lab was kept. */
function allHeld(run: RunView): boolean {
  return INVARIANTS.every((id) => run.held(id));
}

/** The larger value of a metric of both services. */
function ofServices(of: (id: string) => number): number {
  return Math.max(of('service-1'), of('service-2'));
}

/** Events replayed for a load or for a read of the past, on average over both services. */
function meanReplayed(run: RunView): number {
  return (run.mean('service-1.eventsReplayed') + run.mean('service-2.eventsReplayed')) / 2;
}

export const claims: Claims = {
  'two-writers': (run, other) => {
    const [own, instead] = [run, other].map((view) => view.count('store.conflicts'));
    const failed = run.count('errorsPerSec');
    return {
      held:
        own > LIMITS.twoWritersConflicts &&
        allHeld(run) &&
        failed === 0 &&
        instead === 0 &&
        !other.held('nothing-overlooked') &&
        !other.held('never-overdrawn'),
      says:
        `${own} appends were rejected, ${counted(failed, 'request')} failed, and ` +
        `${allHeld(run) ? 'every invariant held' : 'an invariant was violated'}. Without an expected version ` +
        `${instead} were rejected, ${other.held('nothing-overlooked') ? 'no update was' : 'updates were'} lost, and ` +
        `${other.held('never-overdrawn') ? 'no' : 'an'} account was overdrawn.`,
    };
  },
  overdraft: (run) => {
    const [refused, accepted] = ['users.refused', 'users.accepted'].map((metric) =>
      run.count(metric, 20, 40),
    );
    return {
      held: refused > accepted && allHeld(run),
      says: `In the second half ${refused} commands were rejected and ${accepted} accepted. “Responses match the log” was ${invariantResult(run.held('answers-match-log'))}.`,
    };
  },
  crash: (run, other) => {
    const [replayed, instead] = [run, other].map((view) =>
      ofServices((id) => view.quantile(`${id}.eventsReplayed`, 1, 11, 20)),
    );
    const [slow, slower] = [run, other].map((view) => view.quantile('responseTimeMs', 0.99, 11, 20));
    return {
      held:
        replayed < LIMITS.recoveryEvents &&
        instead >= 1000 &&
        slower > slow + 1000 &&
        allHeld(run) &&
        allHeld(other),
      says: `At most ${replayed.toFixed(0)} events were replayed, and p99 was ${slow.toFixed(0)} ms; without snapshots ${instead.toFixed(0)} and ${slower.toFixed(0)} ms.`,
    };
  },
  'time-travel': (run, other) => {
    const [own, instead] = [run, other].map(meanReplayed);
    return {
      held:
        own < LIMITS.snapshotQueryEvents &&
        instead > LIMITS.fullQueryEvents &&
        allHeld(run) &&
        allHeld(other),
      says: `A temporal query replayed ${own.toFixed(1)} events, and ${instead.toFixed(1)} without snapshots. “Responses match the log” was ${invariantResult(run.held('answers-match-log') && other.held('answers-match-log'))}.`,
    };
  },
  'old-events': (run, other) => {
    const [own, instead] = [run, other].map((view) => view.count('users.refused'));
    return {
      held: allHeld(run) && !other.held('replay-matches-live') && instead > own + 2 && instead > 15,
      says: `${own} commands were rejected with upcasters, and ${instead} without. “A replay gives the same state” was ${invariantResult(run.held('replay-matches-live'))}, and ${invariantResult(other.held('replay-matches-live'))} without.`,
    };
  },
  'one-writer': (run, other) => {
    const [own, instead] = [run, other].map((view) => view.count('store.conflicts'));
    const [fast, slow] = [run, other].map((view) => view.quantile('responseTimeMs', 0.99, 5, 30));
    return {
      held: own === 0 && instead > LIMITS.anyWriterConflicts && slow > fast,
      says: `${own} appends were rejected, and p99 was ${fast.toFixed(0)} ms; with any service ${instead}, and ${slow.toFixed(0)} ms.`,
    };
  },
  'read-model-crash': (run, other) => {
    const behind = run.mean('balances.lag', 16.5, 16.7);
    const after = run.mean('balances.lag', 25, 30);
    return {
      held:
        behind > 24 &&
        after < 10 &&
        allHeld(run) &&
        !other.held('projection-matches-log') &&
        other.held('never-overdrawn'),
      says: `The read model was ${behind.toFixed(0)} events behind after the crash and ${after.toFixed(0)} at the end, and ${run.held('projection-matches-log') ? 'correct' : 'wrong'}. With its position saved first it was ${other.held('projection-matches-log') ? 'correct' : 'wrong'}.`,
    };
  },
  rebuild: (run) => {
    const lag = (fromSec: number, toSec: number): number => run.mean('balances.lag', fromSec, toSec);
    const [before, after] = [lag(4, 8), lag(14, 20)];
    const during = Math.min(
      ...Array.from({ length: 10 }, (_, tenth) => lag(8 + tenth / 10, 8.1 + tenth / 10)),
    );
    return {
      held:
        before < 10 &&
        during > LIMITS.rebuildLagEvents &&
        after < 10 &&
        allHeld(run) &&
        run.count('errorsPerSec') === 0,
      says: `The read model was ${before.toFixed(0)} events behind before the rebuild, at least ${during.toFixed(0)} in its first second and ${after.toFixed(0)} after it. Its balances were ${run.held('projection-matches-log') ? 'correct' : 'wrong'} at every position.`,
    };
  },
  'without-event': (run, other) => {
    const [own, instead] = [run, other].map((view) => view.held('replay-matches-live'));
    return {
      held: !own && instead,
      says: `“A replay gives the same state” was ${invariantResult(own)}, and ${invariantResult(instead)} when every change is an event.`,
    };
  },
  'snapshot-version': (run, other) => {
    const [own, instead] = [run, other].map((view) => view.held('never-overdrawn'));
    return {
      held: !own && !run.held('replay-matches-live') && instead && allHeld(other),
      says: `“No account is overdrawn” was ${invariantResult(own)}, and ${invariantResult(instead)} with a version.`,
    };
  },
};
