/** Results that this lab must show. The tests of every lab come first. */
import { describe, expect, it } from 'vitest';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import type { Simulation } from '../../kernel/simulation';
import { counted } from '../../kernel/testing/conservation';
import { bearerOf } from '../../nodes/edge/site';
import { answersIn, between, statusesOf, type Answer } from '../../nodes/edge/testing/answers';
import type { Beliefs, Exchanges, Matrix } from '../../nodes/display/view';
import { permissionOf } from '../../patterns/access/index';
import { CAUSES } from '../../patterns/edge/index';
import { readToken } from '../../patterns/tokens/index';
import { snapshotNode } from '../../run/cards/summaries';
import type { KnobValues } from '../../scenario/model/build';
import { testLab } from '../testing/every-lab';
import { traced } from '../testing/traces';
import { lab } from './lab';

await testLab('zero-trust');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 60_000 };
/** With these tokens ann has an expired one after 16 s. */
const SHORT = { 'auth.tokenSec': 10, 'staff.ratePerSec': 0 };

function brokenIn(sim: Simulation): string[] {
  return invariantStatuses(sim).flatMap(({ id, brokenAtUs }) => (brokenAtUs < 0 ? [] : id));
}

/** The causes of the refusals in a run, in their order. */
function causesIn(answers: readonly Answer[]): string[] {
  return answers.flatMap(({ body }) =>
    Object.entries(CAUSES).flatMap(([cause, { detail }]) => (body.includes(detail) ? cause : [])),
  );
}

describe('wrong requests', BUSY, () => {
  const wrong = (knobs: KnobValues = {}): Simulation =>
    traced(lab, 18, { ...SHORT, ...knobs }, ['17s do ann wrong']);
  const ALL = [
    'noToken',
    'malformed',
    'badSignature',
    'otherAlgorithm',
    'otherIssuer',
    'otherAudience',
    'expired',
    'noRight',
  ];

  it('get 401 for their token, each by its own check, and 403 for too few rights', () => {
    const sim = wrong();
    const refused = answersIn(sim).filter(({ status }) => status !== 200);
    expect(causesIn(refused)).toEqual(ALL);
    expect(refused.map(({ status }) => status)).toEqual([401, 401, 401, 401, 401, 401, 401, 403]);
    expect(brokenIn(sim)).toEqual([]);
  });

  it.each([
    ['checksAlgorithm', 'otherAlgorithm'],
    ['checksSignature', 'badSignature'],
    ['checksIssuer', 'otherIssuer'],
    ['checksAudience', 'otherAudience'],
    ['checksExpiry', 'expired'],
  ])('without %s, only the one for %s is served, and that breaks the invariant', (check, cause) => {
    const sim = wrong({ [`gateway.${check}`]: false });
    expect(causesIn(answersIn(sim))).toEqual(ALL.filter((one) => one !== cause));
    expect(brokenIn(sim)).toEqual(['nobody-beyond-rights']);
  });

  it('can be typed: every example fits into an input, and a token with one changed letter is refused', () => {
    const sim = wrong();
    const { picture } = snapshotNode<Exchanges>(sim, sim.node('ann'), { name: 'exchange', ask: null });
    const lines = picture?.examples.map(({ text }) => text.replaceAll('\n', '\\n')) ?? [];
    expect(lines).toHaveLength(10);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(200);
    const changed = lines[0].replace(/.$/, (last) => (last === 'A' ? 'Q' : 'A'));
    const typed = [lines[0], changed].map((line) => {
      const after = traced(lab, 19, SHORT, ['17s do ann wrong', `18s do ann send ${line}`]);
      return snapshotNode<Exchanges>(after, after.node('ann'), { name: 'exchange', ask: null }).picture?.typed
        ?.status;
    });
    expect(typed).toEqual([200, 401]);
  });
});

