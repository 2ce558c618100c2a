import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { everyNth, isLong } from '../kernel/testing/effort';
import { harmsOf } from '../kernel/metrics/harm';
import { narrate } from '../run/incident/index';
import type { IncidentLog } from '../run/incident/log';
import { totalsSince } from '../run/metrics/exact-count';
import { signalSourcesOf } from '../run/metrics/scope';
import { endCounters, ERROR_REASONS } from '../run/metrics/signals';
import type { Session } from '../run/session';
import { reportOf, reportText } from '../run/shared/incident-text';
import type { SignalScope } from '../scenario/lab/signals';
import { checkMuting, plainRun } from './testing/incident-oracle';
import { drawActions, variantsToPlay } from './testing/incidents';
import { inputsOf, sessionOf } from './testing/runs';

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : isLong ? [1, 2, 3] : [1];
const cases = await Promise.all(
  everyNth(await variantsToPlay(), 9).flatMap((play) =>
    SEEDS.map(async (seed) => ({ ...play, ...(await drawActions(play, seed)) })),
  ),
);

/** What is left of a wrong template, a count of nothing, and a count of one before a plural. */
const BAD_WORDS = /[{}]|NaN|undefined|Infinity|\S {2}\S|\b0 requests|(?<![\d,.])1 requests|-\d+ more/;

function logOf(session: Session, scope: SignalScope): IncidentLog {
  return narrate(session, { scope, step: null })?.log ?? expect.fail('There is no log.');
}

/** The requests that wait, and the backlog that there is, far beyond anything in the run without actions. */
function troubleIn({ model, branch, playheadUs }: Session, scope: SignalScope): string[] {
  const [run, quiet] = [branch.inputs, []].map((inputs) => plainRun(model, inputs, playheadUs));
  const clients = signalSourcesOf(model, scope).nodes.map((index) => model.nodes[index].id);
  const ageOf = ({ startUs, endUs }: (typeof run.requests)[number]): number =>
    Math.min(endUs, playheadUs) - startUs;
  const usualUs = quiet.requests.reduce((longest, request) => Math.max(longest, ageOf(request)), US_PER_S);
  const hanging = run.requests.filter(
    (one) => one.status === null && clients.includes(one.client) && ageOf(one) > 3 * usualUs,
  );
  const backlogs = model.nodes
    .filter(({ id }) => !scope.unused?.includes(id))
    .flatMap(({ id, kind }) =>
      harmsOf(kind).flatMap(
        ({ metric, isBacklog }) => (isBacklog && model.catalog.places.get(`${id}.${metric}`)) || [],
      ),
    )
    .filter(
      ({ index }) =>
        (run.samples.at(-1)?.gauges[index] ?? 0) >
        10 + 3 * Math.max(...quiet.samples.map(({ gauges }) => gauges[index] || 0)),
    );
  return [...hanging.slice(0, 1).map(({ client }) => `${client} waits`), ...backlogs.map(({ name }) => name)];
}

describe.each(cases.map((one) => [`${one.name}: ${one.inputs.join('; ')}`, one] as const))(
  '%s',
  (_, { lab, knobs, scope, inputs, untilUs }) => {
    let jumped: { session: Session; log: IncidentLog } | undefined;
    function jump(): { session: Session; log: IncidentLog } {
      if (jumped) return jumped;
      const session = sessionOf(lab, { knobs, inputs });
      session.advance(untilUs);
      return (jumped = { session, log: logOf(session, scope) });
    }

    it('has the failures of the charts, in well-formed words', () => {
      const { session, log } = jump();
      const counters = endCounters(signalSourcesOf(session.model, scope), ERROR_REASONS);
      const charted = totalsSince(session, counters, log.blocks[0].atUs).at(-1)?.total;
      expect([...log.blocks, log.unattributed].reduce((sum, { failed }) => sum + failed, 0)).toBe(charted);
      expect(reportText(reportOf(log))).not.toMatch(BAD_WORDS);
      if (process.env.DUMP)
        process.stdout.write(
          `DUMP ${JSON.stringify([expect.getState().currentTestName?.split(' > ')[0], reportText(reportOf(log))])}\n`,
        );
    });

    it('loses most of each line when its action is muted', () => {
      const { session, log } = jump();
      const result = checkMuting(session.model, session.branch.inputs, untilUs, log);
      if (process.env.DUMP)
        process.stdout.write(`MUTE ${result.lines} ${result.masked} ${result.problems.length}\n`);
      expect(result.problems, result.problems.join('; ')).toEqual([]);
    });

    it('is the same by playing and after rewinding, and changes no hash', () => {
      const { session: unwatched, log } = jump();
      const played = sessionOf(lab, { knobs, lookMs: 3 });
      const earlier = new Map<number, IncidentLog>();
      const pending = inputsOf(inputs);
      for (let us = 0; us < untilUs;) {
        const next = pending.at(0);
        us = Math.min(us + 410_007, untilUs, next ? next.atUs - 1 : Infinity);
        played.advance(us);
        if (next?.atUs === us + 1) {
          played.act({ ...next, lastsUs: next.untilUs === null ? undefined : next.untilUs - next.atUs });
          pending.shift();
        }
        if (played.branch.inputs.length > 0) earlier.set(us, logOf(played, scope));
      }
      const textAt = (one: IncidentLog | undefined): unknown => one && reportOf(one);
      expect(textAt(earlier.get(untilUs))).toEqual(textAt(log));
      const times = [...earlier.keys()];
      for (const us of [times[times.length >> 1], times[1], untilUs]) {
        played.seek(us);
        expect(textAt(logOf(played, scope))).toEqual(textAt(earlier.get(us)));
      }
      const plain = sessionOf(lab, { knobs, inputs });
      plain.advance(untilUs);
      expect([played.sim.hashHex(), unwatched.sim.hashHex()]).toEqual([
        plain.sim.hashHex(),
        plain.sim.hashHex(),
      ]);
    });

    it('is not calm while a request hangs or work piles up', () => {
      const { session, log } = jump();
      expect(log.now.every(({ tone }) => tone === 'calm') ? troubleIn(session, scope) : []).toEqual([]);
    });
  },
);
