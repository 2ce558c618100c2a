import { describe, expect, it } from 'vitest';
import type { Hop, Journey, JourneysView } from '../../../protocol/messages';
import { updateHeldJourney, NOTHING_HELD } from './held-journey';
import { drawnHops, attemptLabel, describeHop, describeJourney, slowestOf } from './describe';

const MS = 1_000;

function hop(part: Partial<Hop>): Hop {
  return {
    parent: 0,
    depth: 1,
    from: 'root',
    to: 'a1',
    type: 'read',
    call: 1,
    attempt: 1,
    sentUs: 0,
    arrivedUs: null,
    answeredUs: null,
    endedUs: null,
    deadlineUs: 0,
    end: 'open',
    spans: [],
    critical: [],
    message: { link: 0, number: 1 },
    ...part,
  };
}

const spent = (fromMs: number, toMs: number) => ({ fromUs: fromMs * MS, toUs: toMs * MS });

const whole = hop({
  parent: -1,
  depth: 0,
  from: 'clients',
  to: 'root',
  critical: [spent(0, 60), spent(340, 400)],
});
const late = hop({ sentUs: 60 * MS, endedUs: 340 * MS, end: 'cancelled', critical: [spent(60, 230)] });
const copy = hop({
  to: 'a2',
  attempt: 2,
  sentUs: 230 * MS,
  endedUs: 340 * MS,
  end: 'completed',
  spans: [{ name: 'waiting', ...spent(250, 290) }],
  critical: [spent(230, 340)],
});
const journey: Journey = {
  request: 7,
  startedUs: 0,
  endedUs: 400 * MS,
  good: true,
  hops: [whole, late, copy],
};

describe('a journey in words', () => {
  it('names who was waited for longest, and whether in vain', () => {
    expect(slowestOf(journey)).toBe(late);
    expect(describeJourney(journey)).toBe(
      'Request 7 took 400 ms. It waited longest for a1: 170 ms, without a response.',
    );
    const answered = { ...journey, hops: [whole, copy] };
    expect(describeJourney(answered)).toBe(
      'Request 7 took 400 ms. It waited longest for a2: 110 ms, 40 ms of that in its queue.',
    );
    expect(describeJourney({ ...journey, endedUs: null })).toBe('Request 7 is in progress.');
    expect(describeJourney({ ...journey, good: false, hops: [] })).toBe(
      'Request 7 ended without a response after 400 ms.',
    );
  });

  it('tells a copy from another try', () => {
    expect(attemptLabel(copy, journey.hops)).toBe('hedge');
    expect(attemptLabel(copy, [{ ...late, endedUs: 200 * MS }, copy])).toBe('retry');
    expect(describeHop(copy, journey)).toBe(
      'root calls a2 as a hedge at 230 ms: succeeded after 110 ms, waiting 40 ms, the request waited 110 ms for it',
    );
  });

  it('of many calls draws those that decided', () => {
    const many = Array.from({ length: 100 }, (_, i) => hop({ call: i + 2, endedUs: i * MS }));
    const drawn = drawnHops([whole, ...many.slice(0, 50), copy, ...many.slice(50)], 10);
    expect(drawn.omittedCount).toBe(92);
    expect(drawn.hops.slice(0, 2)).toEqual([whole, copy]);
    expect(drawn.hops.slice(2)).toEqual(many.slice(92));
  });
});

describe('what is shown', () => {
  const log = {};
  const answer = (part: Partial<Journey> | null, atMs = 500): JourneysView => ({
    atUs: atMs * MS,
    recent: [],
    journey: part && { ...journey, ...part },
  });
  const first = updateHeldJourney(NOTHING_HELD, answer({}), 'slowest', log, true);

  it('stays long enough to be read while the run goes on, unless something else is chosen', () => {
    const other = answer({ request: 8 });
    const seen = (choice: string, of: unknown, runs: boolean): number | undefined =>
      updateHeldJourney(first, other, choice, of, runs).journey?.request;
    expect(seen('slowest', log, true)).toBe(7);
    expect(seen('slowest', log, false)).toBe(8);
    expect(seen('newest', log, true)).toBe(8);
    expect(seen('slowest', {}, true)).toBe(8);
    let held = first;
    for (let looks = 0; looks < 12; looks++) held = updateHeldJourney(held, other, 'slowest', log, true);
    expect(held.journey?.request).toBe(8);
  });

  it('stays whole when one goes back into it, and not before it or in another run', () => {
    const back = answer({ endedUs: null, hops: [] }, 100);
    expect(updateHeldJourney(first, back, 'request', log, false).journey?.hops).toHaveLength(3);
    expect(updateHeldJourney(first, answer(null, 100), 'request', log, false).journey?.hops).toHaveLength(3);
    expect(updateHeldJourney(first, back, 'request', {}, false).journey?.hops).toHaveLength(0);
    expect(
      updateHeldJourney(
        { ...first, journey: { ...journey, startedUs: 200 * MS } },
        back,
        'request',
        log,
        false,
      ).journey?.hops,
    ).toEqual([]);
  });
});
