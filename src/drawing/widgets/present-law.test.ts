/** In free play the cards of every variant show the present, under two drawn faults and after their end. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { everyNth, isLong } from '../../kernel/testing/effort';
import { sessionOf } from '../../labs/testing/runs';
import { randomTrial, variantRuns, type VariantRun } from '../../labs/testing/variant-trials';
import type { CardDetail } from '../../protocol/messages';
import { runViewOf } from '../../run/metrics/view';
import { narrate } from '../../run/narration/index';
import type { Session } from '../../run/session';
import { loadAllParts } from '../../scenario/model/parts';
import { detailsAt, detailsRequestOf } from './testing/look';

const SEEDS = isLong ? [1, 2, 3] : [1];
const CALM_SEC = 2;
/** Its errors come with status 200, so the counters cannot tell them from successes. */
const HIDES_ERRORS = 'api-design/always-200';
const FAILURES = ['failed', 'timedOut', 'rejected', 'lost'];

await loadAllParts();

/** The first of the trials from this seed on that has two faults. */
function trialOf(run: VariantRun, seed: number): ReturnType<typeof randomTrial> {
  const trial = randomTrial(run, seed);
  return trial.inputs.length === 2 ? trial : trialOf(run, seed + 100);
}

/** How the requests that a card shows have ended. Damage, such as a stale read, is no failed request. */
function outcomesOn({ widgets, period }: CardDetail): ('success' | 'failure')[] {
  return widgets.flatMap((widget) => {
    if (widget.is === 'attempts' && widget.form === 'parts')
      return widget.rows.flatMap(({ untilUs, hasFailed }) =>
        untilUs === undefined ? [] : hasFailed ? 'failure' : 'success',
      );
    if (widget.is !== 'screen' || period?.untilUs === undefined) return [];
    if (widget.verdict?.stress === 'calm') return 'success';
    return /error|fail|not load|no page|unavailable/i.test(JSON.stringify(widget)) ? 'failure' : [];
  });
}

/** The outcome that no request of a client has had lately, while some had the other. */
function absentOutcome(session: Session, pace: number): 'success' | 'failure' | undefined {
  const { sim, playheadUs, model } = session;
  const clients = sim.world.nodes.filter((node) => node.present && sim.kindOf(node).isSource);
  const count = (ends: readonly string[], sec: number): number =>
    clients
      .flatMap(({ id }) => ends.map((end) => `${id}.requests.${end}`))
      .filter((name) => model.catalog.places.has(name))
      .reduce(
        (sum, name) => sum + runViewOf(session).count(name, Math.floor(playheadUs / US_PER_S - sec)),
        0,
      );
  const timeoutSec = Math.max(0, ...clients.map(({ params }) => Number(params.timeoutMs) || 0)) / 1000;
  const successes = ['completed', 'fallback'];
  if (count(successes, timeoutSec || CALM_SEC) === 0 && count(FAILURES, timeoutSec || CALM_SEC) > 0)
    return 'success';
  const calmSec = CALM_SEC * Math.max(1, pace);
  return count(FAILURES, calmSec) === 0 && count(successes, calmSec) > 0 ? 'failure' : undefined;
}

it.each(everyNth(await variantRuns(), 12))(
  '$name: no example is over, none succeeds in an outage, and none fails after a recovery',
  async (run) => {
    const { pace } = run.lab.scenario;
    const flaws: string[] = [];
    for (const seed of SEEDS) {
      const { knobs, inputs, moments } = trialOf(run, seed);
      const session = sessionOf(run.lab, { knobs, inputs, seed });
      for (const sec of moments) {
        session.advance(Math.round(sec * US_PER_S));
        const example = narrate(session, { scope: run.scope, step: null })?.example;
        const request = detailsRequestOf(run.lab, session, run.opened);
        const { cards } = await detailsAt(session, request, { example, isFreePlay: true });
        const absent = run.name === HIDES_ERRORS ? undefined : absentOutcome(session, pace);
        for (const [id, card] of Object.entries(cards)) {
          const place = `seed ${seed}, ${inputs.join('; ')}, at ${sec} s: ${id}`;
          if ((card?.period?.untilUs ?? Infinity) < session.playheadUs - CALM_SEC * pace * US_PER_S)
            flaws.push(`${place} shows an example that is over`);
          if (card && absent && outcomesOn(card).includes(absent)) flaws.push(`${place} shows a ${absent}`);
        }
      }
    }
    expect(flaws).toEqual([]);
  },
  120_000,
);
