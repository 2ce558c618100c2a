// @quick
/** The local server, on a folder whose files come and go. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { greeting, pageServer, readServeOptions } from './serve';

it('goes on when files are gone or new, and whatever range is asked for', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'));
  for (const name of ['index.html', '404.html', 'old.js']) writeFileSync(join(folder, name), name);
  const server = pageServer(folder);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const get = async (path: string, headers = {}): Promise<[number, string]> => {
    const { port } = server.address() as AddressInfo;
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { headers });
    return [response.status, await response.text()];
  };
  rmSync(join(folder, 'old.js'));
  writeFileSync(join(folder, 'new.js'), 'new');
  expect([await get('old.js'), await get('new.js')]).toEqual([
    [404, '404.html'],
    [200, 'new'],
  ]);
  for (const range of ['bytes=5-2', 'bytes=-1', 'pages'])
    expect(await get('', { range })).toEqual([200, 'index.html']);
  rmSync(folder, { recursive: true });
  expect(await get('')).toEqual([404, 'Not found.']);
});

it('adds the last slash to the address of a story, which its relative links need', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'));
  mkdirSync(join(folder, 'raft', 'story'), { recursive: true });
  writeFileSync(join(folder, 'raft', 'story', 'index.html'), 'story');
  const server = pageServer(folder);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const response = await fetch(`${site}/raft/story?from=mail`);
  expect([response.url, await response.text()]).toEqual([`${site}/raft/story/?from=mail`, 'story']);
  expect((await fetch(`${site}/raft/tale`)).status).toBe(404);
});

it('npm start takes the options of the package', () => {
  expect(readServeOptions(['--port', '4800', '--no-open'])).toEqual({ port: 4800, open: false });
  expect(() => readServeOptions(['--prot', '1'])).toThrow(/--prot/);
  expect(() => readServeOptions(['run'])).toThrow(/^"run" is one argument too many/);
});

it('says that the stored work is not visible when it has moved to another port', () => {
  expect(greeting(4170, 4170)).toBe('Faultline is at http://127.0.0.1:4170/\nStop it with Ctrl+C.\n');
  expect(greeting(4170, 4171)).toMatch(
    /^Faultline is at \S+:4171\/\nPort 4170 .* not visible here.*Save all work/s,
  );
});
