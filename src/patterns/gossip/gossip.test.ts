// @quick
import { describe, expect, it } from 'vitest';
import { nextState } from '../machine/index';
import { differences } from '../machine/testing/same-steps';
import { learn } from './beliefs';
import {
  createMember,
  exchange,
  hearRumour,
  onGossip,
  onPeriod,
  type MemberEntry,
  type Effect,
} from './index';
import { compiled, machine, type StandingEvent } from './machine';
import { beliefOf } from './messages';
import { beginProbe, endProbe, nextTarget } from './probing';
import { hearNews, sendWithNews } from './spreading';
import { Group, sentIn } from './testing/group';

const PING = { type: 'ping', probe: 0, helps: '' } as const;

function tell(group: Group, id: string, ...news: MemberEntry[]): Effect[] {
  return group.step(id, (turn) => {
    hearNews(turn, news);
  });
}

function ping(group: Group, from: string, to: string): Effect[] {
  return group.step(from, (turn) => {
    sendWithNews(turn, to, PING);
  });
}

const newsIn = (effects: Effect[]): string[] => sentIn(effects)[0].message.news.map(({ about }) => about);
const waitsIn = (effects: Effect[]): number[] =>
  effects.flatMap((one) => (one.do === 'timer' ? one.afterMs : []));

describe('probes', () => {
  it('[GS1] a pass probes each member once, also a suspected one, and no dead one', () => {
    const group = new Group(5);
    tell(group, 'm1', beliefOf('m2', 'dead', 1), beliefOf('m3', 'suspected', 1));
    for (let pass = 0; pass < 3; pass++)
      expect([1, 2, 3].map(() => nextTarget(group.turnOf('m1'))).sort()).toEqual(['m3', 'm4', 'm5']);
  });

  it.each([
    [true, 'suspected 1'],
    [false, 'dead 1'],
  ])('[GS2] with suspectsFirst %s, a probe without an answer leaves the entry %s', (suspectsFirst, entry) => {
    const group = new Group(6, { suspectsFirst });
    const begun = group.step('m1', beginProbe);
    const [{ to: target }] = sentIn(begun);
    const helpers = sentIn(group.endTimers('m1', begun)).map(({ to }) => to);
    expect(new Set([target, ...helpers]).size).toBe(4);
    expect(group.entry('m1', target)).toBe('alive 1');
    group.step('m1', endProbe);
    expect(group.entry('m1', target)).toBe(entry);
  });

  it('[GS2] a failed probe says nothing of a later incarnation', () => {
    const group = new Group(2);
    group.step('m1', beginProbe);
    tell(group, 'm1', beliefOf('m2', 'alive', 2));
    group.step('m1', endProbe);
    expect(group.entry('m1', 'm2')).toBe('alive 2');
  });

  it('[GS11] failed probes stretch the period up to eight times, and answered ones shorten it', () => {
    const group = new Group(30, { stretches: true });
    const periods = Array.from({ length: 10 }, () => onPeriod(group.turnOf('m1')) / 1000);
    expect(periods).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 8, 8]);
    group.deliver('m1', group.step('m1', onPeriod));
    expect(onPeriod(group.turnOf('m1'))).toBe(7000);
  });

  it.each([
    [3, 1000],
    [1, 3000],
    [0, 4000],
  ])(
    '[GS14] when %i of three helpers report the silence, the next period has %i ms',
    (reporting, periodMs) => {
      const group = new Group(30, { stretches: true, nacks: true });
      const asked = sentIn(group.endTimers('m1', group.step('m1', onPeriod)));
      expect(asked).toHaveLength(3);
      for (const { to, message } of asked.slice(0, reporting)) {
        const helps = group.step(to, (turn) => {
          onGossip(turn, 'm1', message);
        });
        group.deliver(to, group.endTimers(to, helps));
      }
      expect(onPeriod(group.turnOf('m1'))).toBe(periodMs);
    },
  );
});

