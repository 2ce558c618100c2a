/** Measures the memory that the command line uses in a run of hours. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';

const TOOL = join(import.meta.dirname, '..', 'tools', 'sim.mjs');
/** In this file, Linux reports the highest memory use of a process. */
const STATUS = '/proc/self/status';
/**
 * The process that runs the lab reports the value itself at its end. A value from outside would include the memory of
 * the parent process.
 */
const SAY_PEAK = `data:text/javascript,
  import { readFileSync } from 'node:fs';
  process.on('exit', () => console.error(readFileSync('${STATUS}', 'utf8')));`;

const HOURS = isLong ? 8 : 2;
const UNTIL_SEC = HOURS * 3_600;

const CASES: [string, string[]][] = [
  ['with the line about two faults', ['--input', '10s crash s1', '--input', `${UNTIL_SEC - 800}s crash s2`]],
  ['without a fault', []],
];

it.runIf(existsSync(STATUS)).each(CASES.slice(0, isLong ? 2 : 1))(
  `${HOURS} hours of load balancing %s take less than 150 MB`,
  { timeout: 600_000 },
  (_title, inputs) => {
    const words = [
      '--import',
      SAY_PEAK,
      TOOL,
      'run',
      'load-balancing',
      '--until',
      `${UNTIL_SEC}s`,
      ...inputs,
    ];
    const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
    expect(stdout).toContain(`${UNTIL_SEC} s`);
    // Linux writes kB but means KiB.
    const peakMB = (Number(/VmHWM:\s*(\d+) kB/.exec(stderr)?.[1]) * 1024) / 1e6;
    console.log(`The command line took ${peakMB.toFixed(0)} MB at most.`);
    expect(peakMB).toBeLessThan(150);
  },
);
