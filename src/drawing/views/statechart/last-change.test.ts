import { describe, expect, it } from 'vitest';
import { breakerChart } from '../../../patterns/circuit-breaker/index';
import type { StateChange } from '../../../protocol/messages';
import {
  highlightsOf,
  lowerFirst,
  stateLabel,
  describeChange,
  describeEdge,
  describeRejections,
} from './last-change';

const change = (rest: Partial<StateChange>): StateChange => ({
  atUs: 8_412_000,
  event: 'callEnds',
  from: 'closed',
  to: 'closed',
  guard: '',
  refused: [],
  ...rest,
});

const opened = change({
  to: 'open',
  guard: 'tooManyFailures',
  refused: [{ guard: 'tooFewCalls', to: 'closed' }],
});
const refused = change({
  refused: [
    { guard: 'tooFewCalls', to: 'closed' },
    { guard: 'tooManyFailures', to: 'open' },
    { guard: 'tooManySlowCalls', to: 'open' },
  ],
});

describe('the last change of a machine', () => {
  it('lights the edge taken and marks those refused on the way', () => {
    const { taken, refused: keys } = highlightsOf(breakerChart, [], opened, opened);
    expect(taken).toMatchObject({ from: 'closed', event: 'callEnds', guard: 'tooManyFailures', to: 'open' });
    expect([...keys]).toEqual(['closed callEnds tooFewCalls closed']);
    expect(describeChange(breakerChart, opened)).toBe('closed → open at 8.412 s: too many failures');
    expect(describeRejections(breakerChart, opened)).toEqual(['guard is false: below minimum calls']);
  });

  it('keeps the last change of state lit while guards refuse', () => {
    const { taken, refused: keys } = highlightsOf(breakerChart, [], opened, refused);
    expect(taken?.to).toBe('open');
    expect(keys.size).toBe(3);
    expect(highlightsOf(breakerChart, [], null, refused).taken).toBeNull();
    expect(describeChange(breakerChart, refused)).toBe('still closed at 8.412 s');
    expect(describeRejections(breakerChart, refused)).toHaveLength(3);
  });

  it('tells an edge to the same mode from a refusal', () => {
    const counted = change({ guard: 'tooFewCalls' });
    expect(describeChange(breakerChart, counted)).toBe('still closed at 8.412 s: below minimum calls');
    const reset = change({ event: 'reset' });
    expect(describeChange(breakerChart, reset)).toBe('still closed at 8.412 s: is reset');
  });

  it('names events and guards where a machine has no words', () => {
    const bare = { ...breakerChart, edges: breakerChart.edges.map((edge) => ({ ...edge, says: undefined })) };
    expect(describeChange(bare, opened)).toBe('closed → open at 8.412 s: call ends, too many failures');
    expect(describeChange(bare, refused)).toBe(
      'still closed at 8.412 s: call ends, but every guard is false',
    );
    expect(describeRejections(bare, opened)).toEqual(['call ends: guard “too few calls” is false']);
    expect(describeEdge(bare, bare.edges[1])).toBe('call ends [too many failures] to open');
  });

  it('has nothing to light before anything has happened', () => {
    expect(highlightsOf(breakerChart, [], null, null)).toEqual({
      taken: null,
      trail: [],
      refused: new Set(),
    });
  });

  it('names modes and edges as in a sentence', () => {
    expect(stateLabel(breakerChart, 'halfOpen')).toBe('half-open');
    expect(stateLabel(breakerChart, 'unheard')).toBe('unheard');
    expect(lowerFirst('TCP state')).toBe('TCP state');
    const [counts, opens] = breakerChart.edges;
    expect(describeEdge(breakerChart, counts)).toBe('below minimum calls: stays closed');
    expect(describeEdge(breakerChart, opens)).toBe('too many failures: to open');
  });
});
