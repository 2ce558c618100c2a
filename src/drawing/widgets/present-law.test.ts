/** In free play the cards of every variant show the present, under two drawn faults and after their end. */
import { expect, it } from 'vitest';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { everyNth, isLong } from '../../kernel/testing/effort';
import type { SimNode } from '../../kernel/world';
import { sessionOf } from '../../labs/testing/runs';
import { randomTrial, variantRuns, type VariantRun } from '../../labs/testing/variant-trials';
import type { CardDetail } from '../../protocol/messages';
import { ERROR_REASONS } from '../../run/metrics/signals';
import { runViewOf } from '../../run/metrics/view';
import { narrate } from '../../run/narration/index';
import type { Session } from '../../run/session';
import { loadAllParts } from '../../scenario/model/parts';
import { detailsAt, detailsRequestOf } from './testing/look';

const SEEDS = isLong ? [1, 2, 3] : [1];
const CALM_SEC = 2;
/** Its errors come with status 200, so the counters cannot tell them from successes. */
const HIDES_ERRORS = 'api-design/always-200';
const SUCCESSES = ['completed', 'fallback'];
const OUTCOMES = ['success', 'failure'] as const;

type Outcome = (typeof OUTCOMES)[number];

await loadAllParts();

/** The first of the trials from this seed on that has two faults. */
function trialOf(run: VariantRun, seed: number): ReturnType<typeof randomTrial> {
  const trial = randomTrial(run, seed);
  return trial.inputs.length === 2 ? trial : trialOf(run, seed + 100);
}

/** How the requests that a card shows have ended. Damage, such as a stale read, is no failed request. */
function outcomesOn({ widgets, period }: CardDetail): Outcome[] {
  return widgets.flatMap((widget) => {
    if (widget.is === 'attempts' && widget.form === 'parts')
      return widget.rows.flatMap(({ untilUs, hasFailed }) =>
        untilUs === undefined ? [] : hasFailed ? 'failure' : 'success',
      );
    if (widget.is === 'gates')
      return widget.lanes.flatMap(({ passed, hasFailed }) =>
        hasFailed ? 'failure' : passed < widget.gates.length ? [] : 'success',
      );
    if (widget.is === 'coins') return widget.are === 'given' ? 'success' : [];
    if (widget.is !== 'screen' || period?.untilUs === undefined) return [];
    if (widget.verdict?.stress === 'calm') return 'success';
    return /error|fail|not load|no page|unavailable/i.test(JSON.stringify(widget)) ? 'failure' : [];
  });
}

/** How many requests of all clients have ended in each way so far. */
function totalsOf(session: Session): Record<Outcome, number> {
  const count = (ends: readonly string[]): number =>
    clientsOf(session)
      .flatMap(({ id }) => ends.map((end) => `${id}.requests.${end}`))
      .filter((name) => session.model.catalog.places.has(name))
      .reduce((sum, name) => sum + runViewOf(session).count(name, 0), 0);
  return { success: count(SUCCESSES), failure: count(ERROR_REASONS) };
}

function clientsOf({ sim }: Session): SimNode[] {
  return sim.world.nodes.filter((node) => sim.kindOf(node).isSource);
}

/** For how long an outcome must have been absent, while requests had the other, before no card may show it. */
function windowsOf(session: Session): Record<Outcome, number> {
  const timeoutMs = Math.max(0, ...clientsOf(session).map(({ params }) => Number(params.timeoutMs) || 0));
  return {
    success: timeoutMs * US_PER_MS || CALM_SEC * US_PER_S,
    failure: CALM_SEC * Math.max(1, session.spec.scenario.pace) * US_PER_S,
  };
}

/** Stops at each moment, and gives the outcomes that are absent then. It also stops where their windows begin. */
function* absentOutcomes(session: Session, moments: readonly number[]): Generator<Outcome[]> {
  const windows = windowsOf(session);
  const startOf = (outcome: Outcome, us: number): number => Math.max(0, us - windows[outcome]);
  const stops = new Set(moments.flatMap((us) => [us, ...OUTCOMES.map((one) => startOf(one, us))]));
  const totals = new Map<number, Record<Outcome, number>>();
  for (const us of [...stops].sort((a, b) => a - b)) {
    session.advance(us);
    const now = totalsOf(session);
    totals.set(us, now);
    if (!moments.includes(us)) continue;
    yield OUTCOMES.filter((outcome) => {
      const before = totals.get(startOf(outcome, us)) ?? expect.fail();
      return OUTCOMES.every((one) => now[one] > before[one] === (one !== outcome));
    });
  }
}

it.each(everyNth(await variantRuns(), 12))(
  '$name: no example is over, none succeeds in an outage, and none fails after a recovery',
  async (run) => {
    const { pace } = run.lab.scenario;
    const flaws: string[] = [];
    for (const seed of SEEDS) {
      const { knobs, inputs, moments } = trialOf(run, seed);
      const session = sessionOf(run.lab, { knobs, inputs, seed });
      const times = moments.map((sec) => Math.round(sec * US_PER_S));
      for (const absent of absentOutcomes(session, times)) {
        const example = narrate(session, { scope: run.scope, step: null })?.example;
        const request = detailsRequestOf(run.lab, session, run.opened);
        const { cards } = await detailsAt(session, request, { example, isFreePlay: true });
        for (const [id, card] of Object.entries(cards)) {
          const place = `seed ${seed}, ${inputs.join('; ')}, at ${session.playheadUs / US_PER_S} s: ${id}`;
          if ((card?.period?.untilUs ?? Infinity) < session.playheadUs - CALM_SEC * pace * US_PER_S)
            flaws.push(`${place} shows an example that is over`);
          const shown = card && run.name !== HIDES_ERRORS ? outcomesOn(card) : [];
          for (const one of absent) if (shown.includes(one)) flaws.push(`${place} shows a ${one}`);
        }
      }
    }
    expect(flaws).toEqual([]);
  },
  120_000,
);
