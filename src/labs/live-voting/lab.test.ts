/**
 * Results that this lab must show, with exact numbers. The tests of every lab come first.
 * Source of KF-8: computed.
 */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { readable, talliesOf } from '../../nodes/voting/observing';
import { VOTE_DISPLAY, VOTE_INTAKE } from '../../nodes/voting/kinds';
import { diskOf, stateOf } from '../../kernel/node/kinds';
import { total } from '../../nodes/voting/reports';
import { shownVotes, statusOf } from '../../nodes/voting/vote-display/status';
import { addUp } from '../../patterns/tally/index';
import { viewOfDetails } from '../../run/cards/details';
import { loadDetails } from '../../scenario/model/parts';
import type { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor, sessionOf } from '../testing/runs';
import { lab } from './lab';
import { GATEWAYS } from './scenario';

await testLab('live-voting');

await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

const displayOf = ({ sim }: Session) =>
  sim.world.nodes.flatMap((node) => stateOf(node, VOTE_DISPLAY) ?? [])[0];

const widgetOf = (session: Session, id: string) =>
  viewOfDetails(session, { cards: [{ id }], names: {} }).cards[id]?.widgets[0];

const runOf = (id: string, beside = false): Session => sharedRun(lab, experimentOf(lab, id), beside);

describe('live voting', { timeout: 60_000 }, () => {
  it('a spike of 100× leaves 9,000 votes, which are gone 100 s later [KF-8]', () => {
    const session = sessionOf(lab, experimentOf(lab, 'rush'));
    const lagAt = (sec: number): number => {
      session.advance(sec * US_PER_S);
      const { nodes } = session.sim.world;
      return readable(nodes, 0).end - nodes.flatMap(talliesOf)[0].tally.position;
    };
    // Votes need 0.23 s to become readable, and a tally counts in steps of ten.
    expect(Math.abs(lagAt(15.23) - 9000)).toBeLessThanOrEqual(20);
    expect(Math.abs(lagAt(114.23) - 90)).toBeLessThanOrEqual(20);
    expect(lagAt(115.5)).toBeLessThanOrEqual(2);
  });

  it('in a rush, p99 rises only because a batch waits for the copy of the batch before it', () => {
    const riseWith = (acks: string): number => {
      const knobs = { 'log-controller.partitions': 1, 'intake.acks': acks };
      const run = runViewOf(runFor(lab, 6, { knobs, inputs: ['3s spike voters 100x 3s'] }));
      return run.quantile('responseTimeMs', 0.99, 4, 6) - run.quantile('responseTimeMs', 0.99, 1, 3);
    };
    expect(riseWith('all')).toBeGreaterThan(10);
    expect(riseWith('leader')).toBeLessThanOrEqual(0);
  });

  it('after a crash, the display has no news, and the cards of the tallies agree with the chart', () => {
    const session = runFor(lab, 14, { inputs: ['9s..14s crash tally1'] });
    expect(widgetOf(session, 'display')).toMatchObject({ verdict: { text: 'Partition 1 lags.' } });
    const { world, model } = session.sim;
    const charted = world.metrics.gauges[model.catalog.places.get('votesWaiting')?.index ?? -1];
    expect(charted).toBeGreaterThan(5);
    const crowds = ['tally0', 'tally1', 'tally2'].map((id) => widgetOf(session, id));
    const parts = crowds.flatMap((one) => (one?.is === 'crowd' ? one.parts : []));
    expect(total(parts.map(({ count }) => count))).toBe(charted);
    session.advance(16 * US_PER_S);
    expect(widgetOf(session, 'display')).toMatchObject({ verdict: { text: 'Updates live.' } });
  });

  it('by option, 12 partitions do the work of 1.7; by voter, of nearly 12', () => {
    const [byOption, byVoter] = [false, true].map((beside) => {
      const { nodes } = runOf('by-option', beside).sim.world;
      const ends = Array.from({ length: 12 }, (_, partition) => readable(nodes, partition).end);
      return total(ends) / Math.max(...ends);
    });
    expect(1 / byOption).toBeCloseTo(0.6, 1);
    expect(byOption).toBeCloseTo(1.7, 1);
    expect(byVoter).toBeGreaterThan(10.5);
  });

  it.each(['crash', 'pause', 'isolate'])('the display names the partition that it waits for: %s', (fault) => {
    const session = runFor(lab, 13, { inputs: [`4s..14s ${fault} tally1`, '7s do intake close'] });
    expect(statusOf(displayOf(session)).text).toBe('not final · waits for p1');
    expect(widgetOf(session, 'display')).toMatchObject({ verdict: { text: 'Waits for p1.' } });
    session.advance(18 * US_PER_S);
    expect(widgetOf(session, 'display')).toMatchObject({ verdict: { text: 'Final result.' } });
  });

  it.each([
    [1, 'first'],
    [2, 'first'],
    [3, 'last'],
  ])(
    'the final result is the distinct valid votes, after crashes and a replay: seed %i, %s vote',
    (seed, keeps) => {
      const session = runFor(lab, 24, {
        seed,
        knobs: { 'voters.clients': 300, 'voters.ratePerSec': 30, 'tallies.keeps': keeps },
        inputs: [
          '7s..9s crash tally0',
          '8s..11s crash log2',
          '12s do tally2 replay',
          '14s..15s crash store',
          '17s do intake close',
        ],
      });
      const { nodes } = session.sim.world;
      const [{ accepted }] = nodes.flatMap((node) => diskOf(node, VOTE_INTAKE) ?? []);
      const tallies = nodes.flatMap(talliesOf).map(({ tally }) => tally);
      const repeats = addUp(tallies.map((tally) => tally.repeats));
      const valid = accepted.map((votes, option) => votes - repeats[option]);
      expect(statusOf(displayOf(session)).text).toBe('final result');
      expect(Math.min(...repeats)).toBeGreaterThan(0);
      expect(addUp(tallies.map(({ votes }) => votes))).toEqual(valid);
      expect(shownVotes(displayOf(session))).toEqual(valid);
      for (const invariantId of lab.invariants) expect(runViewOf(session).held(invariantId)).toBe(true);
    },
  );

  it('saved apart, a crash counts exactly the votes since the snapshot twice', () => {
    const run = runViewOf(runOf('saved-apart'));
    expect(run.count('tally1.countedTwice')).toBe(run.count('tally1.counted', 5, 9));
  });

  it('the stamp of the gateway decides who was in time, not the arrival', () => {
    const acceptedWith = (...faults: string[]): number =>
      runViewOf(runFor(lab, 8, { inputs: [...faults, '5s do intake close'] })).count('intake.accepted');
    const usual = acceptedWith();
    expect(acceptedWith(...GATEWAYS.map((id) => `1s latency ${id}->intake 400ms`))).toBe(usual);
  });

  it('one name counts once, and a thousand names win', () => {
    const [many, one] = [false, true].map((beside) => shownVotes(displayOf(runOf('thousand-names', beside))));
    expect(many[3]).toBeGreaterThan(many[0] + 700);
    expect(one[3]).toBeLessThan(one[0] / 4);
  });
});
