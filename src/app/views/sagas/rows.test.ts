import { describe, expect, it } from 'vitest';
import type { ParticipantPicture, Sagas, HoldingView, SagaView, StepView } from '../../../nodes/saga/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { nodeSnapshot } from '../cluster/testing/node-snapshot';
import { seekTimeOf, nextColumn, sagasOf, describeRow, filterRows, type SagaRow } from './rows';

const plan: readonly StepView[] = [
  { id: 'open', at: 'orders', nature: 'compensable', does: 'reserve' },
  { id: 'hold', at: 'payments', nature: 'compensable', does: 'reserve' },
  { id: 'book', at: 'shipping', nature: 'pivot', does: 'take' },
  { id: 'confirm', at: 'orders', nature: 'retriable', does: 'settle' },
];

function holding(
  saga: number,
  state: HoldingView['state'],
  times: readonly [number, number, number],
): HoldingView {
  const [reservedAtUs, settledAtUs, undoneAtUs] = times;
  return { saga, state, reservedAtUs, settledAtUs, undoneAtUs };
}

function part(
  service: string,
  holdings: readonly HoldingView[],
  more: Partial<ParticipantPicture> = {},
): NodeSnapshot<Sagas> {
  const picture = {
    role: 'participant',
    plan,
    service,
    holdings,
    held: [],
    outbox: [],
    parked: [],
    ...more,
  } as const;
  return nodeSnapshot<Sagas>(service, picture);
}

const states = (row: SagaRow | undefined) => row?.cells.map(({ state }) => state);

describe('orchestrated sagas', () => {
  it('are told as they are', () => {
    const saga: SagaView = {
      id: 3,
      mode: 'needsPerson',
      steps: ['done', 'stuck', 'refused', 'waiting'],
      stepAtUs: [1, 2, 3, 0],
      beganAtUs: 0,
      endedAtUs: -1,
      left: ['undo open', 'undo hold'],
    };
    const row = sagasOf([nodeSnapshot<Sagas>('lead', { role: 'orchestrator', plan, sagas: [saga] })], 100)
      ?.rows[0];
    expect(row).toMatchObject({ id: 3, choreographed: false, state: 'person' });
    if (!row) return;
    expect(describeRow(row)).toBe('manual intervention: undo open, undo hold');
    expect([0, 1, 3, 4, 5].map((column) => seekTimeOf(row, column))).toEqual([0, 1, 3, -1, -1]);
  });
});

it('finds the step that a node works on next', () => {
  const columns = (state: SagaRow['state'], ...steps: SagaView['steps']): number[] => {
    const cells = steps.map((step) => ({ state: step, atUs: 0 }));
    const row = { id: 1, choreographed: false, state, beganAtUs: 0, endedAtUs: -1, cells, left: [] };
    return ['orders', 'lead'].map((node) => nextColumn(row, plan, node));
  };
  expect(columns('running', 'running', 'waiting', 'waiting', 'waiting')).toEqual([0, 0]);
  expect(columns('running', 'done', 'done', 'running', 'waiting')).toEqual([3, 2]);
  expect(columns('compensating', 'done', 'undoing', 'refused', 'waiting')).toEqual([0, 1]);
});

describe('choreographed sagas', () => {
  it('are put together from what each participant did', () => {
    const found = sagasOf(
      [
        part('orders', [
          holding(1, 'taken', [10, 90, -1]),
          holding(2, 'held', [20, -1, -1]),
          holding(4, 'back', [5, -1, 60]),
        ]),
        part('payments', [
          holding(1, 'taken', [30, 80, -1]),
          holding(2, 'held', [40, -1, -1]),
          holding(4, 'refused', [50, -1, -1]),
        ]),
        part('shipping', [holding(1, 'taken', [60, -1, -1])], {
          outbox: [{ saga: 2, step: 2, undo: false }],
        }),
      ],
      100,
    );
    expect(found?.rows.map(({ id, state }) => [id, state])).toEqual([
      [2, 'running'],
      [1, 'done'],
      [4, 'compensated'],
    ]);
    const [open, done, back] = found?.rows ?? [];
    expect(states(done)).toEqual(['done', 'done', 'done', 'done']);
    expect(done.cells.map(({ atUs }) => atUs)).toEqual([10, 30, 60, 90]);
    expect(states(open)).toEqual(['done', 'done', 'running', 'waiting']);
    expect(states(back)).toEqual(['undone', 'refused', 'waiting', 'waiting']);
    expect([done, open, back].map((row) => row.endedAtUs)).toEqual([90, -1, 60]);
  });

  it('go back, and may need a person', () => {
    const news = { saga: 1, step: 1, undo: true };
    const parts = (more: Partial<ParticipantPicture>) => [
      part('orders', [holding(1, 'held', [10, -1, -1])]),
      part('payments', [holding(1, 'held', [30, -1, -1])]),
      part('shipping', [holding(1, 'refused', [40, -1, -1])], more),
    ];
    const back = sagasOf(parts({ outbox: [news] }), 100)?.rows[0];
    expect([back?.state, states(back)]).toEqual(['compensating', ['done', 'undoing', 'refused', 'waiting']]);
    const stuck = sagasOf(parts({ parked: [{ saga: 1, step: 1, left: ['undo open', 'undo hold'] }] }), 100)
      ?.rows[0];
    expect([stuck?.state, stuck?.left]).toEqual(['person', ['undo open', 'undo hold']]);
  });
});

it('nobody may tell of any', () => {
  expect(sagasOf([nodeSnapshot<Sagas>('down', null)], 100)).toBeNull();
});

it('rows can be filtered and held still', () => {
  const row = (id: number, state: SagaRow['state']): SagaRow => ({
    id,
    state,
    choreographed: true,
    beganAtUs: id,
    endedAtUs: -1,
    cells: [],
    left: [],
  });
  const rows = [
    row(5, 'running'),
    row(4, 'compensating'),
    row(3, 'compensated'),
    row(2, 'person'),
    row(1, 'done'),
  ];
  const ids = (...given: Parameters<typeof filterRows> extends [unknown, ...infer R] ? R : never) =>
    filterRows(rows, ...given).map(({ id }) => id);
  expect(ids('all', null)).toEqual([5, 4, 3, 2, 1]);
  expect(ids('open', null)).toEqual([5, 4]);
  expect(ids('back', null)).toEqual([4, 3]);
  expect(ids('person', null)).toEqual([2]);
  expect(ids('all', new Set([4, 1]))).toEqual([4, 1]);
});

it('sagas stand still on top, at once without their orchestrator and else after a second', () => {
  const saga: SagaView = {
    id: 3,
    mode: 'forward',
    steps: ['done', 'done', 'waiting', 'waiting'],
    stepAtUs: [10, 20, 0, 0],
    beganAtUs: 0,
    endedAtUs: -1,
    left: [],
  };
  const first = (up: boolean, nowUs: number) =>
    sagasOf(
      [
        nodeSnapshot<Sagas>('lead', { role: 'orchestrator', plan, sagas: [saga] }, { up }),
        part('orders', [holding(4, 'taken', [30, 90, -1])], { held: [3] }),
        part('payments', [], { held: [3] }),
      ],
      nowUs,
    )?.rows[0];
  expect(first(true, 100)?.id).toBe(4);
  expect(first(false, 100)).toMatchObject({ id: 3, still: { sinceUs: 20, holds: 'money held' } });
  expect(states(first(true, 2_000_000))).toEqual(['done', 'done', 'still', 'waiting']);
});
