/** Runs the command line: in the process of the test, or for signals, pipes and a cold start in one of its own. */
import { execFile, spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { vi } from 'vitest';
import { runCommand } from '../dispatch';

const BUILD = join(import.meta.dirname, '../../tools/scripts/build.mjs');
const { nodeBundle } = (await import(/* @vite-ignore */ pathToFileURL(BUILD).href)) as {
  nodeBundle: (entry: string) => string;
};
/** `npm run sim` looks for changes of the source before each command; for all tests once is enough. */
const bundle = nodeBundle('cli/main');

export interface Told {
  code: number | null;
  out: string;
  err: string;
}

let previous: Promise<unknown> = Promise.resolve();

/** Runs a command in this process. Commands share its streams and its exit code, so each waits for the one before. */
export function sim(...words: string[]): Promise<Told> {
  const result = previous.then(() => runCaptured(words));
  previous = result;
  return result;
}

async function runCaptured(words: string[]): Promise<Told> {
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  await runCommand(words, pathToFileURL(bundle));
  const [out, err] = spies.map(({ mock }) => mock.calls.map(([text]) => String(text)).join(''));
  const code = Number(process.exitCode ?? 0);
  for (const spy of spies) spy.mockRestore();
  process.exitCode = undefined;
  return { code, out, err };
}

export const folder = mkdtempSync(join(tmpdir(), 'faultline-'));

/** Runs a command in the folder of the files, where no package is installed. */
export function simApart(...words: string[]): Promise<Told> {
  const options = { cwd: folder, env: { ...process.env, NODE_PATH: '' }, timeout: 100_000 };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [bundle, ...words], options, (_error, out, err) => {
      resolve({ code: child.exitCode, out, err });
    });
  });
}

/** Runs a command whose standard error acts as a terminal, and presses Ctrl-C once that shows `cue`. */
export function simInterrupted(cue: string, ...words: string[]): Promise<Told> {
  const asTerminal = '--import=data:text/javascript,process.stderr.isTTY=true';
  const options = { env: { ...process.env, TERM: 'xterm' }, timeout: 100_000 };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [asTerminal, bundle, ...words], options, (_error, out, err) => {
      resolve({ code: child.exitCode, out, err });
    });
    child.stderr?.on('data', (text: string) => {
      if (text.includes(cue) && !child.killed) child.kill('SIGINT');
    });
  });
}

/** Runs a command whose output is closed early, as `head` does. @returns its exit code */
export function simUnread(...words: string[]): Promise<number | null> {
  const child = spawn(process.execPath, [bundle, ...words], { stdio: ['ignore', 'pipe', 'ignore'] });
  child.stdout.destroy();
  return new Promise((resolve) => child.on('exit', resolve));
}

/** Writes a file for a command. @returns its path */
export function fileOf(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}
