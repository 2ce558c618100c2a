import { defineConfig } from '@playwright/test';
import { installedBrowser } from './src/tools/scripts/browser.mjs';

const executablePath = installedBrowser();
/** Two runs at the same time need a port each. */
const PORT = Number(process.env.PORT ?? 4173);
/** The test commands have built the page before. */
const BUILD = process.env.FAULTLINE_BUILT === undefined ? 'npx vite build --logLevel error && ' : '';

/**
 * Left out of the browser. The first two are pages of its own, loaded for every window: they cost more than a lab.
 * The rest is what Playwright leaves out itself, as far as it matters here: only the last such list counts.
 */
const NEEDLESS = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'AimEnabled',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
];

export default defineConfig<object, { engineName: string }>({
  testDir: 'e2e',
  grepInvert: process.env.FAULTLINE_LONG === undefined ? /@long\b/ : undefined,
  fullyParallel: true,
  workers: 2,
  forbidOnly: process.env.CI !== undefined,
  // A machine that does much else at the same time is slow, not wrong.
  timeout: 240_000,
  // A test that passes only then is named as flaky. Traces slow every step down, so only the second attempt leaves one.
  retries: 1,
  expect: { timeout: 60_000 },
  reporter: 'list',
  use: {
    baseURL: `http://127.0.0.1:${PORT}`,
    trace: 'on-first-retry',
    screenshot: 'only-on-failure',
    video: 'off',
    launchOptions: {
      ...(executablePath === null ? {} : { executablePath }),
      args: ['--disable-gpu', `--disable-features=${NEEDLESS.join(',')}`],
    },
  },
  projects: [
    { name: 'chromium', testIgnore: 'engines/**' },
    ...['firefox', 'webkit'].map((engineName) => ({
      name: engineName,
      testMatch: 'engines/*.spec.ts',
      use: { engineName },
    })),
  ],
  webServer: {
    command: `${BUILD}npx vite preview --host 127.0.0.1 --port ${PORT} --strictPort --bypass-lock`,
    url: `http://127.0.0.1:${PORT}`,
    reuseExistingServer: false,
    // The first build draws the pictures of all stories.
    timeout: 400_000,
  },
});
