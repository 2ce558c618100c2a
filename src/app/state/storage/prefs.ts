/** The user's preferences, stored in this browser. */
import { create } from 'zustand';
import { fieldsOf, loadFields, saveFields, type StorageFormat } from './storage';
import { moreChartsFrom, runFactsFrom, toolsFrom, type ToolId } from '../tools';

export type Theme = 'dark' | 'light';
interface Prefs {
  /** With null, the theme of the system applies. */
  theme: Theme | null;
  /** The open tools, from left to right. */
  tools: readonly ToolId[];
  /** Tools that stay open when another one is opened. */
  pinned: readonly ToolId[];
  /** Keyboard shortcuts without a modifier are enabled. */
  singleKeys: boolean;
  moreCharts: boolean;
  /** The seed and hash are unfolded in *Inspect*. */
  runFacts: boolean;
  /** The views that were left open, by lab. Other labs open with their default layout. */
  views: Readonly<Partial<Record<string, readonly string[]>>>;
}

const STORAGE_KEY = 'faultline.prefs';
/** The earliest releases wrote the same fields without this version number. */
const FORMAT: StorageFormat = { subject: 'preferences', version: 1, migrations: { 0: (old) => old } };

/** The valid part of the stored preferences. */
function storedPrefs(): Prefs {
  const stored: Partial<Record<string, unknown>> = fieldsOf(loadFields(STORAGE_KEY, FORMAT).state);
  return {
    theme: stored.theme === 'dark' || stored.theme === 'light' ? stored.theme : null,
    ...toolsFrom(stored),
    singleKeys: stored.singleKeys !== false,
    moreCharts: moreChartsFrom(stored),
    runFacts: runFactsFrom(stored),
    views: Object.fromEntries(
      Object.entries(fieldsOf(stored.views)).map(([lab, ids]) => [lab, stringsIn(ids)]),
    ),
  };
}

function stringsIn(list: unknown): string[] {
  return Array.isArray(list) ? list.filter((text): text is string => typeof text === 'string') : [];
}

export const usePrefs = create<Prefs>(storedPrefs);

usePrefs.subscribe((prefs, before) => {
  const changed = Object.entries(prefs).filter(([name, value]) => value !== before[name as keyof Prefs]);
  if (changed.length === 0) return;
  // Changes by another tab are kept. Without `runFacts`, these would be read as the preferences of an older version.
  const state = {
    runFacts: prefs.runFacts,
    ...fieldsOf(loadFields(STORAGE_KEY, FORMAT).state),
    ...Object.fromEntries(changed),
  };
  saveFields(STORAGE_KEY, FORMAT, { state });
});

const LIGHT_THEME_QUERY = '(prefers-color-scheme: light)';

let themeOverride: Theme | null = null;

/** Sets the theme of this visit, and leaves the preference as it is. */
export function overrideTheme(theme: Theme): void {
  themeOverride = document.documentElement.dataset.theme = theme;
}

/** The theme in force. */
export function currentTheme(): Theme {
  return (
    themeOverride ?? usePrefs.getState().theme ?? (matchMedia(LIGHT_THEME_QUERY).matches ? 'light' : 'dark')
  );
}

/** Keeps the document's theme in step with the preference and the system. */
export function syncTheme(): void {
  const apply = (): void => {
    document.documentElement.dataset.theme = currentTheme();
  };
  apply();
  usePrefs.subscribe(apply);
  matchMedia(LIGHT_THEME_QUERY).addEventListener('change', apply);
}

export function toggleTheme(): void {
  usePrefs.setState({ theme: currentTheme() === 'dark' ? 'light' : 'dark' });
}

/** Opens a tool. Others close, except those that are pinned. */
export function openTool(id: ToolId): void {
  usePrefs.setState(({ tools, pinned }) => ({
    tools: tools.includes(id) ? tools : [...tools.filter((tool) => pinned.includes(tool)), id],
  }));
}

/** Closes a tool, pinned or not. */
export function closeTool(id: ToolId): void {
  usePrefs.setState(({ tools, pinned }) => ({
    tools: tools.filter((tool) => tool !== id),
    pinned: pinned.filter((tool) => tool !== id),
  }));
}

export function togglePinned(id: ToolId): void {
  usePrefs.setState(({ pinned }) => ({
    pinned: pinned.includes(id) ? pinned.filter((tool) => tool !== id) : [...pinned, id],
  }));
}

export function setMoreCharts(moreCharts: boolean): void {
  usePrefs.setState({ moreCharts });
}

export function setRunFacts(runFacts: boolean): void {
  usePrefs.setState({ runFacts });
}

export function allowSingleKeys(singleKeys: boolean): void {
  usePrefs.setState({ singleKeys });
}

export function rememberViews(labId: string, open: readonly string[]): void {
  usePrefs.setState(({ views }) => ({ views: { ...views, [labId]: open } }));
}
