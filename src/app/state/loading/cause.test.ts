import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { settle, installFakeBrowser } from '../run/testing/page';
import { diagnoseLoadFailure, type LoadFailure } from './cause';

installFakeBrowser();

/** Mocks a server that lists these files, or that does not answer. */
function serverWith(files: string | null): void {
  const answer = (): Promise<Response> =>
    files === null ? Promise.reject(new TypeError('Failed to fetch')) : Promise.resolve(new Response(files));
  vi.stubGlobal('fetch', vi.fn(answer));
}

beforeEach(() => {
  const script = { src: 'https://example.org/faultline/assets/index-now.js' };
  vi.stubGlobal('document', { addEventListener: () => undefined, querySelector: () => script });
});

const missing = new Error('log-now.js could not be loaded.');

describe('code that does not come', () => {
  it.each<[string, string | null, LoadFailure]>([
    ['is missing on a server of the same version', 'assets/index-now.js', 'missing'],
    ['belongs to an older version', 'assets/index-next.js', 'newer'],
    ['is out of reach', null, 'away'],
  ])('%s', async (_why, files, cause) => {
    serverWith(files);
    expect(await diagnoseLoadFailure()).toBe(cause);
  });
});

describe('an action', () => {
  const failed = 'Metrics as CSV could not be saved.';
  const reload = vi.fn();
  const code = { does: 'it' };

  /**
   * Runs an action on a separate page.
   * @returns the notices on this page
   */
  async function attempt(load: () => Promise<object>, act: (code: object) => void) {
    vi.resetModules();
    vi.stubGlobal('location', { reload });
    vi.stubGlobal('navigator', {});
    const { loadAndRun: withCode } = await import('./on-demand');
    const { useLab } = await import('../run/store');
    await withCode('The code that saves files', load, act, failed);
    return useLab.getState().notices;
  }

  afterEach(() => {
    reload.mockClear();
    vi.resetModules();
  });

  it('whose code does not come can be tried again', async () => {
    serverWith(null);
    const load = vi.fn().mockRejectedValueOnce(missing).mockResolvedValue(code);
    const act = vi.fn();
    const [notice] = await attempt(load, act);
    expect(notice).toMatchObject({
      text: 'The code that saves files could not be loaded: the server does not respond.',
      action: { title: 'Try again' },
    });
    notice.action?.run();
    await settle();
    expect(act).toHaveBeenCalledExactlyOnceWith(code);
    expect(reload).not.toHaveBeenCalled();
  });

  it.each([
    ['assets/index-now.js', 1],
    [null, 0],
  ])('whose second attempt fails reloads the page only if the server answers: %s', async (files, reloads) => {
    serverWith(files);
    const load = vi.fn().mockRejectedValue(missing);
    const [notice] = await attempt(load, vi.fn());
    notice.action?.run();
    await vi.waitUntil(() => load.mock.calls.length === 3);
    expect(reload).toHaveBeenCalledTimes(reloads);
  });

  it('whose code is gone for good needs another page', async () => {
    serverWith('assets/index-next.js');
    const [notice] = await attempt(() => Promise.reject(missing), vi.fn());
    expect(notice.action?.title).toBe('Reload the page');
    notice.action?.run();
    await vi.waitFor(() => {
      expect(reload).toHaveBeenCalledOnce();
    });
  });

  it('that fails itself says so', async () => {
    const act = (): void => {
      throw new Error('The disk is full.');
    };
    expect(await attempt(() => Promise.resolve(code), act)).toMatchObject([{ text: failed, tone: 'bad' }]);
  });
});
