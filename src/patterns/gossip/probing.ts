/** The failure detector of SWIM: one probe in each period, first directly and then through helpers. */
import { accuse } from './beliefs';
import { judgeOwnHealth, listedAs, living, takeAny, type Turn } from './member';
import type { Gossip } from './messages';
import { sendWithNews } from './spreading';

/** The number of a ping that is no probe. */
const NO_PROBE = 0;

/** [GS1] The member to probe; undefined when all others are dead. */
export function nextTarget({ member, settings, below }: Turn): string | undefined {
  if (settings.order === 'random') return takeAny(living(member), below);
  for (;;) {
    if (member.pass.length === 0) member.pass = living(member);
    const target = takeAny(member.pass, below);
    if (target === undefined || (member.list.get(target)?.standing ?? 'dead') !== 'dead') return target;
  }
}

/** [GS2] A probe without an answer at the end of its period has failed. */
export function endProbe(turn: Turn): void {
  const { probe } = turn.member;
  if (!probe) return;
  turn.member.probe = null;
  turn.effects.push({ do: 'fail', target: probe.target });
  judgeOwnHealth(turn, probe.awaited?.length ?? 1);
  accuse(turn, probe.target, probe.incarnation);
}

export function beginProbe(turn: Turn): void {
  const { member, settings, effects } = turn;
  const known = member.list.get(nextTarget(turn) ?? '');
  if (!known) return;
  const [number, target] = [++member.numbered, known.about];
  member.probe = { number, target, incarnation: known.incarnation, awaited: null };
  effects.push({ do: 'probe', target });
  sendWithNews(turn, target, { type: 'ping', probe: number, helps: '' });
  effects.push({
    do: 'timer',
    afterMs: settings.probeTimeoutMs * (settings.nacks ? 1 : member.stretch),
    timer: { name: 'probe', number },
  });
}

/** [GS2] The direct answer is late. Perhaps only the path is bad, so others try theirs. */
export function askHelpers(turn: Turn, number: number): void {
  const { member, settings, below } = turn;
  const { probe } = member;
  if (probe?.number !== number) return;
  const { target } = probe;
  const others = listedAs(member, (standing) => standing === 'alive').filter((id) => id !== target);
  for (let asked = 0; asked < settings.helpers; asked++) {
    const helper = takeAny(others, below);
    if (helper === undefined) return;
    sendWithNews(turn, helper, { type: 'pingFor', probe: number, target });
    if (settings.stretches && settings.nacks) (probe.awaited ??= []).push(helper);
  }
}

export function onProbeMessage(turn: Turn, from: string, message: Gossip & { probe: number }): void {
  const { probe } = message;
  const own = turn.member.probe?.number === probe ? turn.member.probe : null;
  if (message.type === 'pingFor') help(turn, from, probe, message.target);
  else if (message.type === 'nack' && own?.awaited) own.awaited = own.awaited.filter((id) => id !== from);
  else if (message.type === 'ping') sendWithNews(turn, from, { type: 'ack', probe, helps: message.helps });
  else if (message.type !== 'ack') return;
  else if (message.helps !== '') {
    stopHelping(turn, message.helps, probe);
    sendWithNews(turn, message.helps, { type: 'ack', probe, helps: '' });
  } else if (own) {
    turn.member.probe = null;
    judgeOwnHealth(turn, -1);
  }
}

function help(turn: Turn, asker: string, number: number, target: string): void {
  const { member, settings, effects } = turn;
  sendWithNews(turn, target, { type: 'ping', probe: number, helps: asker });
  if (!settings.stretches || !settings.nacks) return;
  member.helping.push(`${asker} ${number}`);
  // After a whole timeout the report would come when the asker's period is over.
  effects.push({ do: 'timer', afterMs: settings.probeTimeoutMs / 2, timer: { name: 'nack', number, asker } });
}

/** @returns whether the member still waited for this answer */
function stopHelping({ member: { helping } }: Turn, asker: string, number: number): boolean {
  const place = helping.indexOf(`${asker} ${number}`);
  return place >= 0 && helping.splice(place, 1).length > 0;
}

/** [GS14] A helper without an answer says so. The asker then knows that the fault is not its own. */
export function reportSilence(turn: Turn, asker: string, number: number): void {
  if (stopHelping(turn, asker, number)) sendWithNews(turn, asker, { type: 'nack', probe: number });
}

/** [GS8] Pings a member that is believed dead. If it runs, it learns of its death and refutes it. */
export function callDead(turn: Turn): void {
  const dead = listedAs(turn.member, (standing) => standing === 'dead');
  const target = takeAny(dead, turn.below);
  if (target !== undefined) sendWithNews(turn, target, { type: 'ping', probe: NO_PROBE, helps: '' });
}
