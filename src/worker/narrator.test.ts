import { describe, expect, it, vi } from 'vitest';
import { Simulation } from '../kernel/simulation';
import type { Narration } from '../protocol/messages';
import { createLog } from '../run/shared/log';
import { chainSpec, Rig, rigWithRun } from './testing/rig';

const crash = { action: 'crash' as const, target: 'back', args: [] };

const textOf = (narration: Narration | null | undefined): string | undefined =>
  narration?.parts.map(({ text }) => text).join('');

/** Plays for so many real milliseconds. @returns the lines that came with the frames */
function play(rig: Rig, ms: number): (Narration | null)[] {
  const before = rig.frames.length;
  for (let passed = 0; passed < ms; passed += 20) {
    rig.nowMs += 20;
    rig.tick(20, 1);
  }
  return rig.frames.slice(before).flatMap(({ narration }) => (narration === undefined ? [] : [narration]));
}

describe('the line', () => {
  it('comes at once after an action, then four times a second at most, and only when it differs', async () => {
    const rig = await rigWithRun();
    expect(play(rig, 1_000)).toEqual([]);
    await rig.ask('act', crash);
    rig.tick(0, 1);
    expect(textOf(rig.lastFrame.narration)).toBe('back crashed. No request has failed so far.');
    const lines = play(rig, 3_000);
    expect(lines.length).toBeGreaterThan(2);
    expect(lines.length).toBeLessThanOrEqual(12);
    for (const [i, narration] of lines.entries()) expect(narration).not.toEqual(lines[i - 1]);
  });

  it.each([crash, { action: 'pause' as const, target: 'back', args: [] }])(
    'follows one frame after a $action in a playing run, which no replay delays',
    async (act) => {
      const rig = await rigWithRun();
      play(rig, 1_020);
      await rig.ask('act', act);
      const advance = vi.spyOn(Simulation.prototype, 'advance');
      const simulations = () => new Set(advance.mock.contexts).size;
      rig.tick(900, 1);
      expect(rig.lastFrame.log).not.toBeNull();
      expect(simulations()).toBe(1);
      expect(play(rig, 20).map((line) => line?.aboutInput)).toEqual(['i1']);
      expect(simulations()).toBeGreaterThan(1);
      advance.mockRestore();
    },
  );

  it('is taken back by a jump to before the action, and is the same when the run comes there again', async () => {
    const rig = await rigWithRun();
    play(rig, 1_000);
    await rig.ask('act', crash);
    play(rig, 2_000);
    await rig.ask('seek', { us: 2_000_000 });
    const { narration } = rig.lastFrame;
    await rig.ask('seek', { us: 500_000 });
    expect(rig.lastFrame.narration).toBeNull();
    await rig.ask('seek', { us: 2_000_000 });
    expect(rig.lastFrame.narration).toEqual(narration);
  });

  it('is the same in a run that is opened long after the action as in one that was played there', async () => {
    const spike = { action: 'spike' as const, target: 'clients', args: [3] };
    const inputs = [spike, crash].map((act, i) => ({
      ...act,
      id: `i${i + 1}`,
      atUs: (i + 1) * 5_000_000,
      untilUs: null,
      muted: false,
    }));
    const spec = chainSpec({ log: createLog(inputs) });
    const [played, opened] = [await rigWithRun(spec), new Rig()];
    play(played, 40_000);
    played.tick(0, 1);
    await opened.ask('open', { lab: 'none', spec, at: played.lastFrame.position });
    opened.tick(0, 1);
    const [seen, last] = [played.frames, opened.frames].map((frames) =>
      textOf(frames.findLast(({ narration }) => narration)?.narration),
    );
    expect(seen).toMatch(/^back crashed/);
    expect(last).toBe(seen);
  });

  it('comes as soon as its words have been loaded, without holding up the run', async () => {
    vi.resetModules();
    const { HostedRun: ShownRun } = await import('./hosted-run');
    const { loadAllParts } = await import('../scenario/model/parts');
    await loadAllParts();
    const show = vi.fn();
    const { scenario, seed, knobs, invariants } = chainSpec();
    const inputs = [{ id: 'i1', atUs: 0, untilUs: null, muted: false, ...crash }];
    const spec = { scenario, seed, knobs, invariants, log: createLog(inputs) };
    const run = new ShownRun(1, spec, () => 0, new Map(), show);
    expect(run.frame().narration).toBeUndefined();
    await vi.waitFor(() => {
      expect(show).toHaveBeenCalledOnce();
    }, 20_000);
    expect(textOf(run.frame().narration)).toMatch(/^back crashed\. /);
  });
});
