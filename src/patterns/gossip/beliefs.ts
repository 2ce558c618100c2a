/** How a member changes its list: by news, by its own failed probes, and when a suspicion ends. */
import { changeOf, nextState } from '../machine/index';
import { compiled, type StandingEvent } from './machine';
import { judgeOwnHealth, living, type Suspicion, type Turn } from './member';
import { beliefOf, type Belief } from './messages';
import { confirmationsWanted, suspicionPeriods } from './suspicion';

const HEARD = { alive: 'heardAlive', suspected: 'heardSuspected', dead: 'heardDead' } as const;
/** The mistake of forgetting the dead happens after so many periods. */
const FORGET_PERIODS = 5;

/** [GS3] Takes in news. @returns false when the list has something newer */
export function learn(turn: Turn, news: Belief): boolean {
  const { member, settings } = turn;
  if (news.about === member.id) return refute(turn, news);
  const known = member.list.get(news.about);
  // Otherwise the news of a death would bring the forgotten entry back, again and again.
  if (!known && !settings.remembersDead && news.standing !== 'alive') return true;
  const ahead = news.incarnation - (known?.incarnation ?? 0);
  if (move(turn, { type: HEARD[news.standing], ahead }, news)) return true;
  if (ahead !== 0 || known?.standing !== news.standing) return false;
  if (known.standing === 'suspected') confirm(turn, known, news.accusers);
  return true;
}

/** [GS4] Only the member itself raises its incarnation. Every message that it sends carries the number. */
function refute(turn: Turn, { standing, incarnation }: Belief): true {
  const { durable } = turn.member;
  if (standing !== 'alive' && incarnation === durable.incarnation) {
    durable.incarnation++;
    judgeOwnHealth(turn, 1);
    turn.effects.push({ do: 'refute', standing });
  }
  return true;
}

/** [GS2] The member's own probe has failed. It says nothing of an incarnation that has come since. */
export function accuse(turn: Turn, target: string, incarnation: number): void {
  const { member, settings } = turn;
  const known = member.list.get(target);
  if (known?.incarnation !== incarnation) return;
  if (known.standing === 'suspected') confirm(turn, known, [member.id]);
  else {
    const event = { type: 'probeFailed', suspectsFirst: settings.suspectsFirst } as const;
    move(turn, event, beliefOf(target, 'suspected', incarnation, [member.id]));
  }
}

/** Gives an event to the machine of one entry. A change is news for the others. @returns whether it had an edge */
function move(turn: Turn, event: StandingEvent, { about, incarnation, accusers }: Belief): boolean {
  const { member, settings, effects } = turn;
  const from = member.list.get(about)?.standing ?? 'unknown';
  const step = nextState(compiled, from, event);
  if (!step.taken) return false;
  const { to } = step;
  effects.push({ do: 'change', about, change: changeOf(from, event, step) });
  member.suspicions.delete(about);
  if (to === 'unknown') {
    member.list.delete(about);
    member.fresh.delete(about);
    return true;
  }
  member.list.set(about, beliefOf(about, to, incarnation, to === 'suspected' ? accusers : []));
  member.fresh.set(about, 0);
  if (to === 'suspected') beginSuspicion(turn, about);
  if (to === 'dead' && !settings.remembersDead)
    effects.push({
      do: 'timer',
      afterMs: FORGET_PERIODS * settings.periodMs,
      timer: { name: 'forget', about },
    });
  return true;
}

/** The member first waits the shortest time. Without enough confirmations it then waits on, step by step. */
function beginSuspicion(turn: Turn, about: string): void {
  const { member, settings } = turn;
  const members = living(member).length + 1;
  const waitsAsFor = confirmationsWanted(settings.suspicionFactor, members);
  const suspicion = { number: ++member.numbered, members, waitsAsFor };
  member.suspicions.set(about, suspicion);
  wait(turn, about, suspicion, 0);
}

function periodsOf({ settings }: Turn, { members, waitsAsFor }: Suspicion): number {
  return suspicionPeriods(settings.suspicionFactor, members, waitsAsFor);
}

function wait(turn: Turn, about: string, suspicion: Suspicion, waitedPeriods: number): void {
  const afterMs = (periodsOf(turn, suspicion) - waitedPeriods) * turn.settings.periodMs;
  turn.effects.push({ do: 'timer', afterMs, timer: { name: 'suspicion', number: suspicion.number, about } });
}

/** [GS5] Further accusers shorten a suspicion. It ends at once when the shorter time has passed. */
function confirm(turn: Turn, known: Belief, others: readonly string[]): void {
  const { member, settings } = turn;
  const { about, incarnation } = known;
  const suspicion = member.suspicions.get(about);
  if (!suspicion) return;
  const most = 1 + confirmationsWanted(settings.suspicionFactor, suspicion.members);
  const accusers = [...new Set([...known.accusers, ...others])].slice(0, most);
  if (accusers.length <= known.accusers.length) return;
  member.list.set(about, beliefOf(about, 'suspected', incarnation, accusers));
  member.fresh.set(about, 0);
  if (accusers.length - 1 > suspicion.waitsAsFor) move(turn, { type: 'timeIsUp' }, known);
}

export function onSuspicionTimer(turn: Turn, about: string, number: number): void {
  const [known, suspicion] = [turn.member.list.get(about), turn.member.suspicions.get(about)];
  if (!known || suspicion?.number !== number) return;
  if (Math.max(0, known.accusers.length - 1) >= suspicion.waitsAsFor) {
    move(turn, { type: 'timeIsUp' }, known);
    return;
  }
  const waited = periodsOf(turn, suspicion);
  suspicion.waitsAsFor--;
  wait(turn, about, suspicion, waited);
}

export function forget(turn: Turn, about: string): void {
  const known = turn.member.list.get(about);
  if (known) move(turn, { type: 'forget' }, known);
}
