import { expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { viewOfDetails } from '../run/cards/details';
import { viewOfSummary } from '../run/cards/summaries';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import { loadDetails } from '../scenario/model/parts';
import { scopeOf } from '../scenario/lab/signals';
import { loadLab } from './index';
import { loadLesson } from './lessons';
import { testedLabs } from './testing/open-lab';
import { runFor } from './testing/runs';

it.each(testedLabs.map(({ id }) => id))(
  'no client of %s begins a request while traffic is off',
  async (id) => {
    const lab = (await loadLab(id)) ?? expect.fail();
    await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));
    const knobs = (await loadLesson(id))?.opening;
    const session = runFor(lab, 3, { knobs, inputs: ['3s traffic off', '14s traffic on'] });
    const senders = new Set<string>();
    let endEvent = 0;
    session.sim.onRequest = (node, _, status) => {
      const { id: sender, kind } = session.model.nodes[node];
      const { events } = session.sim.world;
      if (status !== null) endEvent = events;
      // A user finishes a visit that is under way, as by reading back a write.
      else if (kind.isSource && (events !== endEvent || session.sim.world.nowUs > 4 * US_PER_S))
        senders.add(sender);
    };
    const narrateAt = (sec: number): { text: string; tone: string } => {
      session.advance(sec * US_PER_S);
      const { parts, tone } =
        narrate(session, { scope: scopeOf(lab, lab.opening?.cards), step: null }) ?? expect.fail();
      return { text: textOf(parts), tone };
    };
    for (const sec of [4.1, 13.9])
      expect(narrateAt(sec)).toEqual({
        tone: 'calm',
        text: 'Traffic was turned off. Clients send no requests by themselves.',
      });
    expect([...senders]).toEqual([]);
    const { sim, playheadUs } = session;
    const cards = JSON.stringify([
      sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs)),
      viewOfDetails(session, { cards: lab.opening?.opened ?? [], names: lab.names ?? {} }),
    ]);
    expect(cards).not.toMatch(/NaN|Infinity|undefined/);
    for (const sec of [14.5, 15.5, 17])
      expect(narrateAt(sec).text).toMatch(/^Traffic was turned on\.(?!.*(throughput|succeeds|No client))/);
    expect(senders.size).toBeGreaterThan(0);
  },
);

it('traffic stays off through a heal, a spike and a join, and a useless switch says why', async () => {
  const lab = (await loadLab('live-voting')) ?? expect.fail();
  const inputs = [
    '0s traffic on',
    '0s traffic off',
    '1s traffic off',
    '1s traffic up',
    '1s crash voters',
    '2s heal',
    '2s spike voters 5',
    '2s join cheat1',
  ];
  const { sim, branch, refusals } = runFor(lab, 4, { inputs });
  expect(sim.world.requests).toBe(0);
  expect(branch.inputs.flatMap(({ id }) => refusals.reasonFor(id) ?? [])).toEqual([
    'Traffic is on already.',
    'Traffic is off already.',
    'traffic takes on or off, not up.',
  ]);
});
