/**
 * The tier of a test decides which command runs it. `@quick`, `@slow` or `@long` stands in the title of the test or of
 * its suite, or in a comment on the first line of its file. The slowest mark counts, and a test without one is `full`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { testFiles } from './files.mjs';
import { root } from './failure.mjs';
import { testsImporting, testsWith } from './reach.mjs';

/** @typedef {'quick' | 'full' | 'slow' | 'long'} Tier */
/** @typedef {{ files: string[], titles: string }} Selection the tests of these files whose full titles match */

/** @type {Tier[]} */
const TIERS = ['quick', 'full', 'slow', 'long'];
const SAMPLE_SIZES = 'src/kernel/testing/effort.ts';

/** @param {string} file */
function markOf(file) {
  return /^\/\/ @(quick|slow|long)\r?\n/.exec(readFileSync(join(root, file), 'utf8'))?.[1];
}

/** @param {string[]} marks */
const without = (marks) => `^(?!.*@(${marks.join('|')})\\b)`;

/**
 * The tests of a tier. `long` also has all other tests of the files that take a sample, which then have its full size.
 * @param {Tier} tier
 * @returns {Selection[]} no file is in two of them
 */
export function selectTier(tier) {
  const slower = TIERS.slice(TIERS.indexOf(tier) + 1);
  const whole = testFiles().filter((file) => (markOf(file) ?? 'full') === tier);
  if (tier === 'full') return [{ files: whole, titles: without(['quick', 'slow', 'long']) }];
  const byTitle = testsWith(new RegExp(` @${tier}\\b`)).filter((file) => !whole.includes(file));
  if (tier === 'long') {
    const all = [...new Set([...whole, ...testsImporting(SAMPLE_SIZES)])].sort();
    return [
      { files: all, titles: '' },
      { files: byTitle.filter((file) => !all.includes(file)), titles: '@long\\b' },
    ];
  }
  /** @type {(string | undefined)[]} */
  const slowerFiles = slower.filter((one) => one !== 'full');
  return [
    { files: whole, titles: without(slower) },
    {
      files: byTitle.filter((file) => !slowerFiles.includes(markOf(file))),
      titles: `${without(slower)}.*@${tier}\\b`,
    },
  ];
}

/**
 * @param {Selection[]} selections
 * @param {(file: string) => boolean} isWanted
 */
export function narrow(selections, isWanted) {
  return selections
    .map(({ files, titles }) => ({ files: files.filter(isWanted), titles }))
    .filter(({ files }) => files.length > 0);
}
