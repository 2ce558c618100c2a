// @quick
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { bytesOf } from './bytes';

it.each([0, 2_000_000])('says what a backup is, with %i more bytes', (more) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  const path = join(folder, 'mine.json');
  writeFileSync(path, `{ "faultline": "backup", "version": 1 }${' '.repeat(more)}`);
  expect(() => bytesOf(path)).toThrow(/mine.json is a backup .* drop it on the page/);
});
