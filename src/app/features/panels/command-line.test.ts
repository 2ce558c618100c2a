import { describe, expect, it } from 'vitest';
import { commandLine, recordingCommand } from './command-line';

const summary = {
  lab: 'load-balancing',
  seed: 7,
  untilUs: 1_500_000,
  warmUpUs: 0,
  knobs: { 'lb.strategy': 'powerOfTwo', 'lb.probes': false },
  inputs: ['1s crash s2', '1s partition s1 | s2,s3'],
  events: 10,
  traceHash: '0',
  metrics: {},
  nodes: {},
  invariants: [],
};

describe('the command of a run', () => {
  it('names lab, seed, time, knobs and inputs, quoted where the shell needs it', () => {
    expect(commandLine(summary)).toBe(
      'node src/tools/sim.mjs run load-balancing --seed 7 --until 1500000us --set lb.strategy=powerOfTwo --set lb.probes=false --input "1s crash s2" --input "1s partition s1 | s2,s3"',
    );
  });

  it('is that of a file when the scenario is no lab’s', () => {
    expect(recordingCommand(summary)).toBe('node src/tools/sim.mjs run load-balancing-1.500s.faultline.json');
  });

  it('keeps quotes of its words', () => {
    expect(commandLine({ ...summary, knobs: {}, inputs: ["it's"] })).toContain(`--input "it's"`);
    expect(commandLine({ ...summary, knobs: {}, inputs: ["it's $1"] })).toContain("--input 'it'\\''s $1'");
  });
});
