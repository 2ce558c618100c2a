/** What the lab of a system has when its nodes run own code. Pure. */
import type { Lab, Opening } from './types';
import type { ChartSpec } from './chart-spec';
import type { Scenario } from '../system/types';

/** More cards have no room to be opened. */
const MOST_OPENED = 5;

const MESSAGES: ChartSpec = {
  id: 'own-messages',
  title: 'Messages between nodes',
  unit: '/s',
  help: 'What your nodes send each other, without their responses to clients.',
  series: [{ label: 'messages', metric: 'messages', stat: 'rate', colour: 'calm' }],
};

function openingOf({ nodes }: Scenario): Opening | undefined {
  const own = nodes.filter(({ kind }) => kind === 'own-node').map(({ id }) => id);
  const others = nodes.map(({ id }) => id).filter((id) => !own.includes(id));
  if (others.length > 1) return undefined;
  if (own.length > MOST_OPENED) return { crowd: own };
  const rows = [
    [[...others, ...own]],
    [own, others],
    [[own[0], ...others, own[1]], [own[2]]],
    [own.slice(0, 3), [...others, own[3]]],
    [own.slice(0, 3), [own[3], ...others, own[4]]],
  ][own.length - 1];
  return { rows: rows.filter((row) => row.length > 0), opened: own.map((id) => ({ id })) };
}

export function withOwnCode(lab: Lab): Lab {
  const first = lab.scenario.nodes.find(({ kind }) => kind === 'own-node');
  if (!first) return lab;
  return {
    ...lab,
    opensAtSec: 0,
    opening: openingOf(lab.scenario),
    firstBreak: `crash ${first.id}`,
    charts: [...lab.charts, MESSAGES],
    invariants: ['own-verdict'],
  };
}
