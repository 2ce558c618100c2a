/** Starts Firefox or WebKit: that of the system, or else Playwright's own. */
import { existsSync } from 'node:fs';
import { firefox, webkit, type Browser } from '@playwright/test';
import { installedFirefox, installedWebKit } from '../../src/tools/scripts/engines.mjs';
import { driverOf, type Engine } from './driver';
import { startFirefox } from './firefox';
import { startWebKitGtk } from './webkit-gtk';

export type EngineName = 'firefox' | 'webkit';

const PACKAGES = { firefox: 'firefox-esr', webkit: 'webkit2gtk-driver and xvfb' };
/** The options of the project are those of Chromium. */
const PLAIN = { args: [], executablePath: undefined };

function engineOf(browser: Browser): Engine {
  return { open: async () => driverOf(await browser.newPage()), close: () => browser.close() };
}

export async function launch(name: EngineName): Promise<Engine> {
  const programs = name === 'webkit' ? installedWebKit() : null;
  if (programs !== null) return startWebKitGtk(programs);
  const executablePath = name === 'firefox' ? installedFirefox() : null;
  if (executablePath !== null) return startFirefox(executablePath);
  const own = { firefox, webkit }[name];
  if (existsSync(own.executablePath())) return engineOf(await own.launch(PLAIN));
  throw new Error(
    `These tests need ${name}: run "npx playwright install --with-deps ${name}", or install Debian's ${PACKAGES[name]}.`,
  );
}
