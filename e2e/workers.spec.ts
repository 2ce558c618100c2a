/** WebKit runs the entry of a worker again when another file imports it. So no file of the build may do that. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';

test('no file imports the entry of a worker @quick', () => {
  const scripts = readdirSync('dist/assets')
    .filter((name) => name.endsWith('.js'))
    .map((name) => ({ name, code: readFileSync(`dist/assets/${name}`, 'utf8') }));
  const started = scripts.flatMap(({ code }) => [...code.matchAll(/new Worker\((.{0,80})/g)]);
  const entries = started.map(([, words]) => /[\w-]+\.js/.exec(words)?.[0] ?? words);
  expect(entries.map((name) => name.slice(0, -12)).sort()).toEqual(['main', 'sqlite']);
  // Only the file that starts a worker names its entry.
  for (const entry of entries)
    expect(scripts.filter(({ code }) => code.includes(entry)).length, entry).toBe(1);
});
