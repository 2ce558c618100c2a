/**
 * Verifies an outage case study: checks, over many seeds, the facts that its guide asserts at each slide (`stops`) and
 * for each on-call action.
 */
import { US_PER_S } from '../../kernel/shared/time';
import type { Catalogue } from '../../scenario/model/catalogue';
import { stopSetup, type Act, type Fact, type Guide } from '../../scenario/formats/guides/guide';
import type { GuideLab } from '../../scenario/formats/guides/guide-goal';
import { createLog } from '../shared/log';
import { Session } from '../session';
import { measureFact, factHolds } from './facts';

/** The number of seeds, including the scenario's own, which is the one that the page shows. */
export const OUTAGE_SEEDS = 30;

export interface JudgedFact {
  id: string;
  title: string;
  held: boolean;
  says: string;
}

interface Claim {
  id: string;
  title: string;
  atSec: number;
  facts: readonly Fact[];
  /** An extra check that facts cannot express, such as that exactly one answer is correct. */
  extraCheck?: (session: Session) => boolean;
}

/** One run, and the claims to check during it. */
interface ClaimedRun {
  index: number;
  act?: Act;
  claims: Claim[];
}

function claimedRunsOf({ stops }: Guide): ClaimedRun[] {
  const slideClaims = stops.map(({ caption, atSec, shows = [] }, i): Claim => {
    const answers = i > 0 ? stops[i - 1].question?.answers : undefined;
    const correctTexts = new Set<string>();
    // Exactly one answer must be correct, and it must be the same one for every seed.
    const extraCheck = (session: Session): boolean => {
      const correctAnswers =
        answers?.filter(({ when }) => when.every((fact) => factHolds(session, fact))) ?? [];
      return !answers || (correctAnswers.length === 1 && correctTexts.add(correctAnswers[0].text).size === 1);
    };
    return { id: `stop-${i + 1}`, title: caption, atSec, facts: shows, extraCheck };
  });
  const actionRuns = stops.flatMap(({ onCall }, index) => {
    if (!onCall) return [];
    const { untilSec: atSec, over, acts } = onCall;
    const isOver = (session: Session): boolean => over.every((fact) => factHolds(session, fact));
    const doNothing: Act = { title: 'Do nothing', inputs: [], says: '', ends: false, shows: [] };
    return [doNothing, ...acts].map((act, i): ClaimedRun => {
      const title = `${act.title}: the outage ${act.ends ? 'ends' : 'goes on'}`;
      const facts = act.ends ? [...over, ...act.shows] : act.shows;
      const extraCheck = (session: Session): boolean => isOver(session) === act.ends;
      return { index, act, claims: [{ id: `act-${i}`, title, atSec, facts, extraCheck }] };
    });
  });
  return [{ index: stops.length - 1, claims: slideClaims }, ...actionRuns];
}

/** The range of a fact's metric over the seeds: `mean of db.queueLength 180 to 200`. */
function describeRange(fact: Fact, figures: readonly number[]): string[] {
  if (!('metric' in fact)) return [];
  const [min, max] = [Math.min(...figures), Math.max(...figures)].map((one) => Number(one.toPrecision(3)));
  const what = `${fact.over ? 'share' : fact.stat} of ${fact.metric}`;
  return [`${what} ${min}${max === min ? '' : ` to ${max}`}`];
}

/** Checks every claim, starting with the lab's own seed. @throws Error when a run lacks what a fact names */
export function judgeOutage(
  catalogue: Catalogue,
  lab: GuideLab,
  guide: Guide,
  seeds = OUTAGE_SEEDS,
): JudgedFact[] {
  return claimedRunsOf(guide).flatMap(({ index, act, claims }) => {
    const { inputs, ...setup } = stopSetup(lab, guide, index, act);
    const results = claims.map(({ facts }) => ({
      missed: [] as number[],
      figures: facts.map((): number[] => []),
    }));
    for (let seed = setup.seed; seed < setup.seed + seeds; seed++) {
      const spec = { ...setup, seed, log: createLog(inputs) };
      const session = new Session(catalogue, spec, { clockMs: () => 0, recorded: false });
      for (const [i, { atSec, facts, extraCheck }] of claims.entries()) {
        session.advance(Math.round(atSec * US_PER_S));
        for (const [k, fact] of facts.entries())
          if ('metric' in fact) results[i].figures[k].push(measureFact(session, fact));
        if (extraCheck?.(session) === false || !facts.every((fact) => factHolds(session, fact)))
          results[i].missed.push(seed);
      }
    }
    return claims.map(({ id, title, facts }, i) => {
      const { missed, figures } = results[i];
      const count = `${seeds - missed.length} of ${seeds} seeds${missed.length > 0 ? `, not seed ${missed[0]}` : ''}`;
      const says = `${[count, ...facts.flatMap((fact, k) => describeRange(fact, figures[k]))].join('; ')}.`;
      return { id, title, held: missed.length === 0, says };
    });
  });
}
