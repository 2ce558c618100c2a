/** What the panel below the diagram needs from the labs that have one. */
import { expect, it } from 'vitest';
import { openLab } from '../../../../labs/testing/open-lab';
import { sessionOf } from '../../../../labs/testing/runs';
import { defaultMachines } from '../../../../run/cards/inspecting';

it.each(['circuit-breaker', 'raft', 'saga'])(
  '%s has a machine to draw, whatever its settings',
  async (id) => {
    const { lab } = await openLab(id);
    const off = lab.stateMachine?.off;
    const session = sessionOf(lab, { knobs: off ? { [off.knob]: false } : {} });
    expect(defaultMachines(session).at(0)?.machine.chart.id).toContain(id);
  },
);
