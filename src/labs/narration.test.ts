/** The narration, over first breaks and faults in every lab: what it says must be so. */
import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { cohortsBetween } from '../kernel/metrics/request-cohorts';
import { US_PER_S } from '../kernel/shared/time';
import { createLog } from '../run/shared/log';
import { meanOf } from '../run/metrics/metrics-of';
import { signalsIn, signalsNow } from '../run/metrics/signals';
import type { Session } from '../run/session';
import { isRunning } from '../run/narration/context';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import type { Narration } from '../run/narration/narration';
import { breaksOf, firstBreak } from '../scenario/lab/first-break';
import { PLAIN_GRID } from '../scenario/lab/signals';
import { loadAllParts } from '../scenario/model/parts';
import type { Lab } from '../scenario/lab/types';
import { explainWhy } from '../run/trace/why';
import { isCut, linksBetween } from '../run/why/reach';
import { formatInput } from '../scenario/text/words';
import { loadLab } from './index';
import { testedLabs } from './testing/open-lab';
import { inputsOf, sessionOf } from './testing/runs';
import { DENIALS, falsehoodsOf } from './testing/narration';
import { everyNth, isLong } from '../kernel/testing/effort';
import { applyEditedLog } from '../run/steering/apply-edited-log';

const AT_SEC = 10;

/** A session that has lived for ten seconds. All faults are tried in it, one after the other. */
async function livedIn(id: string): Promise<{ lab: Lab; session: Session }> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  const session = sessionOf(lab, { lookMs: 15 });
  session.advance(AT_SEC * US_PER_S - 1);
  return { lab, session };
}

function breakIt(session: Session, action: string, untilSec = ''): void {
  applyEditedLog(session, createLog());
  session.refusals.take();
  applyEditedLog(session, createLog(inputsOf([`${AT_SEC}s${untilSec} ${action}`])));
}

/** The line so many seconds after the action. */
function lineAt(session: Session, afterSec: number): Narration {
  session.advance((AT_SEC + afterSec) * US_PER_S);
  const narration = narrate(session);
  if (!narration) throw new Error('The line says nothing.');
  return narration;
}

function firstWords(lab: Lab): string {
  const first = firstBreak(lab);
  if (!first) throw new Error('There is nothing to break first.');
  return formatInput({ id: '', muted: false, atUs: 0, untilUs: null, ...first }).replace(/^\S+ /, '');
}

/** Faults of a lab: all in the long test, and otherwise the crash of a node and a cut. */
function faultsOf({ scenario }: Lab): string[] {
  const ids = scenario.nodes.filter(({ present }) => present !== false).map(({ id }) => id);
  const links = scenario.links.filter(({ between }) => between.every((id) => ids.includes(id)));
  const cuts = links.map(({ between }) => `cut ${between.join('<->')}`);
  if (!isLong) return [`crash ${ids[Math.floor(ids.length / 2)]}`, cuts[cuts.length - 1]];
  return [
    ...ids.flatMap((id) => [`crash ${id}`, `kill ${id}`, `pause ${id}`, `slow ${id} 5`, `isolate ${id}`]),
    ...cuts,
  ];
}

/** The state of each node, its mean response time, the messages on its links, and the fate of its requests. */
function statesOf({ sim: { world, model }, playheadUs }: Session): Map<string, unknown> {
  const tookMs = (id: string): number =>
    model.catalog.places.has(`${id}.responseTimeMs`)
      ? meanOf(model, world.metrics, `${id}.responseTimeMs`, 0, playheadUs, playheadUs)
      : 0;
  const sentBy = (index: number): number[] =>
    world.links.filter(({ from, to }) => [from, to].includes(index)).map(({ sent }) => sent);
  return new Map(
    world.nodes.map(({ id, state, index }) => [
      id,
      [structuredClone(state), tookMs(id), sentBy(index), cohortsBetween(world.metrics, 0, Infinity, index)],
    ]),
  );
}

/** A sentence that says of a node that it has not changed. */
const UNCHANGED = /has not noticed yet|on with the cached list|still lists as ready|counts as healthy/;

/** Nodes that a line names although they stand exactly as in the run without the action. */
function untouched(
  session: Session,
  { parts, aboutInput }: Narration,
  baseline: Map<string, unknown>,
): string[] {
  const { model, world } = session.sim;
  const hit = session.branch.inputs.find(({ id }) => id === aboutInput)?.target.split(/<?->/) ?? [];
  const targets = world.nodes.filter(({ id }) => hit.includes(id));
  const severed = world.nodes.filter((one) =>
    targets.some((target) =>
      isRunning(target) ? isCut(model, world, target, one) : linksBetween(model, target, one).length > 0,
    ),
  );
  const sentences = textOf(parts).split('. ');
  const named = parts.flatMap(({ link }, i) => {
    if (!link || !('node' in link) || hit.includes(link.node)) return [];
    const sentence = sentences[textOf(parts.slice(0, i)).split('. ').length - 1];
    // What a node cannot do without the fault's target is true before it has tried.
    const isUnable = sentence.includes(' cannot ') && severed.some(({ id }) => id === link.node);
    return isUnable || UNCHANGED.test(sentence) ? [] : [link.node];
  });
  const states = statesOf(session);
  return named.filter((id) => isDeepStrictEqual(states.get(id), baseline.get(id)));
}

