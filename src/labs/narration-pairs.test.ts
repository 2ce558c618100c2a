/**
 * The line with two faults, in every lab: it says what is so, and blames the fault that did the impact.
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { cohortsBetween } from '../kernel/request-cohorts';
import { createStreams, nextBelow, streamOffset } from '../kernel/random';
import { US_PER_S } from '../kernel/time';
import { applyEditedLog } from '../run/steering/apply-edited-log';
import { createLog } from '../run/history/log';
import type { Session } from '../run/session';
import { narrate, CounterfactualRun } from '../run/narration/index';
import { textOf } from '../run/narration/parts';
import { loadAllParts } from '../scenario/parts';
import type { Lab } from '../scenario/types';
import { loadLab } from './index';
import { testedLabs } from './testing/open-lab';
import { inputsOf, runFor, sessionOf } from './testing/runs';
import { falsehoodsOf } from './testing/narration';

const LONG = process.env.FAULTLINE_LONG !== undefined;
/** Pairs that are drawn from all faults of a lab. */
const DRAWN = LONG ? 12 : 1;
const FIRST = { atSec: 8, untilSec: 20 };
const SECOND = { atSec: 11, untilSec: 17 };
/** Both faults are open at the first two times, one at the third, and none at the others. */
const LOOKS_SEC = [13, 16, 19, 22, 25];

/** The long test has all pairs of crashes too. Of nodes that are alike it takes the first two. */
function pairsOf(id: string, { scenario }: Lab): string[][] {
  const nodes = scenario.nodes.filter(({ present }) => present !== false);
  const ids = nodes.map((node) => node.id);
  const links = scenario.links.filter(({ between }) => between.every((end) => ids.includes(end)));
  const streams = createStreams();
  const offset = streamOffset(streams, 1, id);
  const pick = <T>(from: readonly T[]): T => from[nextBelow(streams.words, offset, from.length)];
  const faultOn = (node: string): string =>
    pick([
      ...['crash', 'kill', 'pause', 'isolate'].map((action) => `${action} ${node}`),
      `slow ${node} 5`,
      `cut ${pick(links).between.join('<->')}`,
    ]);
  const drawn = Array.from({ length: DRAWN }, () => {
    const first = pick(ids);
    return [faultOn(first), faultOn(pick(ids.filter((other) => other !== first)))];
  });
  const few = nodes.filter(
    (node, i) => nodes.slice(0, i).filter(({ kind }) => kind === node.kind).length < 2,
  );
  const crashes = few.flatMap((a) =>
    few.filter((b) => b !== a).map((b) => [`crash ${a.id}`, `crash ${b.id}`]),
  );
  return [...drawn.filter(([a, b]) => a !== b), ...(LONG ? crashes : [])];
}

function during({ atSec, untilSec }: typeof FIRST, fault: string): string {
  return `${atSec}s..${untilSec}s ${fault}`;
}

function runWith(session: Session, inputs: readonly string[]): void {
  applyEditedLog(session, createLog());
  applyEditedLog(session, createLog(inputsOf(inputs)));
  session.seek(FIRST.atSec * US_PER_S - 1);
}

/** The fate of the requests that were asked since the second fault. */
function sinceSecond({ sim }: Session): { failed: number; answered: number } {
  const { givenUp, answered } = cohortsBetween(sim.world.metrics, SECOND.atSec * US_PER_S, Infinity);
  return { failed: givenUp, answered };
}

/** @param alone the same numbers in the run with the first fault alone */
function wrongBlame(session: Session, text: string, alone: ReturnType<typeof sinceSecond>): string[] {
  const { failed, answered } = sinceSecond(session);
  const blamesFirst = / because (?!of this).* still |without this /.test(text);
  if (
    blamesFirst &&
    !text.includes('first case') &&
    !text.includes('because of this') &&
    failed > 1.3 * alone.failed + 3
  )
    return [`with the first fault alone only ${alone.failed} of ${failed} fail`];
  const addsNothing = failed >= 10 && failed === alone.failed && answered === alone.answered;
  const tellsLosses = /\d requests (from .* )?(failed|timed out|got|were)/.test(text);
  return addsNothing && tellsLosses && !blamesFirst ? ['the second fault has caused none of it'] : [];
}

beforeAll(loadAllParts);

describe('the line with two faults', { timeout: LONG ? 1_800_000 : 60_000 }, () => {
  it.each(testedLabs.map(({ id }) => id))('is true in %s', async (id) => {
    const lab = await loadLab(id);
    if (!lab) throw new Error(`There is no lab ${id}.`);
    const session = sessionOf(lab, { lookMs: 15 });
    const without = new CounterfactualRun(Infinity);
    const withFirst = new Map<string, ReturnType<typeof sinceSecond>[]>();
    const problems = pairsOf(id, lab).flatMap(([first, second]) => {
      if (!withFirst.has(first)) runWith(session, [during(FIRST, first)]);
      const alone =
        withFirst.get(first) ??
        LOOKS_SEC.filter((sec) => sec < SECOND.untilSec).map((sec) => {
          session.advance(sec * US_PER_S);
          return sinceSecond(session);
        });
      withFirst.set(first, alone);
      runWith(session, [during(FIRST, first), during(SECOND, second)]);
      return LOOKS_SEC.flatMap((sec, i) => {
        session.advance(sec * US_PER_S);
        const narration = narrate(session, without);
        if (!narration) return ['The line says nothing.'];
        const text = textOf(narration.parts);
        const blame = i < alone.length ? wrongBlame(session, text, alone[i]) : [];
        return [...falsehoodsOf(session, narration), ...blame].map(
          (problem) => `${first}, ${second}, at ${sec} s: “${text}” But: ${problem}`,
        );
      });
    });
    expect(problems).toEqual([]);
  });

  it.each([
    [
      'zero-trust',
      'app',
      'audit',
      /^audit crashed\. No request is served because app is still down: \d+ requests/,
    ],
    ['live-voting', 'intake', 'store', /^store crashed\. .* because intake is still down/],
    [
      'outbox',
      'database',
      'relay',
      /^relay crashed\. No request is served because database is still down: \d+/,
    ],
    ['web-attacks', 'users', 'shop', /^shop crashed\. No client sends requests now\. users is still down\.$/],
  ])('in %s tells of a crash of %s, and then of %s', async (id, first, second, says) => {
    const lab = await loadLab(id);
    const narration =
      lab &&
      narrate(
        runFor(lab, 17, { inputs: [`10s crash ${first}`, `13s crash ${second}`] }),
        new CounterfactualRun(Infinity),
      );
    expect(narration && textOf(narration.parts)).toMatch(says);
  });
});
