import { describe, expect, it } from 'vitest';
import type { AnomalyView, GuaranteeView } from '../../../nodes/consistency/view';
import type { OperationView } from '../../../protocol/messages';
import {
  involvesSession,
  markAnomaly,
  simplestAnomaly,
  describeBar,
  describeAnomalyEvent,
  describeModel,
  formatGuaranteeStatus,
  guaranteeStatus,
  anomalyTimeRange,
} from './model';

function guarantee(
  title: string,
  promised: boolean,
  count: number,
  anomalies: readonly AnomalyView[] = [],
): GuaranteeView {
  return { id: title, title, help: '', promised, count, anomalies };
}

function anomaly(atUs: number, ...requests: readonly number[]): AnomalyView {
  const events = requests.map((request) => ({
    request,
    session: `c/${request}`,
    kind: 'read' as const,
    key: 0,
    value: null,
    replica: 's1',
    toldUs: atUs,
  }));
  return { atUs, says: '', events };
}

function operation(request: number, invokedUs = 0): OperationView {
  return {
    client: 'c/1',
    node: 'c',
    kind: 'read',
    key: 0,
    values: [7],
    outcome: 'ok',
    invokedUs,
    endedUs: invokedUs + 10,
    request,
    effectUs: invokedUs,
    place: 1,
    failing: true,
    misfit: true,
  };
}

describe('guarantees', () => {
  it('are kept or broken where they are promised, and else seen to fail or not', () => {
    const all = [
      guarantee('A', true, 0),
      guarantee('B', true, 2),
      guarantee('C', false, 3),
      guarantee('D', false, 0),
    ];
    expect(all.map(guaranteeStatus)).toEqual(['kept', 'broken', 'seen', 'unseen']);
    expect(all.map(formatGuaranteeStatus)).toEqual(['kept', 'violated 2×', 'violated 3×', '–']);
  });

  it('tell what the model comes to', () => {
    const says = (...guarantees: GuaranteeView[]): string => describeModel({ model: 'causal', guarantees });
    expect(says(guarantee('Monotonic reads', true, 2), guarantee('C', false, 3))).toBe(
      'Guaranteed, but violated: monotonic reads.',
    );
    expect(says(guarantee('A', true, 0))).toBe('It gives all guarantees, and none was violated.');
    expect(says(guarantee('A', true, 0), guarantee('C', false, 0))).toContain(
      'No anomaly that causal allows',
    );
    expect(says(guarantee('A', true, 0), guarantee('C', false, 1))).toContain(
      'does not guarantee the violated ones.',
    );
  });
});

describe('anomalies', () => {
  it('begin with the newest of the plainest', () => {
    const [long, first, second] = [anomaly(1, 1, 2, 3), anomaly(2, 1, 2), anomaly(3, 4, 5)];
    expect(simplestAnomaly(guarantee('A', false, 4, [long, first, second, anomaly(4, 1, 2, 3)]))).toBe(
      second,
    );
    expect(simplestAnomaly(guarantee('A', false, 0))).toBeNull();
  });

  it('mark their operations, and no others', () => {
    const bars = markAnomaly([operation(1), operation(2), operation(3)], anomaly(5, 1, 3));
    expect(bars.map(({ failing, misfit }) => [failing, misfit])).toEqual([
      [true, false],
      [false, false],
      [true, true],
    ]);
    expect(bars.every(({ effectUs, place }) => effectUs === null && place === null)).toBe(true);
    expect(bars.map(describeBar)[0]).toMatch(/^c\/1 read 7 under key 0.*, belongs to the anomaly$/);
    expect(bars.map(describeBar)[1]).not.toContain('anomaly');
    expect(markAnomaly([operation(1)], null)[0].failing).toBe(false);
  });

  it('are shown with the whole of their time in sight', () => {
    const one = anomaly(9_000_000, 1, 2);
    const { fromUs, widthUs } = anomalyTimeRange(one, [operation(1, 4_000_000), operation(2, 8_000_000)]);
    expect(fromUs).toBeLessThan(4_000_000);
    expect(fromUs + widthUs).toBeGreaterThan(9_000_000);
    expect(involvesSession(one, 'c/2')).toBe(true);
    expect(involvesSession(one, 'c/3')).toBe(false);
    expect(describeAnomalyEvent(one.events[0])).toBe('c/1 read nothing at s1');
  });
});