/** Since the action somebody was refused or got no answer, although the line denies it. */
function deniesLoss({ sim }: Session, { rule }: Narration): boolean {
  if (!DENIALS.includes(rule)) return false;
  const clients = sim.model.nodes.flatMap(({ kind }, index) => (kind.isSource === true ? [index] : []));
  return clients.some(
    (index) => cohortsBetween(sim.world.metrics, AT_SEC * US_PER_S, Infinity, index).givenUp > 0,
  );
}

beforeAll(loadAllParts);

const labIds = testedLabs.map(({ id }) => id);

describe.each(labIds)('%s', { timeout: isLong ? 600_000 : 60_000 }, (id) => {
  it('invites to a first break that shows within ten seconds', async () => {
    const { lab, session } = await livedIn(id);
    for (const text of [lab.invitation?.is, lab.invitation?.try]) {
      expect(text).toMatch(/^\S.*[^.]\.$/);
      expect(text?.length).toBeLessThan(100);
    }
    const absent = lab.scenario.nodes.filter(({ present }) => present === false);
    expect(breaksOf(lab).filter(({ target }) => absent.some((node) => node.id === target))).toEqual([]);
    breakIt(session, firstWords(lab));
    const lines = [1, 3, 6, 10].map((sec) => lineAt(session, sec));
    expect(session.refusals.take()).toEqual([]);
    const shown = lines.filter(({ rule }) => !DENIALS.includes(rule));
    expect(shown, lines.map(({ parts }) => textOf(parts)).join('\n')).not.toEqual([]);
  });

  it.runIf(everyNth(labIds, 4, 2).includes(id))(
    'says what is so, the same after going back and forth',
    async () => {
      const { lab, session } = await livedIn(id);
      const times = [0.5, 3, 6, 12];
      const baseline = times.map((sec) => {
        session.advance((AT_SEC + sec) * US_PER_S);
        return statesOf(session);
      });
      session.seek(AT_SEC * US_PER_S - 1);
      for (const fault of faultsOf(lab)) {
        breakIt(session, fault, `..${AT_SEC + 8}s`);
        const lines = times.map((sec, i) => {
          const narration = lineAt(session, sec);
          const text = `${fault}, ${sec} s later: ${textOf(narration.parts)}`;
          expect(untouched(session, narration, baseline[i]), text).toEqual([]);
          expect(falsehoodsOf(session, narration), text).toEqual([]);
          expect(deniesLoss(session, narration), text).toBe(false);
          return narration;
        });
        session.seek((AT_SEC + 3) * US_PER_S);
        expect(narrate(session)).toEqual(lines[1]);
        session.seek((AT_SEC + 12) * US_PER_S);
        expect(narrate(session)).toEqual(lines[3]);
      }
    },
  );
});

it('blames no fault for one slow request that the run without it has too', async () => {
  const { session } = await livedIn('two-phase-commit');
  breakIt(session, 'cut flight<->hotel');
  const { parts } = lineAt(session, 3);
  const [before] = signalsIn(session, {}, [{ fromUs: 2 * US_PER_S, toUs: AT_SEC * US_PER_S }]);
  expect(signalsNow(session, {}, PLAIN_GRID).p99Ms).toBeGreaterThan(2 * before.p99Ms);
  expect(textOf(parts)).not.toContain('latency');
});

/** What took part in a broken invariant, and what each part of it led back to. */
it.each([
  ['cache-stampede', 'one-load-at-a-time', 2, 'crash cache'],
  ['cache-invalidation', 'no-stale-read', 2, 'crash bus'],
])(
  'in %s the chain of a broken invariant has the others that took part',
  async (id, invariantId, least, action) => {
    const { session } = await livedIn(id);
    breakIt(session, action);
    session.advance((AT_SEC + 8) * US_PER_S);
    const { world, model } = session.sim;
    const index = model.invariants.findIndex((one) => one.id === invariantId);
    const why = explainWhy(session, { about: 'event', event: world.invariants[index].brokenAtEvent });
    expect(why?.steps[0].kind).toBe('invariant');
    const others = why?.steps.filter(({ part, depth }) => part === 'reason' && depth === 1) ?? [];
    expect(others.length + 1).toBeGreaterThanOrEqual(least);
    expect(why?.steps.map(({ text }) => text)).toContain(
      `you: ${action.charAt(0).toUpperCase()}${action.slice(1)}`,
    );
  },
);