describe('beliefs', () => {
  it('[GS3] [MA1] the table of standings is that of XState', () => {
    const heard = ['heardAlive', 'heardSuspected', 'heardDead'] as const;
    const events: StandingEvent[] = [
      ...heard.flatMap((type) => [-1, 0, 1].map((ahead) => ({ type, ahead }))),
      ...[true, false].map((suspectsFirst) => ({ type: 'probeFailed' as const, suspectsFirst })),
      { type: 'timeIsUp' },
      { type: 'forget' },
    ];
    expect(differences(machine, compiled, events)).toEqual([]);
  });

  it('[GS3] of two pieces of news the stronger one stays, in whichever order they come', () => {
    const standings = ['alive', 'suspected', 'dead'] as const;
    const rising = [1, 2].flatMap((incarnation) => standings.map((one) => beliefOf('m2', one, incarnation)));
    for (const [i, first] of rising.entries()) {
      for (const [j, second] of rising.entries()) {
        const group = new Group(5);
        group.step('m1', (turn) => [learn(turn, first), learn(turn, second)]);
        expect(group.members.m1.list.get('m2')).toEqual(rising[Math.max(i, j)]);
      }
    }
  });

  it.each([
    [true, 'dead 1'],
    [false, 'alive 1'],
  ])(
    '[GS3] with remembersDead %s, a late message of a dead member leaves the entry %s',
    (remembersDead, entry) => {
      const group = new Group(3, { remembersDead });
      group.endTimers('m1', tell(group, 'm1', beliefOf('m2', 'dead', 1)));
      tell(group, 'm1', beliefOf('m2', 'alive', 1));
      expect(group.entry('m1', 'm2')).toBe(entry);
    },
  );

  it('[GS4] [GS6] the accused hears of it with the next ping and refutes, once for each incarnation', () => {
    const group = new Group(5);
    const suspicion = tell(group, 'm1', beliefOf('m2', 'suspected', 1));
    group.deliver('m1', ping(group, 'm1', 'm2'));
    tell(group, 'm2', beliefOf('m2', 'dead', 1));
    expect(group.members.m2.durable.incarnation).toBe(2);
    expect(group.endTimers('m1', suspicion)).toEqual([]);
    expect(group.entry('m1', 'm2')).toBe('alive 2');
  });

  it.each([
    [['m3'], 35_451],
    [['m3', 'm3'], 35_451],
    [['m3', 'm4'], 16_812],
    [['m3', 'm4', 'm5'], 5_908],
  ])('[GS5] among 30 members, a suspicion by %j lasts %d ms', (accusers, ms) => {
    const group = new Group(30);
    let effects = tell(group, 'm1', ...accusers.map((one) => beliefOf('m2', 'suspected', 1, [one])));
    let waitedMs = 0;
    for (; group.entry('m1', 'm2') !== 'dead 1'; effects = group.endTimers('m1', effects))
      waitedMs += waitsIn(effects)[0];
    expect(Math.round(waitedMs)).toBe(ms);
  });

  it('[GS5] an accuser that comes after the shorter time ends the suspicion at once', () => {
    const group = new Group(30);
    group.endTimers('m1', tell(group, 'm1', beliefOf('m2', 'suspected', 1, ['m3', 'm4'])));
    expect(group.entry('m1', 'm2')).toBe('suspected 1');
    tell(group, 'm1', beliefOf('m2', 'suspected', 1, ['m5']));
    expect(group.entry('m1', 'm2')).toBe('dead 1');
  });
});