describe('a stolen token', BUSY, () => {
  /** The requests of a thief who asks 50 times a second, from 4 s on. */
  function theft(untilSec: number, inputs: readonly string[], knobs: KnobValues = {}): Answer[] {
    const sim = traced(lab, untilSec, { ...SHORT, ...knobs }, [
      '4s do ann steal',
      '9s spike ann 5x',
      ...inputs,
    ]);
    return answersIn(sim).filter(({ request }) => request.isManaged === false);
  }

  /** All requests before the time are served, and all from then on get this refusal. */
  function expectEndAt(answers: readonly Answer[], sec: number, cause: string): void {
    expect(statusesOf(answers.filter(between(0, sec)))).toEqual([200]);
    expect(answers.filter(between(sec - 0.3, sec))).not.toEqual([]);
    const after = answers.filter(between(sec));
    expect(after.filter(between(sec, sec + 0.3))).not.toEqual([]);
    expect(causesIn(after)).toEqual(after.map(() => cause));
  }

  it.each([
    [0, 0],
    [2, 0],
    [2, 3],
  ])(
    'works until its expiry + %i s of allowed skew + %i s that the clock is behind',
    (leewaySec, behindSec) => {
      const skew = behindSec > 0 ? [`2s skew gateway -${behindSec}s`] : [];
      const answers = theft(17, skew, { 'gateway.leewaySec': leewaySec });
      const expiry = readToken(bearerOf(answers[0].request) ?? '')?.claims.exp ?? NaN;
      expectEndAt(answers, expiry + leewaySec + behindSec, 'expired');
    },
  );

  it('works after its revocation until the news arrives', () => {
    const answers = theft(13, ['9500ms do auth revoke'], { 'auth.serviceShape': 'constant' });
    // The next fetch is at 12 s. It takes 40 ms each way, and 5 ms of work.
    expectEndAt(answers, 12.085, 'revoked');
  });

  it('works on when the news cannot arrive', () => {
    expectEndAt(theft(14, ['9500ms do auth revoke', '10s cut gateway<->auth']), 13, 'expired');
  });

  it('is refused at once when the risk rises, though it is valid', () => {
    const answers = theft(12, ['10s do policy raiseRisk'], { 'policy.serviceShape': 'constant' });
    // The policy engine decides 45 ms after a request has arrived at the gateway.
    expectEndAt(answers, 9.955, 'highRisk');
  });

  it('does not make its user’s own device unknown', () => {
    const sim = traced(lab, 5, SHORT, ['3s do ann steal', '4s do ann tryAll']);
    expect(causesIn(answersIn(sim))).toEqual(['noRight']);
  });
});

describe('a revocation', BUSY, () => {
  const REVOKE = ['4s do auth revoke'];

  it('stands in the truth at once, and in the belief of the gateway after its fetch', () => {
    const said = [5, 7].map((sec) => {
      const sim = traced(lab, sec, {}, REVOKE);
      const of = (id: string) =>
        snapshotNode<Beliefs>(sim, sim.node(id), { name: 'beliefs', ask: null }).picture;
      return [of('auth')?.truths?.[0].says, of('gateway')?.believers?.[0].holds[0].says];
    });
    const [[truth]] = said;
    expect(truth).toMatch(/^revoked/);
    expect(said).toEqual([
      [truth, 'valid'],
      [truth, truth],
    ]);
  });

  it('lets the real user log in again, and hits nobody else', () => {
    const answers = answersIn(traced(lab, 9, {}, REVOKE));
    expect(new Set(answers.filter(({ status }) => status === 401).map(({ to }) => to))).toEqual(
      new Set(['ann']),
    );
    expect(statusesOf(answers.filter(between(7)))).toEqual([200]);
  });
});

