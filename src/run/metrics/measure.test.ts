import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import type { ScenarioNode } from '../../scenario/system/types';
import { startMeasuringFigure } from '../lesson/figure';
import { factHolds } from '../grading/facts';
import { openSession, quiet } from '../testing/sessions';
import { measure } from './measure';
import { runViewOf } from './view';

const clients = (id: string, ratePerSec: number): ScenarioNode => ({
  id,
  kind: 'traffic-source',
  at: [0, 0],
  params: { to: 'back', ratePerSec, timeoutMs: 0 },
});

// Two requests in a hundred come from far away.
const session = openSession({
  ...quiet,
  nodes: [
    clients('near', 98),
    clients('far', 2),
    { id: 'back', kind: 'service', at: [300, 0], params: { workers: 8, serviceTimeMs: 5 } },
  ],
  links: [
    { between: ['near', 'back'], latencyMs: 5 },
    { between: ['far', 'back'], latencyMs: 400 },
  ],
});
const p95 = startMeasuringFigure(session, { metric: '{near,far}.responseTimeMs', stat: 'p95' });
session.advance(10 * US_PER_S);
const view = runViewOf(session);

describe('a measure of several metrics', () => {
  it.each([
    ['count', 'requests.completed', view.count('requests.completed', 2, 8)],
    ['rate', 'requests.completed', view.rate('requests.completed', 2, 8)],
    ['p50', 'responseTimeMs', view.quantile('responseTimeMs', 0.5, 2, 8)],
    ['p95', 'responseTimeMs', view.quantile('responseTimeMs', 0.95, 2, 8)],
    ['p99', 'responseTimeMs', view.quantile('responseTimeMs', 0.99, 2, 8)],
  ] as const)('%s of all clients is that of the whole run', (stat, metric, whole) => {
    const names = [`near.${metric}`, `far.${metric}`];
    expect(measure(session, stat, names, 2 * US_PER_S, 8 * US_PER_S)).toBeCloseTo(whole, 9);
  });

  it('gives a few slow answers no more weight than they have, in a lesson step or goal', () => {
    expect(view.quantile('far.responseTimeMs', 0.95, 0)).toBeGreaterThan(700);
    expect(p95()).toBe(view.quantile('responseTimeMs', 0.95, 0));
    expect(p95()).toBeLessThan(100);
  });

  it('is no fact, because a guide file does not check the name of a fact as a pattern', () => {
    expect(() => factHolds(session, { metric: '*.requests.completed', stat: 'count' })).toThrow('no metric');
  });
});
