// @slow
/** Each challenge can be won with a margin, and only with its lesson. `npm run test:long` takes 100 seeds. */
import { describe, expect, it } from 'vitest';
import { costOf } from '../builder/cost';
import { isLong } from '../kernel/testing/effort';
import { checkChallenge, writeChallenge } from './shared/file';
import { CHALLENGES } from './shared/list/index';
import { drawn, judged } from './testing/judged';
import { TEMPTING } from './testing/tempting';
import { sketched, TEXTBOOK } from './testing/textbook';
import type { Challenge, Piece, Sketch } from './shared/types';

const SEEDS = isLong ? 100 : 3;

/** The plain designs that are the lesson, or another form of it. */
const RIGHT: Readonly<Partial<Record<string, readonly string[]>>> = {
  hundred: ['servers', 'cdn', 'cache'],
  sale: ['cdn', 'cache'],
  hot: ['cdn', 'cache'],
  fresh: ['cdn', 'cache'],
};

/** No setting is changed, and all money that is left goes into servers. */
function plain(challenge: Challenge, extra: string): Sketch | null {
  const { given, offers, rules, budget } = challenge;
  const named = (part: string): string[] => Object.keys(given).filter((name) => given[name].part === part);
  const hasStore = rules.length > 0;
  const params = {
    data: [extra === 'cache' && 'cache', hasStore && 'db'].filter(Boolean).join(' '),
    [hasStore ? 'callsOnWrite' : 'calls']: named('partner').join(' '),
  };
  const parts: Record<string, Piece> = {
    lb: { part: 'balancer', params: { servers: 'api' } },
    api: { part: 'service', params },
  };
  if (extra === 'cdn') parts.cdn = { part: 'cdn', params: { next: 'lb' } };
  if (extra === 'cache') parts.cache = { part: 'cache' };
  if (hasStore && !('db' in given)) parts.db = { part: 'database' };
  if (Object.values(parts).some(({ part = '' }) => !offers.includes(part))) return null;
  for (const name of named('clients')) parts[name] = { params: { to: extra === 'cdn' ? 'cdn' : 'lb' } };
  const count = 1 + Math.floor((budget - costOf(drawn(challenge, parts))) / 40);
  return count < 1 ? null : { ...parts, api: { ...parts.api, count } };
}

it('there are twenty, each with all its words', () => {
  expect(new Set(CHALLENGES.map(({ id }) => id)).size).toBe(20);
  for (const challenge of CHALLENGES) {
    expect([challenge.task, challenge.lesson, challenge.next, challenge.hints[1]].every(Boolean)).toBe(true);
    expect(checkChallenge(writeChallenge(challenge))).toEqual({ ok: true, value: challenge });
  }
});

describe.each(CHALLENGES)('$id', { timeout: 600_000 }, (challenge) => {
  it('the reference holds in every seed, with a margin', async () => {
    const verdict = await judged(challenge, drawn(challenge), SEEDS);
    expect(verdict).toMatchObject({ problems: [], notes: [], held: SEEDS });
    for (const [i, { says, of, over, atLeast, atMost = 0 }] of challenge.targets.entries()) {
      const value = verdict.targets[i].worst?.value ?? NaN;
      // At most nine tenths of what a target allows is used: of its time, or of its failures.
      if (atLeast === undefined) expect(value, says).toBeLessThanOrEqual(0.9 * atMost);
      else if (of === 'count' && !over) expect(0.9 * value, says).toBeGreaterThanOrEqual(atLeast);
      else expect(100 - value, says).toBeLessThanOrEqual(0.9 * (100 - atLeast));
    }
  });

  it.each(TEXTBOOK[challenge.id])('the textbook wins: %s', async (steps) => {
    const verdict = await judged(challenge, sketched(challenge, steps), isLong ? undefined : 2);
    expect(verdict).toMatchObject(isLong ? { passes: true } : { held: 2 });
  });

  it.each(Object.entries(TEMPTING[challenge.id]))('"%s" is allowed, and fails early', async (_, sketch) => {
    const { problems, seeds, held } = await judged(challenge, drawn(challenge, sketch), 6);
    expect([problems, seeds - held]).toEqual([[], 2]);
  });

  it('is not won without its lesson', async () => {
    const hollow = Object.entries(challenge.reference ?? {}).map(
      ([name, piece]) => [name, piece.part === 'service' ? { ...piece, params: {} } : piece] as const,
    );
    const sketches = {
      start: {},
      hollow: challenge.offers.length > 0 ? Object.fromEntries(hollow) : null,
      ...Object.fromEntries(['servers', 'cdn', 'cache'].map((extra) => [extra, plain(challenge, extra)])),
    };
    for (const [name, sketch] of Object.entries(sketches)) {
      if (!sketch || RIGHT[challenge.id]?.includes(name)) continue;
      expect((await judged(challenge, drawn(challenge, sketch))).passes, name).toBe(false);
    }
  });
});