describe('while the policy engine is down', BUSY, () => {
  it.each([2000, 4000])('each decision serves for %i ms, and then the gateway is closed', (decisionMs) => {
    const sim = traced(lab, 12, { 'gateway.decisionMs': decisionMs }, ['5s crash policy']);
    const answers = answersIn(sim).filter(({ request }) => request.target !== '/login');
    const kindOf = ({ request }: Answer): string => `${request.client} ${permissionOf(request)}`;
    const during = answers.filter(between(5));
    // A decision comes 80 ms and more after its request, and is used after the timeout of 300 ms.
    const refusedAtAgeMs = during
      .filter(({ status }) => status === 503)
      .map((answer) => {
        const last = answers.findLast((one) => one.arrivedSec < 4.95 && kindOf(one) === kindOf(answer));
        return 1000 * (answer.arrivedSec + 0.3 - (last?.arrivedSec ?? -Infinity) - 0.08);
      });
    expect(statusesOf(during).sort()).toEqual([200, 503]);
    expect(Math.min(...refusedAtAgeMs)).toBeGreaterThanOrEqual(decisionMs);
    expect(statusesOf(during.filter(between(5.04 + decisionMs / 1000 - 0.3)))).toEqual([503]);
    expect(brokenIn(sim)).toEqual([]);
  });

  it('a kept refusal stays a refusal, and what was never decided gets 503', () => {
    const refusals = (inputs: readonly string[]): string[] => {
      const sim = traced(lab, 6, SHORT, [...inputs, '4s crash policy', '4500ms do ann tryAll']);
      return causesIn(
        answersIn(sim)
          .filter(between(4))
          .filter(({ request }) => request.target === '/payroll'),
      );
    };
    expect(refusals(['3s do ann tryAll'])).toEqual(['noRight']);
    expect(refusals([])).toEqual(['policyFailed']);
  });
});

describe('the audit log', BUSY, () => {
  const END = ['9s spike ann 0x', '9s spike staff 0x'];
  const run = (inputs: readonly string[], knobs: KnobValues = {}): Simulation =>
    traced(lab, 12, knobs, ['2s do ann wrong', ...inputs, ...END]);

  it.each([
    [[]],
    [['3s..7s crash audit']],
    [['3s..7s loss gateway<->audit 50%']],
    [['3s..7s duplicate gateway<->audit 50%', '3s..7s reorder gateway<->audit 50%']],
    [['3s..7s crash policy']],
  ])('has exactly one record for each request, refused ones too, after %j', (inputs) => {
    const sim = run(inputs);
    expect(counted(sim, 'gateway.requests.rejected')).toBe(7);
    expect(counted(sim, 'audit.written')).toBe(counted(sim, 'gateway.requests.arrived'));
    expect(brokenIn(sim)).toEqual([]);
  });

  it('gets the records that waited in a gateway when it crashed', () => {
    const sim = run(['3s..7s crash audit', '5s..6s crash gateway']);
    expect(counted(sim, 'audit.written')).toBeGreaterThanOrEqual(answersIn(sim).length);
    expect(counted(sim, 'audit.written')).toBeLessThanOrEqual(counted(sim, 'gateway.requests.arrived'));
    expect(brokenIn(sim)).toEqual([]);
  });

  it('lacks the refused requests when only the others are recorded', () => {
    const sim = run([], { 'gateway.auditsRefusals': false });
    expect(counted(sim, 'gateway.requests.arrived') - counted(sim, 'audit.written')).toBe(7);
    expect(brokenIn(sim)).toEqual(['one-record-each']);
  });

  it('shows who may do what', () => {
    const sim = traced(lab, 4, {}, ['2s do ann tryAll', '2s do staff tryAll']);
    const { picture } = snapshotNode<Matrix>(sim, sim.node('audit'), { name: 'matrix', ask: null });
    const allowed = picture?.rows.map(({ title, cells }) => [
      title,
      ...picture.columns.filter((_, i) => cells[i]?.tone === 'calm').map((column) => column.title),
    ]);
    expect(allowed).toEqual([
      ['ann', 'posts:delete', 'posts:read', 'posts:write'],
      ['bob', 'posts:read'],
      ['cleo', 'payroll:read', 'posts:delete', 'posts:read', 'posts:write'],
    ]);
  });
});
