import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allFiles, SRC } from './testing/sources';

describe('documents', () => {
  it('a Markdown file has exactly one title', () => {
    const wrong = allFiles
      .filter((file) => file.endsWith('.md'))
      .filter((file) => (readFileSync(file, 'utf8').match(/^# /gm) ?? []).length !== 1);
    expect(wrong.map((file) => relative(SRC, file))).toEqual([]);
  });

  it('neither they nor the program let npx fetch a package called faultline, which could be anybody’s', () => {
    const root = join(SRC, '..');
    const docs = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' });
    const files = [...docs.map((name) => join('docs', name)), 'README.md', 'CONTRIBUTING.md'];
    const fetches = /(npx|dlx|bunx|npm (exec|i|install|add)) +(-(?!-no-install)\S+ +)*faultline(?!-\d)/;
    const wrong = [...files.map((name) => join(root, name)), ...allFiles]
      .filter((file) => /\.(md|tsx?|mjs)$/.test(file))
      .filter((file) => fetches.test(readFileSync(file, 'utf8')));
    expect(wrong).toEqual([]);
  });
});
