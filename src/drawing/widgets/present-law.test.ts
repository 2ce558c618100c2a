/** In free play the cards of every variant show the present, under two drawn faults and after their end. */
import { expect, it } from 'vitest';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { everyNth, isLong } from '../../kernel/testing/effort';
import type { SimNode } from '../../kernel/world';
import { sessionOf } from '../../labs/testing/runs';
import { randomTrial, variantRuns, type VariantRun } from '../../labs/testing/variant-trials';
import type { Arrow } from '../../nodes/display/details/arrows';
import type { CardDetail } from '../../protocol/messages';
import { ERROR_REASONS } from '../../run/metrics/signals';
import { runViewOf } from '../../run/metrics/view';
import { narrate } from '../../run/narration/index';
import type { Session } from '../../run/session';
import { loadAllParts } from '../../scenario/model/parts';
import { detailsAt, detailsRequestOf } from './testing/look';

const SEEDS = isLong ? [1, 2, 3] : [1];
const CALM_SEC = 2;
const STEP_US = 100_000;
const SUCCESSES = ['completed', 'fallback'];
const OUTCOMES = ['success', 'failure'] as const;

type Outcome = (typeof OUTCOMES)[number];

/** By the start of a variant's name, what its cards may show although no client's request has ended that way. */
const EXCEPTIONS: Readonly<Record<string, readonly Outcome[]>> = {
  // Its errors come with status 200, so the counters cannot tell them from successes.
  'api-design/always-200': OUTCOMES,
  // A tail sampler keeps a failed trace only after a wait, so its newest trace is that much older than the request.
  'observability/tail-sampling': ['failure'],
  // The phone shows the work of the consumers, which go on with the log when the producers have stopped.
  'partitioned-log/': ['success'],
};

await loadAllParts();

/** The first of the trials from this seed on that has two faults. */
function trialOf(run: VariantRun, seed: number): ReturnType<typeof randomTrial> {
  const trial = randomTrial(run, seed);
  return trial.inputs.length === 2 ? trial : trialOf(run, seed + 100);
}

const FAILURE_WORDS = /error|fail|not load|no page|unavailable|rejected|\b(429|50\d)\b/i;

/**
 * How the requests that a card shows have ended. Damage, such as a stale read, is no failed request, and neither is a
 * blocked attack. A widget with a time axis dates each request, as a chart does, so it may show the past.
 */
function outcomesOn({ widgets, period }: CardDetail): Outcome[] {
  return widgets.flatMap((widget) => {
    if (widget.is === 'attempts' && widget.form === 'parts')
      return widget.rows.flatMap(({ untilUs, hasFailed }) =>
        untilUs === undefined ? [] : hasFailed ? 'failure' : 'success',
      );
    if (widget.is === 'gates')
      return widget.lanes.flatMap(({ passed, hasFailed, isHarmful }) =>
        isHarmful ? [] : hasFailed || passed < widget.gates.length ? 'failure' : 'success',
      );
    if (widget.is === 'coins') return widget.are === 'given' ? 'success' : [];
    if (widget.is !== 'screen' || (period && period.untilUs === undefined)) return [];
    if (widget.verdict?.stress === 'calm' || widget.isServed) return 'success';
    return FAILURE_WORDS.test(JSON.stringify([widget.items, widget.verdict])) ? 'failure' : [];
  });
}

/**
 * Only a response that reaches a client ends a request. A lost attempt may be retried, and a call between servers may
 * fail while the request succeeds, or the other way round.
 */
function outcomesOfArrow(session: Session, { to, text, look, fate }: Arrow): Outcome[] {
  const isToClient = clientsOf(session).some(({ id, index }) =>
    [id, session.model.nodes[index].group].includes(to),
  );
  if (!isToClient || fate) return [];
  if (look === 'failed' || look === 'refused' || FAILURE_WORDS.test(text)) return ['failure'];
  return look === 'answers' ? ['success'] : [];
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

/** For how long an outcome must have been absent before no card may show it. */
function windowsOf(session: Session): Record<Outcome, number> {
  const timeoutMs = Math.max(0, ...clientsOf(session).map(({ params }) => Number(params.timeoutMs) || 0));
  return {
    success: timeoutMs * US_PER_MS || CALM_SEC * US_PER_S,
    failure: CALM_SEC * Math.max(1, session.spec.scenario.pace) * US_PER_S,
  };
}

/**
 * Gives the outcomes that no card may show. It stops at each moment, and as soon as an outcome has become absent, which
 * is when a card that lags still shows it.
 */
function* absentOutcomes(session: Session, moments: readonly number[]): Generator<Outcome[]> {
  const windows = windowsOf(session);
  const lastUs = { success: 0, failure: 0 };
  const onsets = new Set<Outcome>();
  let before = totalsOf(session);
  for (let us = STEP_US; us <= Math.max(...moments); us += STEP_US) {
    session.advance(us);
    const now = totalsOf(session);
    for (const one of OUTCOMES) if (now[one] > before[one]) lastUs[one] = us;
    before = now;
    const isAbsent = (one: Outcome): boolean => us - lastUs[one] >= windows[one];
    // Without a success, the last failure is still the latest news.
    const absent = OUTCOMES.filter(
      (one) => isAbsent(one) && (one === 'success' || us - lastUs.success < windows.failure),
    );
    const begun = absent.filter((one) => now[one] > 0 && !onsets.has(one));
    for (const one of begun) onsets.add(one);
    if (moments.includes(us) || begun.length > 0) yield absent;
  }
}

it.each(everyNth(await variantRuns(), 12))(
  '$name: no example is over, none succeeds in an outage, and none fails after a recovery',
  async (run) => {
    const { pace } = run.lab.scenario;
    const allowed = Object.entries(EXCEPTIONS).flatMap(([name, some]) =>
      run.name.startsWith(name) ? some : [],
    );
    const flaws: string[] = [];
    for (const seed of SEEDS) {
      const { knobs, inputs, moments } = trialOf(run, seed);
      const session = sessionOf(run.lab, { knobs, inputs, seed });
      const times = moments.map((sec) => Math.round(sec * US_PER_S));
      for (const absent of absentOutcomes(session, times)) {
        const example = narrate(session, { scope: run.scope, step: null })?.example;
        const request = detailsRequestOf(run.lab, session, run.opened);
        const { cards, arrows } = await detailsAt(session, request, { example, isFreePlay: true });
        const moment = `seed ${seed}, ${inputs.join('; ')}, at ${session.playheadUs / US_PER_S} s`;
        const judge = (name: string, shown: readonly Outcome[]): void => {
          for (const one of absent.filter((outcome) => !allowed.includes(outcome)))
            if (shown.includes(one)) flaws.push(`${moment}: ${name} shows a ${one}`);
        };
        for (const [id, card] of Object.entries(cards)) {
          if ((card?.period?.untilUs ?? Infinity) < session.playheadUs - CALM_SEC * pace * US_PER_S)
            flaws.push(`${moment}: ${id} shows an example that is over`);
          if (card) judge(id, outcomesOn(card));
        }
        for (const arrow of arrows) judge(`“${arrow.text}” to ${arrow.to}`, outcomesOfArrow(session, arrow));
      }
    }
    expect(flaws).toEqual([]);
  },
  120_000,
);
