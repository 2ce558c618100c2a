import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const never = () => new Promise<boolean>(() => undefined);

beforeEach(() => {
  vi.resetModules();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

async function visit(storage: object | undefined, hash = '#/build', top = 'page') {
  vi.stubGlobal('navigator', { storage });
  vi.stubGlobal('window', { top, self: 'page' });
  vi.stubGlobal('location', { hash });
  return import('./persistence');
}

it('asks when work is stored, and once, also when no answer comes', async () => {
  const persist = vi.fn(never);
  const { requestPersistence: askToKeep } = await visit({ persist });
  expect(persist).not.toHaveBeenCalled();
  askToKeep();
  askToKeep();
  expect(persist).toHaveBeenCalledOnce();
});

it.each([
  ['#/raft/embed', 'page'],
  ['#/build', 'another page'],
])('does not ask at %s within %s', async (hash, top) => {
  const persist = vi.fn(never);
  (await visit({ persist }, hash, top)).requestPersistence();
  expect(persist).not.toHaveBeenCalled();
});

it.each([undefined, {}, { persist: () => Promise.reject(new TypeError('blocked')) }])(
  'goes on in a browser that cannot be asked: %#',
  async (storage) => {
    expect((await visit(storage)).requestPersistence).not.toThrow();
  },
);
