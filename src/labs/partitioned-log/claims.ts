import type { Claims, RunView } from '../../scenario/lab/types';
import { counted } from '../claim-words';

const BROKERS = ['b1', 'b2', 'b3'];

function sum(run: RunView, nodes: readonly string[], metric: string): number {
  return nodes.reduce((total, id) => total + run.count(`${id}.${metric}`), 0);
}

/** Number of records that were acknowledged but never took effect, at the end of the run. */
function lost(run: RunView): number {
  return run.count('producers.acknowledged') - run.count('results.effects');
}

const repeats = (run: RunView): number => run.count('results.repeats');

const writing: Claims = {
  'leader-crash': (run, other) => {
    const [own, all] = [run, other].map(lost);
    const cut = sum(run, BROKERS, 'acknowledgedLost');
    return {
      held: own >= 4 && own === cut && all === 0 && other.held('records-conserved'),
      says: `With acks=1, ${counted(own, 'record')} acknowledged and lost; with acks=all, ${all}.`,
    };
  },
  'too-few': (run, other) => {
    const [before, after, single] = [
      run.count('producers.acknowledged', 7, 9),
      ...[run, other].map((view) => view.count('producers.acknowledged', 11, 18)),
    ];
    const gone = Math.max(lost(run), lost(other));
    return {
      held: before > 15 && after === 0 && single > 60 && gone === 0 && run.count('errorsPerSec') === 0,
      says: `${counted(after, 'record')} acknowledged while two brokers were down, and ${single} with a minimum of one. ${gone} lost.`,
    };
  },
  unclean: (run, other) => {
    const [own, clean] = [run, other].map((view) => sum(view, BROKERS, 'acknowledgedLost'));
    const [written, waited] = [run, other].map((view) => view.count('producers.acknowledged', 12, 17));
    return {
      held:
        own > 20 &&
        clean === 0 &&
        written > 40 &&
        waited === 0 &&
        lost(other) === 0 &&
        !run.held('readable-records-stay') &&
        other.held('readable-records-stay'),
      says: `${counted(own, 'record')} truncated, ${lost(run)} of them before any consumer had read them. With in-sync replicas only it was ${clean}, and no record was written for a while.`,
    };
  },
  'sent-again': (run, other) => {
    const [own, once] = [run, other].map(repeats);
    const [late, inPlace] = [run, other].map((view) => view.count('results.outOfOrder'));
    return {
      held:
        own > 5 &&
        late > 0 &&
        once + inPlace === 0 &&
        sum(other, BROKERS, 'repeatsKeptOut') > 5 &&
        !run.held('keys-in-order') &&
        other.held('keys-in-order'),
      says: `${counted(own, 'record')} processed twice and ${late} out of order; with an idempotent producer, ${once} and ${inPlace}.`,
    };
  },
  'no-keys': (run, other) => {
    const [own, byKey] = [run, other].map((view) => view.count('results.outOfOrder'));
    return {
      held: own > 5 && byKey === 0 && !run.held('keys-in-order') && other.held('keys-in-order'),
      says: `${counted(own, 'record')} processed after a newer one with the same key; with partitions by key, ${byKey}.`,
    };
  },
};

const reading: Claims = {
  'consumer-crash': (run, other) => {
    const [again, missing] = [repeats(run), lost(run)];
    const [againFirst, missingFirst] = [repeats(other), lost(other)];
    return {
      held: again > 0 && missing === 0 && againFirst === 0 && missingFirst > 0,
      says: `${counted(again, 'record')} processed again and ${missing} lost; with the commit first, ${againFirst} and ${missingFirst}.`,
    };
  },
  zombie: (run, other) => {
    const [back, checked] = [run, other].map((view) => view.count('group.movedBack'));
    const [own, few] = [run, other].map(repeats);
    return {
      held:
        back > 0 &&
        checked === 0 &&
        own > 3 * few &&
        other.count('group.commitsRefused') > 0 &&
        !run.held('offsets-go-forward') &&
        other.held('offsets-go-forward'),
      says: `Offsets went back by ${back}, and ${counted(own, 'record')} were processed again; with the check, ${checked} and ${few}.`,
    };
  },
  'one-more': (run, other) => {
    const [all, some] = [run, other].map((view) => view.count('group.stopped', 6, 12));
    const [once, twice] = [run, other].map((view) => view.count('group.rounds', 6, 12));
    return {
      held: all === 6 && once === 1 && some === 1 && twice === 2,
      says: `${all} partitions stopped, in ${once} round; in a cooperative group, ${some} in ${twice} rounds.`,
    };
  },
  away: (run) => {
    const [most, after] = [run.mean('group.lag', 15.5, 16), run.mean('group.lag', 31, 34)];
    const written = run.count('producers.acknowledged', 6, 16);
    return {
      held: most > 120 && most < 200 && after < 20 && written > 120 && lost(run) < 20,
      says: `${most.toFixed(0)} records of lag, and 15 seconds later ${after.toFixed(0)}.`,
    };
  },
  hang: (run) => {
    const [hangs, sessions] = [run.count('c1.hangs'), run.count('group.sessionsEnded')];
    const [before, after] = [run.mean('group.lag', 10, 11), run.mean('group.lag', 20, 24)];
    return {
      held: hangs === 1 && sessions === 0 && run.lastSec('c1.hangs') > 10.9 && before > 2 * after,
      says: `c1 left the group after ${(run.lastSec('c1.hangs') - 6).toFixed(1)} s. The lag was ${before.toFixed(0)} records then, and ${after.toFixed(0)} at the end.`,
    };
  },
};

const keeping: Claims = {
  replay: (run) => {
    const [before, again] = [run.count('results.effects', 0, 12), repeats(run)];
    return {
      held: again > 0.95 * before && again < 1.05 * before && run.held('offsets-go-forward'),
      says: `${counted(before, 'record')} had been processed, and ${again} were processed again.`,
    };
  },
  compaction: (run, other) => {
    const [own, whole] = [run, other].map(repeats);
    return {
      held: own > 20 && own < whole / 2 && sum(run, BROKERS, 'compacted') > 0,
      says: `${counted(own, 'record')} read again, instead of ${whole}.`,
    };
  },
  'too-late': (run, other) => {
    const [own, kept] = [run, other].map(lost);
    return {
      held: own > 20 && kept === 0,
      says: `${counted(own, 'record')} deleted before they were read; with records kept for an hour, ${kept}.`,
    };
  },
};

export const claims: Claims = { ...writing, ...reading, ...keeping };
