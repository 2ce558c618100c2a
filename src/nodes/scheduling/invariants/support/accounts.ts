/** An observer's account of each due time: what the job store has noted, and what has taken effect. */
import { diskOf, stateOf, US_PER_S, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import {
  dueOf,
  dueTimes,
  localAt,
  timeText,
  type CatchUp,
  type Job,
} from '../../../../patterns/scheduling/index';
import { tally } from '../../../../patterns/work-queue/index';
import { blame, mark, type Trail } from '../../../toolkit/checks/trail';
import { booksOf } from '../../../work-queue/invariants/support/queue';
import { JOB_STORE, RESULT_STORAGE, SCHEDULER } from '../../kinds';
import type { Fate, Totals } from '../../view';

export interface Account {
  job: Job;
  /** Due times up to this instant have been judged. */
  through: number;
  /** The newest due times that have a fate, and those with a refused launch. */
  fates: Map<number, Fate>;
  refused: number[];
  /** The newest missed due times for which a later run was launched. */
  merged: number[];
  /** The whole minutes by which the newest late runs were late. */
  delays: Map<number, number>;
  /** Due times that have the first note and no effect, with whether they have the second note too. */
  awaited: Map<number, boolean>;
  totals: Totals;
}

export interface Accounts {
  start: number;
  nowUs: number;
  jobs: Map<string, Account>;
  /** The rules of the newest leader. */
  catchUp: CatchUp;
  forbidsOverlap: boolean;
  /** The awaited runs that are noted as launched. */
  underWay: number;
  /** The newest changes of the leader, the oldest first. An empty name stands for nobody. */
  leaders: { leader: string; sinceUs: number }[];
  /** By index of a node: the number of its newest note or effect. */
  seen: Map<number, number>;
  broken: string;
  trail: Trail;
}

/** Minutes: more than the board shows. */
const KEPT = 90;

function keep<V>(newest: Map<number, V>, key: number, value: V): void {
  newest.set(key, value);
  for (const old of newest.keys()) {
    if (old > key - KEPT) break;
    newest.delete(old);
  }
}

export function totalsOf(accounts: readonly Account[]): Totals {
  const sum = { ran: 0, late: 0, skipped: 0, replaced: 0, missed: 0, lost: 0, double: 0 };
  const names = Object.keys(sum) as (keyof Totals)[];
  for (const { totals } of accounts) for (const name of names) sum[name] += totals[name];
  return sum;
}

function keyOf({ job }: Account, due: number): string {
  return `${job.name} ${due}`;
}

function lose(all: Accounts, world: SeenWorld, account: Account, due: number, why: string): void {
  account.totals.lost++;
  keep(account.fates, due, 'lost');
  const time = timeText('dailyAt' in account.job ? account.job.dailyAt : localAt(due));
  all.broken ||= `The job ${account.job.name} of ${time} is lost: ${why}.`;
  blame(all.trail, world, keyOf(account, due));
}

/** Judges the due times up to an instant, none of which is launched. The newest `missed` of them have been counted. */
function passOver(all: Accounts, world: SeenWorld, account: Account, upTo: number, missed: number): void {
  const times = dueTimes(account.job, account.through, upTo);
  for (const [index, due] of times.entries()) {
    if (index < times.length - missed)
      lose(all, world, account, due, 'it was neither run nor counted as missed');
    else if (due > upTo - KEPT) keep(account.fates, due, 'missed');
  }
  account.totals.missed += missed;
  account.through = Math.max(account.through, upTo);
}

function isNew({ seen }: Accounts, { index }: SeenNode, { number }: { number: number }): boolean {
  if (seen.get(index) === number) return false;
  seen.set(index, number);
  return true;
}

function readNotes(all: Accounts, world: SeenWorld, node: SeenNode): void {
  const disk = diskOf(node, JOB_STORE);
  if (disk === null) return;
  if (all.jobs.size === 0) {
    all.start = disk.start;
    for (const { job } of disk.notes) {
      const totals = totalsOf([]);
      all.jobs.set(job.name, {
        job,
        through: disk.start,
        fates: new Map(),
        refused: [],
        merged: [],
        delays: new Map(),
        awaited: new Map(),
        totals,
      });
    }
  }
  const { latest } = disk;
  const account = all.jobs.get(latest?.job ?? '');
  if (latest === null || account === undefined || !isNew(all, node, latest)) return;
  const { step, due } = latest;
  mark(all.trail, world, keyOf(account, due));
  if (step !== null) {
    if (all.catchUp === 'latest' && step.last === 'launched' && step.missed > 0)
      account.merged = [...account.merged, ...dueTimes(account.job, account.through, due - 1)].slice(-KEPT);
    passOver(all, world, account, step.last === 'missed' ? due : due - 1, step.missed);
    account.through = Math.max(account.through, due);
    if (step.last === 'launched') account.awaited.set(due, false);
    else if (step.last === 'skipped') {
      account.totals.skipped++;
      keep(account.fates, due, 'skipped');
    }
  } else if (account.awaited.has(due)) {
    account.awaited.set(due, true);
    all.underWay++;
  }
}

function readEffects(all: Accounts, { nowUs }: SeenWorld, node: SeenNode): void {
  const latest = diskOf(node, RESULT_STORAGE)?.latest;
  const account = all.jobs.get(latest?.job.name ?? '');
  if (!latest || account === undefined || !isNew(all, node, latest)) return;
  const { fate, job, due } = latest;
  if (fate === 'refused') {
    account.refused = [...account.refused.slice(-KEPT), due];
    return;
  }
  if (fate !== 'replaced') account.totals.ran++;
  if (fate !== 'onTime') account.totals[fate]++;
  keep(account.fates, due, fate);
  if (fate === 'late') keep(account.delays, due, all.start + Math.floor(nowUs / US_PER_S) - due);
  if (fate === 'double') keep(account.fates, dueOf(job, due), fate);
  if (account.awaited.get(due) === true) all.underWay--;
  account.awaited.delete(due);
}

/** A leader may believe that it has handled a time, although the job was due by the rule and has no note. */
function readLanes(all: Accounts, world: SeenWorld, node: SeenNode): void {
  for (const { job, through } of stateOf(node, SCHEDULER)?.lanes?.values() ?? []) {
    const account = all.jobs.get(job.name);
    if (account !== undefined && through > account.through) passOver(all, world, account, through, 0);
  }
}

/** A run that is noted as launched must be in a queue until it takes effect. */
function checkQueues(all: Accounts, world: SeenWorld): void {
  if (all.underWay === 0) return;
  for (const node of world.nodes) {
    const books = booksOf(node);
    if (books === null) continue;
    const { waiting, postponed, out, dead } = tally(books);
    if (waiting + postponed + out + dead > 0) return;
  }
  for (const account of all.jobs.values()) {
    for (const [due, isLaunched] of account.awaited) {
      if (!isLaunched) continue;
      account.awaited.delete(due);
      lose(all, world, account, due, 'it is recorded as launched, but no queue has it');
    }
  }
  all.underWay = 0;
}

/** Brings the accounts up to date. @param changed the nodes that may have changed */
export function readAccounts(all: Accounts, world: SeenWorld, changed: readonly SeenNode[]): void {
  for (const node of all.jobs.size === 0 ? world.nodes : changed) readNotes(all, world, node);
  for (const node of changed) {
    readEffects(all, world, node);
    readLanes(all, world, node);
  }
  checkQueues(all, world);
  all.nowUs = world.nowUs;
  const leader = world.nodes.find((node) => node.pauses === 0 && stateOf(node, SCHEDULER)?.lanes);
  // A scheduler that cannot read the job store launches nothing, but it holds the lease all the same.
  const holder = world.nodes.find(
    (node) => node.up && node.pauses === 0 && stateOf(node, SCHEDULER)?.leasing.lease.mode === 'holding',
  );
  const id = (leader ?? holder)?.id ?? '';
  if (all.leaders.at(-1)?.leader !== id)
    all.leaders = [...all.leaders.slice(-KEPT), { leader: id, sinceUs: world.nowUs }];
  if (!leader) return;
  all.catchUp = leader.params.catchUp as CatchUp;
  all.forbidsOverlap = leader.params.overlap === 'forbid' && leader.params.randomNames !== true;
}
