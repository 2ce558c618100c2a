// @slow
/**
 * Runs the commands of `.github/workflows/pages.yml`. The long test does so in a clone. Otherwise nothing is
 * fetched: `npm ci` only checks the lockfile, and the checkout is built into another folder.
 */
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { writeSkill } from '../../builder/skill';
import { builtIn } from '../../scenario/model/parts';

const ROOT = join(import.meta.dirname, '../../..');
/** What `configure-pages` tells for a repository: its address without a last slash. */
const BASE_URL = 'https://example.github.io/faultline';

it('the workflow for GitHub Pages builds the site for its address', { timeout: 900_000 }, () => {
  const workflow = readFileSync(join(ROOT, '.github/workflows/pages.yml'), 'utf8');
  const [install, build, ...others] = Array.from(workflow.matchAll(/- run: (.*)/g), ([, command]) => command);
  const [, uploaded = ''] = /path: (.*)/.exec(workflow) ?? [];
  const address = /SITE_URL: (.*)/
    .exec(workflow)?.[1]
    .replace('${{ steps.pages.outputs.base_url }}', BASE_URL);
  const repository = /REPOSITORY_URL: (.*)/
    .exec(workflow)?.[1]
    .replace(
      "${{ github.event.repository.has_issues && github.event.repository.html_url || '' }}",
      'https://example.org/owner/faultline',
    );
  expect(others).toEqual([]);

  const copy = mkdtempSync(join(tmpdir(), 'faultline-pages-'));
  // The clone of the long test has a `node_modules` of its own.
  onTestFinished(() => {
    rmSync(copy, { recursive: true, force: true });
  }, 120_000);
  const run = (command: string, cwd: string): void => {
    execSync(command, {
      cwd,
      env: { ...process.env, NODE_ENV: undefined, SITE_URL: address, REPOSITORY_URL: repository },
      stdio: 'pipe',
    });
  };
  if (isLong) {
    execFileSync('git', ['clone', '--quiet', ROOT, copy]);
    run(install, copy);
    run(build, copy);
  } else {
    for (const name of ['package.json', 'package-lock.json']) cpSync(join(ROOT, name), join(copy, name));
    run(`${install} --dry-run --offline --ignore-scripts`, copy);
    run(`${build} -- --outDir "${join(copy, uploaded)}"`, ROOT);
  }

  const read = (name: string): string => readFileSync(join(copy, uploaded, name), 'utf8');
  expect(read('index.html')).not.toMatch(/(src|href)="\//);
  for (const [name, content] of Object.entries({
    title: 'Faultline',
    url: `${BASE_URL}/`,
    image: `${BASE_URL}/screenshot.png`,
  }))
    expect(read('index.html')).toContain(`<meta property="og:${name}" content="${content}">`);
  expect(read('index.html')).toMatch(/<meta property="og:description" content="Break /);
  const dialog = readdirSync(join(copy, uploaded, 'assets')).find((name) =>
    name.startsWith('problem-dialog'),
  );
  expect(read(`assets/${dialog ?? ''}`)).toContain('https://example.org/owner/faultline/');
  expect(read('404.html')).toContain(`href="${BASE_URL}/"`);
  expect(read('SKILL.md')).toBe(writeSkill(builtIn));
  expect(read('llms.txt')).toMatch(/^# Faultline\n\n> .+\n\n## /);
  for (const path of ['SKILL.md', 'raft/story/'])
    expect(read('llms.txt')).toContain(`](${BASE_URL}/${path}): `);
  const listed = Array.from(read('sitemap.xml').matchAll(/<loc>(.*?)<\/loc>/g), ([, page]) => page);
  for (const path of ['raft/story/', 'docs/']) expect(listed).toContain(`${BASE_URL}/${path}`);
  const missing = listed.filter(
    (page) => !existsSync(join(copy, uploaded, page.replace(BASE_URL, ''), 'index.html')),
  );
  expect(missing).toEqual([]);
});
