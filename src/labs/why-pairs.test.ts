// @slow
/** With two faults, *Why?* names both where both were needed, and only there. */
import { beforeAll, expect, it } from 'vitest';
import { cohortsBetween } from '../kernel/metrics/request-cohorts';
import { US_PER_S } from '../kernel/shared/time';
import type { Session } from '../run/session';
import { buildReplay } from '../run/why/index';
import { loadAllParts } from '../scenario/model/parts';
import { openLab, testedLabs } from './testing/open-lab';
import { runFor } from './testing/runs';

const [FIRST, SECOND, END] = [3, 5, 11];

beforeAll(loadAllParts, 120_000);

function whyIn(session: Session, isOfReport = false): string[] {
  const replay = buildReplay(session, { about: null, untilUs: session.playheadUs, isOfReport });
  return [...(replay?.captions ?? []).map(({ says }) => says), replay?.act?.says ?? ''];
}

/** The failed requests of the last seconds, by the counters, which *Why?* does not read. */
function failedIn({ sim }: Session): number {
  return cohortsBetween(sim.world.metrics, (END - 4) * US_PER_S, Infinity).givenUp;
}

it.each(testedLabs)(
  'Why? blames two crashes in $id as the runs with one of them bear out',
  async ({ id }) => {
    const { lab } = await openLab(id);
    const nodes = lab.scenario.nodes.filter(({ present }) => present !== false);
    // Nodes of one kind can stand in for each other, so they are the likeliest pair.
    const twins = nodes.filter((one) => nodes.some((other) => other !== one && other.kind === one.kind));
    const [a, b] = (twins.length > 0 ? twins : nodes).slice(-2).map((node) => node.id);
    const inputs = [`${FIRST}s crash ${a}`, `${SECOND}s crash ${b}`];
    const session = runFor(lab, END, { inputs });
    const replay = buildReplay(session, { about: null, untilUs: session.playheadUs });
    if (replay?.request?.fate !== 'failed') return;
    const says = replay.captions.map((one) => one.says).join(' ');
    const both = failedIn(session);
    const alone = Math.max(...inputs.map((one) => failedIn(runFor(lab, END, { inputs: [one] }))));
    if (both >= 10 && alone === 0)
      expect(says).toContain(`It took both faults: you crashed {${a}} and {${b}}.`);
    else if (2 * alone > both) expect(says).not.toContain('both faults');
  },
  60_000,
);

it('Why? names the three crashes that take the majority of Raft, and no fault that was not needed', async () => {
  const { lab } = await openLab('raft');
  const crashes = ['3s crash s1', '5s crash s2', '7s crash s3'];
  expect(whyIn(runFor(lab, 14, { inputs: crashes }))).toContain(
    'It took three faults: you crashed {s1}, {s2} and {s3}.',
  );
  const retries = (await openLab('retries')).lab;
  const says = whyIn(runFor(retries, 9, { inputs: ['3s skew clients 1s', '5s crash api'] })).join(' ');
  expect(says).toContain('you crashed it');
  expect(says).not.toContain('both');
});

it('Why? does not blame the visitor for the faults of a report', async () => {
  const session = runFor((await openLab('retries')).lab, 8, { inputs: ['5s crash api'] });
  const says = whyIn(session, true).join(' ');
  expect(says).toMatch(/the report crashed it.*The report crashed api/);
  expect(says).not.toMatch(/\byour?\b/i);
});
