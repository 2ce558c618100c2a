/** Finds Firefox and WebKit for the tests of `e2e/engines`: those of the system, or Playwright's own. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { root } from './build.mjs';

/** @param {string} name */
function onPath(name) {
  const files = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name));
  return files.find((file) => existsSync(file)) ?? null;
}

/** Debian's Firefox, or the one that `FIREFOX_PATH` names. */
export function installedFirefox() {
  return process.env.FIREFOX_PATH || onPath('firefox-esr');
}

/** Debian's WebKitGTK: its WebDriver, its browser, and a display for that. Null when one of them is missing. */
export function installedWebKit() {
  const [driver, display] = [onPath('WebKitWebDriver'), onPath('Xvfb')];
  if (driver === null || display === null) return null;
  const browser = readdirSync('/usr/lib')
    .map((processor) => join('/usr/lib', processor, 'webkit2gtk-4.1', 'MiniBrowser'))
    .find((file) => existsSync(file));
  return browser === undefined ? null : { driver, browser, display };
}

/** Downloads Playwright's own Firefox and WebKit where the system has none. If that fails, their tests say so. */
export async function ensureEngines() {
  const playwright = await import('playwright');
  const installed = { firefox: installedFirefox(), webkit: installedWebKit() };
  for (const name of /** @type {const} */ (['firefox', 'webkit'])) {
    if (installed[name] !== null || existsSync(playwright[name].executablePath())) continue;
    console.error(`Installing ${name} for the tests…`);
    const cli = join(root, 'node_modules', 'playwright', 'cli.js');
    spawnSync(process.execPath, [cli, 'install', name], { stdio: 'ignore' });
  }
}
