/** Serves the built page on this machine, and opens it. */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import sirv from 'sirv';
import { PORT, readCount } from '../library/options';
import { readWords } from './words';

/** When the default port is in use, the next free one is taken, unless the user has chosen a port. */
const PORTS_TRIED = 20;

export interface ServeOptions {
  /** Use only this port; without it, use any free one. */
  port?: number;
  /** The page is opened in a browser. */
  open: boolean;
}

/** The options in the words of `faultline` or `npm start`. @throws UsageError for any other word */
export function readServeOptions(words: string[]): ServeOptions {
  const { values } = readWords(words, false);
  return { port: readPort(values.port), open: values['no-open'] !== true };
}

/** Files under `assets` carry a hash of their content in their names. */
const cacheControlOf = (path: string): string =>
  path.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache';

/** The relative links of a folder's page only work behind its last slash. @returns null when no slash is missing */
function withLastSlash(url: string, folder: string): string | null {
  const [, path = '', query = ''] = /^((?:\/[\w-]+)+)(\?.*)?$/.exec(url) ?? [];
  return path !== '' && existsSync(join(folder, path, 'index.html')) ? `${path}/${query}` : null;
}

/** A server for the files of a folder. A build may replace them at any time. */
export function pageServer(folder: string): Server {
  const files = sirv(folder, {
    // Looks for the file at each request.
    dev: true,
    etag: true,
    setHeaders: (response, path) => {
      response.setHeader('cache-control', cacheControlOf(path));
    },
  });
  return createServer((request, response) => {
    const notFound = async (): Promise<void> => {
      const page = await readFile(join(folder, '404.html')).catch(() => 'Not found.');
      response.writeHead(404, { 'content-type': 'text/html; charset=utf-8' }).end(page);
    };
    const slashed = withLastSlash(request.url ?? '', folder);
    if (slashed !== null) {
      response.writeHead(302, { location: slashed }).end();
      return;
    }
    // A server may always send the whole file, and sirv throws for some ranges.
    delete request.headers.range;
    response.on('pipe', (file) => file.on('error', () => response.destroy()));
    try {
      files(request, response, () => void notFound());
    } catch {
      void notFound();
    }
  });
}

/**
 * Serves the page from a folder until the process ends.
 * @throws Error when no port is free, in a sentence
 */
export async function servePage(folder: string, { port, open }: ServeOptions): Promise<void> {
  const server = pageServer(folder);
  const tried = port === undefined ? PORT : port;
  await listen(server, tried, port === undefined ? PORTS_TRIED : 1);
  const taken = (server.address() as AddressInfo).port;
  process.stdout.write(greeting(tried, taken));
  if (open) openBrowser(addressOf(taken));
}

const addressOf = (port: number): string => `http://127.0.0.1:${port}/`;

/** Where the page is. A browser has another storage for each port, so on another port all work seems lost. */
export function greeting(wanted: number, taken: number): string {
  const moved = [
    `Port ${wanted} is not free. Work that your browser has stored under that port is not visible here.`,
    `To see it, stop the program on port ${wanted} and start again.`,
    `If that program is Faultline, use ${addressOf(wanted)}, or choose "Save all work" there and drop the file here.`,
  ];
  const lines = [
    `Faultline is at ${addressOf(taken)}`,
    ...(taken === wanted ? [] : moved),
    'Stop it with Ctrl+C.',
  ];
  return `${lines.join('\n')}\n`;
}

async function listen(server: Server, port: number, tries: number): Promise<void> {
  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, '127.0.0.1', resolve);
    });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EADDRINUSE' && code !== 'EACCES') throw error;
    if (tries > 1) return listen(server, port + 1, tries - 1);
    const why = code === 'EACCES' ? 'may not be used' : 'is taken';
    throw new Error(`Port ${port} ${why}: choose another with --port.`, { cause: error });
  }
}

function openBrowser(address: string): void {
  const [command, ...words] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', address]
        : ['xdg-open', address];
  const child = spawn(command, words, { stdio: 'ignore', detached: true });
  // If there is no such program, the printed address is enough.
  child.on('error', () => undefined);
  child.unref();
}

/** Without the option there is no port to check. */
function readPort(text: string | undefined): number | undefined {
  return text === undefined ? undefined : readCount('--port', text, 1, 65_535);
}
