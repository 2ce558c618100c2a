/** A web server behind a simulated network: HTTP/1.1 with gzip, and one link that all responses share. */
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { Socket } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

export interface Network {
  bitsPerSec: number;
  roundTripMs: number;
}

const TYPES: Readonly<Partial<Record<string, string>>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};
/** About the size of the headers of a response. */
const HEADER_BYTES = 300;

/** A request costs one round trip, and a new connection one more. Responses then pass the link one after another. */
export function slowHost(folder: string, { bitsPerSec, roundTripMs }: Network): Server {
  const zipped = new Map<string, Buffer>();
  const connected = new WeakSet<Socket>();
  let linkFreeAtMs = 0;
  return createServer(({ url = '/', socket }, response) => {
    const { pathname } = new URL(url, 'http://127.0.0.1');
    const file = join(folder, pathname === '/' ? 'index.html' : pathname);
    if (!existsSync(file)) {
      response.writeHead(404).end();
      return;
    }
    const body = zipped.get(file) ?? gzipSync(readFileSync(file));
    zipped.set(file, body);
    const waitMs = connected.has(socket) ? roundTripMs : 2 * roundTripMs;
    connected.add(socket);
    void sleep(waitMs).then(async () => {
      const transferMs = ((body.length + HEADER_BYTES) * 8000) / bitsPerSec;
      linkFreeAtMs = Math.max(performance.now(), linkFreeAtMs) + transferMs;
      await sleep(Math.max(0, linkFreeAtMs - performance.now()));
      const type = TYPES[extname(file)] ?? 'application/octet-stream';
      response
        .writeHead(200, { 'content-type': type, 'content-encoding': 'gzip', 'cache-control': 'max-age=600' })
        .end(body);
    });
  });
}
