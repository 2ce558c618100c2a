import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

const KEY = 'faultline.prefs';

/** Mocks the parts of a browser that the preferences use: storage, the system's theme, and the document. */
function browser(stored: string | null, systemIsLight = false) {
  const kept = new Map(stored === null ? [] : [[KEY, stored]]);
  const root = { dataset: {} as Record<string, string> };
  const listeners: (() => void)[] = [];
  const system = {
    matches: systemIsLight,
    addEventListener: (_type: string, listener: () => void) => listeners.push(listener),
  };
  const storage = {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
    removeItem: (key: string) => kept.delete(key),
  };
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('window', { localStorage: storage });
  vi.stubGlobal('matchMedia', () => system);
  vi.stubGlobal('document', { documentElement: root });
  const turn = (light: boolean): void => {
    system.matches = light;
    for (const listener of listeners) listener();
  };
  return { kept, root, turn };
}

const stored = (state: unknown): string => JSON.stringify({ state, version: 0 });

async function prefsOf(text: string | null) {
  browser(text);
  const { usePrefs } = await import('./prefs');
  return usePrefs.getState();
}

/** The preferences of a page that finds the storage of an earlier page. */
function prefsAgain(kept: ReadonlyMap<string, string>) {
  vi.resetModules();
  return prefsOf(kept.get(KEY) ?? null);
}

const DEFAULTS = {
  theme: null,
  tools: [],
  pinned: [],
  singleKeys: true,
  moreCharts: false,
  runFacts: false,
  views: {},
};

beforeEach(() => {
  vi.resetModules();
});

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('preferences', () => {
  it('are the defaults in a browser that has none', async () => {
    expect(await prefsOf(null)).toEqual(DEFAULTS);
  });

  it('come back as they were left', async () => {
    const { kept } = browser(null);
    const first = await import('./prefs');
    const mine = {
      ...DEFAULTS,
      theme: 'light',
      tools: ['inspect'],
      singleKeys: false,
      moreCharts: true,
      runFacts: true,
      views: { raft: ['ring', 'log-grid'] },
    };
    first.usePrefs.setState(mine as never);
    expect(await prefsAgain(kept)).toEqual(mine);
  });

  it.each([
    ['no text of ours', '{{{'],
    ['nothing', stored(null)],
    ['a list', stored([])],
    ['a word', stored('dark')],
  ])('are the defaults when storage holds %s', async (_what, text) => {
    expect(await prefsOf(text)).toEqual(DEFAULTS);
  });

  it('keep what makes sense of what storage holds, and nothing else', async () => {
    const odd = {
      theme: 'sepia',
      tab: 'admin',
      singleKeys: 'no',
      showPanel: false,
      moreCharts: 'yes',
      more: 1,
    };
    expect(await prefsOf(stored(odd))).toEqual(DEFAULTS);
  });

  it('as the first pages wrote them are read, and a change loses none of them', async () => {
    const released =
      '{"state":{"theme":null,"tab":"inspect","singleKeys":true,"showSidebar":false,"showCharts":false,"showPanel":true,"hiddenLines":[]},"version":0}';
    const { kept } = browser(released);
    const { usePrefs } = await import('./prefs');
    expect(usePrefs.getState()).toEqual({ ...DEFAULTS, tools: ['inspect'], runFacts: true });
    usePrefs.setState({ theme: 'dark' });
    const { state } = JSON.parse(released) as { state: object };
    expect(JSON.parse(kept.get(KEY) ?? '')).toEqual({
      state: { ...state, theme: 'dark', runFacts: true },
      $version: 1,
    });
  });

  it.each([
    [{ tools: ['inspect'] }, true],
    [{ tools: ['log'] }, false],
    [{ tab: 'inspect', showPanel: false }, false],
    [{ tools: ['inspect'], runFacts: false }, false],
  ])('unfold the seed and hash only where an older version showed them: %j', async (state, isOpen) => {
    expect((await prefsOf(stored(state))).runFacts).toBe(isOpen);
  });

  it('that another tab has changed meanwhile stay', async () => {
    const { kept } = browser(null);
    const { usePrefs } = await import('./prefs');
    kept.set(KEY, stored({ theme: 'light' }));
    usePrefs.setState({ tools: ['inspect'] });
    expect(await prefsAgain(kept)).toEqual({ ...DEFAULTS, theme: 'light', tools: ['inspect'] });
  });
});

describe('the theme', () => {
  it('is the system’s until the user chooses, and follows the system while the page is open', async () => {
    const { root, turn } = browser(null, true);
    const { syncTheme: followTheme, currentTheme: themeInForce } = await import('./prefs');
    followTheme();
    expect([themeInForce(), root.dataset.theme]).toEqual(['light', 'light']);
    turn(false);
    expect([themeInForce(), root.dataset.theme]).toEqual(['dark', 'dark']);
  });

  it('turned once stays so, whatever the system does', async () => {
    const { root, turn } = browser(null, true);
    const { syncTheme: followTheme, toggleTheme } = await import('./prefs');
    followTheme();
    toggleTheme();
    expect(root.dataset.theme).toBe('dark');
    turn(false);
    turn(true);
    expect(root.dataset.theme).toBe('dark');
    toggleTheme();
    expect(root.dataset.theme).toBe('light');
  });
});

it('opening a tool closes the others, except those that are pinned', async () => {
  browser(stored({ tools: ['story', 'code'], pinned: ['code'] }));
  const { closeTool, openTool, usePrefs } = await import('./prefs');
  openTool('inspect');
  expect(usePrefs.getState().tools).toEqual(['code', 'inspect']);
  openTool('code');
  expect(usePrefs.getState().tools).toEqual(['code', 'inspect']);
  closeTool('code');
  expect(usePrefs.getState()).toMatchObject({ tools: ['inspect'], pinned: [] });
});
