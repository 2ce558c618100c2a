/** Names and licences of all packages that are bundled into the page and its workers, as a file beside them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const FILE = 'notices.txt';

/** The notices for code of others inside a package, which its own licence file does not name. */
function insideOf(name: string): string {
  const file = join(import.meta.dirname, 'notices', `${name}.txt`);
  return existsSync(file) ? `\n${readFileSync(file, 'utf8')}` : '';
}

/** Folder of the package a module belongs to, or null for our own. */
function packageOf(id: string): string | null {
  return /^(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(id.replaceAll('\\', '/'))?.[1] ?? null;
}

function noticeOf(folder: string): string {
  const content = readFileSync(join(folder, 'package.json'), 'utf8');
  const { name, version, license } = JSON.parse(content) as Record<string, string>;
  const file = readdirSync(folder).find((one) => /^(licen[cs]e|copying)/i.test(one));
  const text = file === undefined ? '' : `\n${readFileSync(join(folder, file), 'utf8').trim()}\n`;
  return `${name} ${version} (${license})\n${text}${insideOf(name)}`;
}

/**
 * Two plugins that share a list. Workers are bundled before the page and get the first; the page gets the second, which
 * writes the file.
 */
export function notices(): { ofWorker: () => Plugin; ofPage: () => Plugin } {
  const folders = new Set<string>();
  const ofWorker = (): Plugin => ({
    name: 'notices-of-worker',
    renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) {
        const folder = packageOf(id);
        if (folder !== null) folders.add(folder);
      }
    },
  });
  const ofPage = (): Plugin => ({
    ...ofWorker(),
    name: 'notices',
    apply: 'build',
    generateBundle() {
      const all = [...folders].map(noticeOf).sort();
      const source = `Faultline contains these packages.\n\n${all.join('\n---\n\n')}`;
      this.emitFile({ type: 'asset', fileName: FILE, source });
    },
  });
  return { ofWorker, ofPage };
}
