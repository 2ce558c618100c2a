/** Tests that *Why?* finds a root for every event of a lab, under any fault. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { explainWhy, type CausalChain } from '../../run/trace/why';
import { traceRows, type TraceRow } from '../../run/trace/rows';
import type { Session } from '../../run/session';
import type { OpenedLab } from './open-lab';
import { runFor, sessionOf } from './runs';
import { everyNth } from '../../kernel/testing/effort';

function rowsOf({ model, recorder }: Session): TraceRow[] {
  if (!recorder) throw new Error('The session keeps no trace.');
  return traceRows(model, recorder, { before: null, limit: 1e6 });
}

function why(session: Session, { event, later, text }: TraceRow): CausalChain {
  const found = explainWhy(session, { about: 'event', event, entry: { later } });
  // The chain must begin with the requested row.
  if (found?.steps[0]?.text !== text) throw new Error(`Nothing is known of event ${event}: ${text}`);
  return found;
}

/** Problems of a chain. The chain must be complete and go back in time, and each of its paths must end in a root. */
function problemsOf({ steps, cut }: CausalChain): string[] {
  const problems = cut === null ? [] : [cut];
  const events = new Set(steps.map(({ event }) => event));
  /**
   * Tells whether another step already covers the cause or the event of this step. An example is an arrival whose
   * request was lost at once.
   */
  const toldElsewhere = (step: CausalChain['steps'][number]): boolean =>
    events.has(step.cause) || steps.some((other) => other !== step && other.event === step.event);
  for (const [i, step] of steps.entries()) {
    const next = steps.slice(i + 1).find((one) => one.depth <= step.depth);
    const goesOn = next?.depth === step.depth && next.part === 'cause';
    if (goesOn) {
      if (next.event !== step.event && next.event !== step.cause)
        problems.push(`${step.text}: not its cause`);
      if (next.atUs > step.atUs) problems.push(`${next.text}: later than its effect`);
    } else if (step.root === null && !toldElsewhere(step)) problems.push(`${step.text}: no root`);
  }
  return problems;
}

/** Some present nodes crash one after the other, and one link is cut and loses messages. */
function troubles(session: Session): string[] {
  const { nodes, links } = session.spec.scenario;
  const crashes = nodes
    .filter(({ present, kind }) => present !== false && kind !== 'traffic-source')
    .map(({ id }, i) => `${1 + i}s..${1.8 + i}s crash ${id}`);
  const [{ between }] = links;
  return [
    ...crashes.slice(0, 4),
    `5s..5.6s cut ${between[0]}->${between[1]}`,
    `6s..6.5s loss ${between[0]}->${between[1]} 50%`,
  ];
}

/** Declares the tests for one lab. */
export function testWhy({ lab }: OpenedLab): void {
  const session = runFor(lab, 7, { inputs: troubles(sessionOf(lab)) });
  const rows = rowsOf(session);

  it('every chain of every entry ends in a root', () => {
    expect(session.recorder?.first).toBe(0);
    expect(
      rows.length,
      'entries of the trace in seven seconds; with too few, raise the traffic',
    ).toBeGreaterThan(1_000);
    const wrong = everyNth(rows, 7).flatMap((row) => problemsOf(why(session, row)));
    expect(wrong).toEqual([]);
  });

  it('what a fault did leads to the fault', () => {
    const lost = rows.filter(({ message }) => message?.lost === 'down' || message?.lost === 'cut');
    expect(lost.length).toBeGreaterThan(0);
    for (const row of lost) {
      const roots = why(session, row).steps.filter(({ root }) => root === 'input');
      expect(roots.map(({ text }) => text).join()).toMatch(/crash|cut/i);
    }
  });

  it('is the same when the entry is older than what is kept', () => {
    const other = runFor(lab, 7, { inputs: troubles(sessionOf(lab)), lookMs: 6 });
    const { recorder } = other;
    if (!recorder) throw new Error('The session keeps no trace.');
    // As after a jump: the ring is empty and has no earlier entries.
    recorder.first = recorder.written = 0;
    other.advance(7.2 * US_PER_S);
    const spread = rows.filter((_, i) => i % 97 === 0);
    for (const row of everyNth(spread, 4)) expect(why(other, row)).toEqual(why(session, row));
  });
}
