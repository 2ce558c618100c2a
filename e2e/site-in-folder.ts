/** The built site in a folder below the root of its host, which serves nothing else. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { pageServer } from '../src/cli/serve';

const FOLDER = '/some/folder';

/** `site` is its address, with the last slash. */
export const test = base.extend<{ site: string }>({
  site: async ({ browserName: _ }, use) => {
    const server = pageServer(join(import.meta.dirname, '..', 'dist'));
    server.prependListener('request', (request) => {
      request.url = request.url?.startsWith(`${FOLDER}/`) ? request.url.slice(FOLDER.length) : '/outside.txt';
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}${FOLDER}/`);
    server.close();
    server.closeAllConnections();
  },
});
