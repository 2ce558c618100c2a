/** What the panel below the diagram needs from the labs that have one. */
import { expect, it } from 'vitest';
import { openLab } from '../../../../labs/testing/open-lab';
import { runFor, sessionOf } from '../../../../labs/testing/runs';
import { defaultMachines } from '../../../../run/cards/inspecting';
import { machinesOf } from '../../../../run/cards/summaries';
import { historyOf, recentTransitions } from '../../../views/statechart/history';

it.each(['circuit-breaker', 'raft', 'saga'])(
  '%s has a machine to draw, whatever its settings',
  async (id) => {
    const { lab } = await openLab(id);
    const off = lab.stateMachine?.off;
    const session = sessionOf(lab, { knobs: off ? { [off.knob]: false } : {} });
    expect(defaultMachines(session).at(0)?.machine.chart.id).toContain(id);
  },
);

it.each([
  [0.5, []],
  [4, ['open']],
  [12, ['open', 'halfOpen', 'closed']],
  [15, []],
])('at %d s the recent transitions of a breaker that restarts at 14 s are %j', async (seconds, states) => {
  const { lab } = await openLab('circuit-breaker');
  const inputs = ['1s..4s set dependency.failureRatio 1', '13s crash caller', '14s restart caller'];
  const { sim, marks } = runFor(lab, seconds, { inputs });
  const [live] = machinesOf(sim, sim.world.nodes[sim.indexOf('caller')]);
  const recorded = historyOf(marks, { node: 'caller', machine: live.id, chart: live.chart });
  expect(recentTransitions(live, recorded, 3).map(({ to }) => to)).toEqual(states);
});