describe('spreading', () => {
  it('[GS6] among 30 members news is sent eight times, and again when somebody is behind', () => {
    const group = new Group(30);
    const sends = (): number =>
      Array.from({ length: 20 }, () => newsIn(ping(group, 'm1', 'm3'))).filter((news) => news.includes('m2'))
        .length;
    tell(group, 'm1', beliefOf('m2', 'dead', 1));
    expect([sends(), sends()]).toEqual([8, 0]);
    tell(group, 'm1', beliefOf('m2', 'alive', 1));
    expect(sends()).toBe(8);
  });

  it('[GS6] a message has room for its sender and 12 entries; the others go with the next one', () => {
    const group = new Group(30);
    const ids = Object.keys(group.members).slice(10);
    tell(group, 'm1', ...ids.map((id) => beliefOf(id, 'alive', 2)));
    const [first, second] = [1, 2].map(() => newsIn(ping(group, 'm1', 'm2')));
    expect(first).toHaveLength(13);
    expect(new Set([...first, ...second])).toEqual(new Set(['m1', ...ids]));
  });

  it('[GS7] [GS12] a full exchange goes both ways, carries the rumour, and makes the dead only suspected', () => {
    const group = new Group(4);
    tell(group, 'm1', beliefOf('m3', 'dead', 1), beliefOf('m4', 'dead', 1));
    tell(group, 'm2', beliefOf('m4', 'alive', 2));
    hearRumour(group.members.m2);
    group.deliver('m1', group.step('m1', exchange));
    expect([group.entry('m2', 'm3'), group.entry('m1', 'm4')]).toEqual(['suspected 1', 'alive 2']);
    expect(group.members.m1.rumour).toBe('spreading');
  });

  it.each([
    [true, 'alive 2'],
    [false, 'dead 1'],
  ])(
    '[GS8] with callsDead %s, a running member that is believed dead is %s after ten periods',
    (callsDead, entry) => {
      const group = new Group(2, { callsDead });
      tell(group, 'm1', beliefOf('m2', 'dead', 1));
      for (let period = 0; period < 10; period++) group.deliver('m1', group.step('m1', onPeriod));
      expect(group.entry('m1', 'm2')).toBe(entry);
    },
  );

  it('[GS9] a member that joins asks until a seed answers', () => {
    const group = new Group(3);
    group.members.m4 = createMember('m4', 1, ['m1'], [], 0);
    const asks = [false, true, true].map((arrives) => {
      const effects = group.step('m4', onPeriod);
      group.deliver('m4', effects, () => arrives);
      return sentIn(effects).some(({ message }) => message.type === 'exchange');
    });
    expect(asks).toEqual([true, true, false]);
    expect([group.entry('m4', 'm3'), group.entry('m1', 'm4')]).toEqual(['alive 1', 'alive 1']);
  });

  it.each([
    [true, 'alive 1'],
    [false, 'alive 9'],
  ])('[GS10] with checksums %s, a damaged message leaves the entry %s', (checksums, entry) => {
    const group = new Group(2, { checksums });
    const [sent] = sentIn(ping(group, 'm1', 'm2'));
    group.deliver('m1', [{ ...sent, message: { ...sent.message, news: [beliefOf('m1', 'alive', 9)] } }]);
    expect(group.entry('m2', 'm1')).toBe(entry);
  });
});

it('[GS3] an update overrides an entry exactly when the statechart has a transition for it', () => {
  const events = { alive: 'heardAlive', suspected: 'heardSuspected', dead: 'heardDead' } as const;
  const statuses = ['alive', 'suspected', 'dead'] as const;
  for (const from of ['unknown', ...statuses] as const)
    for (const status of statuses)
      for (const ahead of [-1, 0, 1]) {
        const ctx = new Group(2).turnOf('m1');
        if (from !== 'unknown') ctx.member.list.set('other', beliefOf('other', from, 2));
        const { taken } = nextState(compiled, from, { type: events[status], ahead });
        const isCurrent = learn(ctx, beliefOf('other', status, 2 + ahead));
        expect(isCurrent).toBe(taken || (ahead === 0 && status === from));
        const timers = status === 'suspected' ? ['timer'] : [];
        expect(ctx.effects.map((effect) => effect.do)).toEqual(taken ? ['change', ...timers] : []);
      }
});
