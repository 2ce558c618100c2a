// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  checkWords,
  createSupervised,
  doubtsItself,
  isReady,
  isRestarting,
  onLivenessProbe,
  onReadinessProbe,
  reportOf,
  restart,
  type CheckResult,
  type ProbedServer,
  type SupervisionRules,
} from './index';

const SECOND = 1_000_000;
const RULES: SupervisionRules = {
  readiness: { failureThreshold: 2, successThreshold: 2 },
  liveness: { failureThreshold: 3 },
  startUpUs: 5 * SECOND,
  backOffUs: 10 * SECOND,
  maxBackOffUs: 60 * SECOND,
  forgiveAfterUs: 600 * SECOND,
  bugs: { unreadyMeansDead: false },
};

const check = (outcome: CheckResult['outcome'], critical: boolean, name = 'db'): CheckResult => ({
  name,
  critical,
  outcome,
  tookUs: 12_400,
});

describe('reports', () => {
  it.each([
    ['healthy', 200, [check('up', true), check('up', false)]],
    ['degraded', 200, [check('up', true), check('down', false)]],
    ['degraded', 200, [check('silent', false), check('silent', false)]],
    ['unhealthy', 503, [check('silent', true), check('up', false)]],
    ['unhealthy', 503, [check('down', false), check('down', true)]],
    ['healthy', 200, []],
  ] as const)('[CK1] [CK2] [CK3] %s, %i: %o', (status, code, checks) => {
    expect(reportOf([...checks])).toEqual({ status, code, checks });
  });

  it('[CK1] is 503 exactly when something critical does not pass', async () => {
    const any = fc.record({
      name: fc.string(),
      critical: fc.boolean(),
      outcome: fc.constantFrom('up' as const, 'down' as const, 'silent' as const),
      tookUs: fc.nat(),
    });
    await fc.assert(
      fc.property(fc.array(any), (checks) => {
        const missing = checks.some(({ critical, outcome }) => critical && outcome !== 'up');
        expect(reportOf(checks).code).toBe(missing ? 503 : 200);
      }),
    );
  });

  it.each([
    ['up after 12 ms, critical', check('up', true)],
    ['down after 12 ms', check('down', false)],
    ['no answer in 12 ms, critical', check('silent', true)],
  ])('reads: %s', (words, result) => {
    expect(checkWords(result)).toBe(words);
  });
});

/**
 * One probe per second. Readiness is R or r, liveness L or l; small letters fail. @returns the states after each probe
 */
function probe(server: ProbedServer, letters: string, fromSec = 1, rules = RULES): string {
  const modes = Array.from(letters).map((letter, index) => {
    const atUs = (fromSec + index) * SECOND;
    const ended = /r/i.test(letter) ? onReadinessProbe : onLivenessProbe;
    ended(server, rules, letter === letter.toUpperCase(), atUs, atUs);
    return server.mode;
  });
  return modes.join(' ');
}

describe('readiness', () => {
  it('[CK6] two failures in a row take a server out, two passes let it in', () => {
    const server = createSupervised('s1', 0, 'ready');
    expect(probe(server, 'rRrrRrRR')).toBe('ready ready ready unready unready unready unready ready');
  });

  it('[CK5] tells what was asked and refused', () => {
    const server = createSupervised('s1', 0, 'ready');
    expect(onReadinessProbe(server, RULES, false, 1, 2)).toEqual({
      event: 'readinessFails',
      from: 'ready',
      to: 'ready',
      guard: '',
      refused: [
        { guard: 'unreadyMeansDead', to: 'doomed' },
        { guard: 'enoughFailed', to: 'unready' },
      ],
    });
    expect(onReadinessProbe(server, RULES, true, 1, 2)).toBe('unchanged');
  });

  it('[CK7] never restarts, however long it fails, unless that is taken for death', () => {
    const server = createSupervised('s1', 0, 'ready');
    probe(server, 'r'.repeat(200));
    expect(server.mode).toBe('unready');
    expect(restart(server, RULES, 1000 * SECOND)).toBeNull();
    const mistaken = createSupervised('s1', 0, 'ready');
    expect(probe(mistaken, 'rr', 1, { ...RULES, bugs: { unreadyMeansDead: true } })).toBe('ready doomed');
  });
});

describe('liveness', () => {
  it('[CK8] three failures in a row doom a server, whether it is in service or not', () => {
    expect(probe(createSupervised('s1', 0, 'ready'), 'llLlll')).toBe('ready ready ready ready ready doomed');
    expect(probe(createSupervised('s1', 0, 'ready'), 'rrlll')).toBe('ready unready unready unready doomed');
  });

  it('[CK9] the first restart comes at once, the next after a wait that doubles up to its limit', () => {
    const server = createSupervised('s1', 0, 'ready');
    const waits: number[] = [];
    for (let atSec = 100; waits.length < 6; atSec += 100) {
      probe(server, 'lll', atSec);
      expect(server.mode).toBe('doomed');
      const doomedUs = server.sinceUs;
      const waitUs = server.restartAtUs - doomedUs;
      if (waitUs > 0) expect(restart(server, RULES, server.restartAtUs - 1)).toBeNull();
      expect(restart(server, RULES, server.restartAtUs)).toMatchObject({ from: 'doomed', to: 'starting' });
      waits.push(waitUs / SECOND);
    }
    expect(waits).toEqual([0, 10, 20, 40, 60, 60]);
    expect(isRestarting(server)).toBe(true);
  });

  it('[CK9] who has run for long has no restarts behind it', () => {
    const server = createSupervised('s1', 0, 'ready');
    probe(server, 'lll');
    restart(server, RULES, 3 * SECOND);
    probe(server, 'lll', 602);
    expect(server.restartAtUs).toBe(server.sinceUs);
  });

  it('[CK10] silence does not count while a server starts, and does after that', () => {
    const server = createSupervised('s1', 0, 'starting');
    expect(probe(server, 'llll')).toBe('starting starting starting starting');
    expect(probe(server, 'lll', 5)).toBe('starting starting doomed');
    const quick = createSupervised('s1', 0, 'starting');
    expect(probe(quick, 'lLlll')).toBe('starting unready unready unready doomed');
  });

  it('[CK11] probes sent before a start tell of another process', () => {
    const server = createSupervised('s1', 0, 'ready');
    probe(server, 'lll');
    restart(server, RULES, 4 * SECOND);
    expect(onLivenessProbe(server, RULES, true, 4 * SECOND - 1, 5 * SECOND)).toBe('ignored');
    expect(onReadinessProbe(server, RULES, false, 4 * SECOND - 1, 5 * SECOND)).toBe('ignored');
    expect(server).toMatchObject({ mode: 'starting', readinessFailed: 0 });
    expect(onLivenessProbe(server, RULES, true, 4 * SECOND, 5 * SECOND)).toMatchObject({ to: 'unready' });
  });
});

describe('doubt', () => {
  it.each([
    [4, 0.5, false],
    [2, 0.5, false],
    [1, 0.5, true],
    [0, 0.5, true],
    [0, 0, false],
  ])('[CK12] with %i of 4 ready and a share of %f: %s', (ready, belowRatio, doubts) => {
    const fleet = [0, 1, 2, 3].map((i) => createSupervised('s1', 0, i < ready ? 'ready' : 'starting'));
    expect(fleet.filter(isReady)).toHaveLength(ready);
    expect(doubtsItself(fleet, belowRatio)).toBe(doubts);
  });
});
