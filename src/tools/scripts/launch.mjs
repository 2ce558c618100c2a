/** Opens a page in the browser at the given path, or in Playwright's own. If that fails, it prints why and exits with 1. */
import { chromium } from 'playwright';

try {
  const browser = await chromium.launch({ executablePath: process.argv.at(2), args: ['--disable-gpu'] });
  try {
    await browser.newPage();
  } finally {
    await browser.close();
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
