/** Answers requests for static pages in the development server. */
import type { ServerResponse } from 'node:http';
import { extname } from 'node:path';
import type { Files } from './content.ts';

const TYPES: Readonly<Partial<Record<string, string>>> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.gif': 'image/gif',
};

/** @param path from the root of the site */
export function sendFile(files: Files, path: string, response: ServerResponse): void {
  const name = path.replace(/\/$/, '/index.html');
  if (files.has(name))
    response.setHeader('content-type', TYPES[extname(name)] ?? 'text/plain').end(files.get(name));
  else if (files.has(`${path}/index.html`)) response.writeHead(302, { location: `/${path}/` }).end();
  else response.writeHead(404).end('Not found.');
}
