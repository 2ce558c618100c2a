/** What README promises of Node, browsers and systems is true. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { satisfies, subset } from 'semver';
import { expect, it } from 'vitest';
import { filesBelow } from './files.mjs';
import { nodeProblem } from './prepare.mjs';

const ROOT = join(import.meta.dirname, '../../..');
const textOf = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

interface Package {
  optional?: boolean;
  engines?: { node?: string };
}

const { packages } = JSON.parse(textOf('package-lock.json')) as { packages: Record<string, Package> };
const own = (JSON.parse(textOf('package.json')) as Package).engines?.node ?? '';

it('every package runs on each version of Node that ours names', () => {
  const narrower = Object.entries(packages).filter(
    ([, { optional, engines }]) => optional !== true && !subset(own, engines?.node ?? '*'),
  );
  expect(narrower).toEqual([]);
});

it('another version of Node gets one sentence, which README agrees with', () => {
  for (const version of ['20.19.0', '24.16.0', '25.9.0', '26.0.0', '27.1.0'])
    expect(nodeProblem(version) === null, version).toBe(satisfies(version, own));
  const [, needs] = /needs (.*);/.exec(nodeProblem('22.11.0') ?? '') ?? [];
  expect(textOf('README.md')).toContain(needs);
});

it('README and the page name the same browsers', () => {
  const [browsers] = /Chrome \d+, .* Safari [\d.]+\d/.exec(textOf('README.md')) ?? ['none'];
  expect(textOf('public/start.js')).toContain(browsers);
});

it('styles use round(), mod() and rem(), which Chrome has from 125 on, only where they are supported', () => {
  const styles = filesBelow('src').filter((file) => file.endsWith('.css'));
  const unguarded = (file: string): string => textOf(file).replace(/^@supports [^]*?^\}/gm, '');
  expect(styles.filter((file) => /\b(round|mod|rem)\(/.test(unguarded(file)))).toEqual([]);
});

it('no document or help text has a command with a bare --, which PowerShell can swallow', () => {
  const texts = [
    ...filesBelow('docs'),
    ...filesBelow('src/cli'),
    ...filesBelow('src/tools/benchmarks'),
    'README.md',
    'CONTRIBUTING.md',
  ];
  const bare = /npm (start|test|run( -s)? [\w:]+) --[ `']/;
  expect(texts.filter((file) => /\.(md|ts)$/.test(file) && bare.test(textOf(file)))).toEqual([]);
});

it.runIf(existsSync(join(ROOT, '.git')))('a clone on Windows has the same line ends', () => {
  const words = ['-c', 'core.autocrlf=true', 'cat-file', '--filters', 'HEAD:README.md'];
  expect(execFileSync('git', words, { cwd: ROOT, encoding: 'utf8' })).not.toContain('\r');
});
