/** In every lab with a machine, the state above the code is that of what the lit call is about. */
import { describe, expect, it } from 'vitest';
import { everyNth, isLong } from '../../../../kernel/testing/effort';
import { lab as sagaLab } from '../../../../labs/saga/lab';
import { examplesOf, shownFunctionsOf } from '../../../../labs/testing/lit-code';
import { openLab, testedLabs } from '../../../../labs/testing/open-lab';
import { runFor, sessionOf } from '../../../../labs/testing/runs';
import type { CodeCall, CodeEvent } from '../../../../protocol/messages';
import { machinesOf } from '../../../../run/cards/summaries';
import { explainLatest } from '../../../../run/code/explain';
import type { Session } from '../../../../run/session';
import type { MachineOfNode } from '../../../views/statechart/choose';
import { lacksBeginning } from '../../../views/statechart/history';
import { belongsTo, explainedBy, justTaken, machineFor } from './subject';

const EVENTS = isLong ? 100 : 25;
/** The labs whose shown functions are about one of many operations, keys or servers. */
const OF_MANY = [
  'saga',
  'two-phase-commit',
  'idempotency',
  'pbft',
  'gossip',
  'load-balancing',
  'health-checks',
];

function machinesIn({ sim }: Session, wanted?: string): MachineOfNode[] {
  return sim.world.nodes.flatMap((node) =>
    machinesOf(sim, node, wanted === undefined ? [] : [wanted]).map((machine) => ({
      node: node.id,
      machine,
    })),
  );
}

/** What the call names in its own words: an order, a number, a server, or the key among its values. */
function namedBy({ title, values }: CodeCall, { operation, calls }: CodeEvent): string | undefined {
  if (title.includes('idempotency key'))
    return values
      .flat()
      .join(' ')
      .match(/(\S{8})…/)?.[1];
  const named =
    /for sequence (number \d+)|(?:for|of|compensating) (order \d+)|(?:probe of|hears that|no ack from) ([a-z]+\d+)/.exec(
      title,
    );
  if (named && !title.includes('payment')) return named.slice(1).find(Boolean);
  return operation?.startsWith('trip') && calls.length === 1 ? operation : undefined;
}

/** Checks each call of the event at the playhead. @returns how many have the state of their own subject above them */
function check(session: Session, event: CodeEvent): number {
  return event.calls.filter((call) => {
    const explained = explainedBy(event, [call]);
    const all = machinesIn(session, call.subject?.operation ?? call.subject?.machine);
    // The selection and the last transition point elsewhere, and must not matter.
    const shown = machineFor(all, explained, all.at(-1)?.machine.id ?? null, all.at(-1));
    const where = `event ${event.event}: ${call.node} ${call.title}`;
    if (!shown || !belongsTo(shown, explained, all)) {
      // A node knows the operation that it has just handled, unless it has crashed over it.
      if (all.some(({ node }) => node === call.node)) expect(call.subject?.operation, where).toBeUndefined();
      return false;
    }
    const { id, operation, mode, chart } = shown.machine;
    const named = namedBy(call, event);
    if (named !== undefined)
      expect(` ${operation?.name ?? id}`.slice(-named.length - 1), where).toBe(` ${named}`);
    const entered = [
      ...call.changes
        .flat()
        .join('\n')
        .matchAll(/\b(?:mode|phase): \w+ → (\w+)/g),
    ].at(-1)?.[1];
    if (call.subject && event.calls.length === 1 && chart.modes.some((state) => state.id === entered))
      expect([mode, justTaken(explained, shown.node, shown.machine)?.to], where).toEqual([entered, entered]);
    return call.subject !== undefined;
  }).length;
}

const labs = await Promise.all(testedLabs.map(({ id }) => openLab(id).then(({ lab }) => ({ id, lab }))));
const withMachines = labs.filter(
  ({ id, lab }) => OF_MANY.includes(id) || machinesIn(sessionOf(lab, {})).length > 0,
);

describe('the state above the code', { timeout: 120_000 }, () => {
  it.each(everyNth(withMachines, 4, 1))('is that of the lit call in $id', async ({ id, lab }) => {
    const functions = await shownFunctionsOf(id);
    const keys = functions.map(({ key }) => key);
    let withState = 0;
    for (const { parts, explained } of examplesOf(lab, functions, isLong)) {
      const session = sessionOf(lab, { ...parts, lookMs: 3 });
      session.returnTo(explained.event, 0);
      withState += check(session, explained);
    }
    const session = runFor(lab, 4, { lookMs: 3 });
    let event = explainLatest(session, keys);
    for (let left = EVENTS; event && left > 0; left--) {
      session.returnTo(event.event, 0);
      withState += check(session, event);
      event = explainLatest(session, keys, event.event - 1);
    }
    if (OF_MANY.includes(id)) expect(withState).toBeGreaterThan(0);
  });
});

describe('the transitions of an order', () => {
  it.each([
    [[], false],
    [['4s crash orchestrator', '4.5s restart orchestrator'], true],
  ])('are said to lack their beginning exactly when they do: %j', (inputs: string[], isLacking) => {
    const order = machinesIn(runFor(sagaLab, 2))[0].machine.operation?.name;
    const [{ machine }] = machinesIn(runFor(sagaLab, 5, { inputs }), order);
    expect(machine.operation).toMatchObject({ name: order, isOver: true });
    expect(lacksBeginning(machine)).toBe(isLacking);
  });
});
