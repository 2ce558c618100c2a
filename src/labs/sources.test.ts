/** What can be said about the labs' links to outside sources without a network. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const links = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
  .filter((file) => /(?<!\.test)\.(md|ts)$/.test(file))
  .flatMap((file) =>
    readFileSync(join(import.meta.dirname, file), 'utf8')
      .split('\n')
      .flatMap((line) => Array.from(line.matchAll(/https:\/\/[^\s)'`]+/g), ([url]) => ({ file, line, url }))),
  );

const pins = links.flatMap(({ url }) => {
  const match = /^https:\/\/github\.com\/([^/]+\/[^/]+)\/blob\/([^/]+)\/([^#]+)/.exec(url);
  // A commit may be written in full or with twelve digits.
  return match
    ? [{ url, path: `${match[1]}/${match[3]}`, ref: match[2].replace(/^([\da-f]{12})[\da-f]+$/, '$1') }]
    : [];
});

it('a file on GitHub is cited at a commit or tag, and not on a branch', () => {
  expect(pins.length).toBeGreaterThan(100);
  expect(pins.filter(({ ref }) => /^(main|master|trunk|dev|develop|HEAD)$/.test(ref))).toEqual([]);
});

it('a file is cited at the same commit everywhere', () => {
  const refs = new Map(pins.map(({ path, ref }) => [path, ref]));
  expect(pins.filter(({ path, ref }) => refs.get(path) !== ref).map(({ url }) => url)).toEqual([]);
});

it('all of OWASP’s cheat sheets are cited at one commit, so that their advice is of one date', () => {
  const sheets = pins.filter(({ path }) => path.startsWith('OWASP/CheatSheetSeries/'));
  expect(new Set(sheets.map(({ ref }) => ref)).size).toBe(1);
});

it('a draft of a standard is called a draft', () => {
  const drafts = links.filter(({ url }) => /\/(draft|CR|WD)-/.test(url));
  expect(drafts.length).toBeGreaterThan(0);
  expect(drafts.filter(({ line }) => !/\bdraft\b/i.test(line.replace(/https:\S+/g, '')))).toEqual([]);
});

it('no link leads to an obsolete RFC of HTTP, TCP or problem details', () => {
  expect(links.filter(({ url }) => /rfc(793|2068|2616|723[0-5]|7540|7807)\b/i.test(url))).toEqual([]);
});
