/** The built page in an installed Firefox. Playwright cannot drive every release, so a script in the page does. */
import { expect } from '@playwright/test';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import sirv from 'sirv';

/** Once the page has a text, the button that begins with another one is clicked. */
interface Step {
  waitFor: string;
  click: string;
}

function drive(steps: Step[]): void {
  setInterval(() => {
    const body = document.body.innerText;
    void fetch('/shown', { method: 'POST', body });
    const [step] = steps;
    if (steps.length === 0 || !body.includes(step.waitFor)) return;
    [...document.querySelectorAll('button')]
      .find(({ innerText }) => innerText.trim().startsWith(step.click))
      ?.click();
    steps.shift();
  }, 1_000);
}

/** Expects a text on the page after the steps. */
export async function shownInFirefox(
  program: string,
  link: string,
  steps: Step[],
  expected: string,
): Promise<void> {
  let shown = '';
  const files = sirv('dist');
  const page = `${readFileSync('dist/index.html', 'utf8')}<script src="/drive.js"></script>`;
  const server = createServer((request, answer) => {
    if (request.url === '/') answer.setHeader('content-type', 'text/html').end(page);
    else if (request.url === '/drive.js')
      answer.setHeader('content-type', 'text/javascript').end(`(${String(drive)})(${JSON.stringify(steps)})`);
    else if (request.url === '/shown')
      void text(request).then(
        (body) => answer.end((shown = body)),
        () => answer.end(),
      );
    else files(request, answer);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const profile = mkdtempSync(join(tmpdir(), 'faultline-firefox-'));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}${link}`;
  // Offline, Firefox still reaches the loopback address.
  const firefox = spawn(program, ['--headless', '--offline', '--profile', profile, address], {
    stdio: 'ignore',
  });
  const ended = once(firefox, 'exit');
  try {
    await expect.poll(() => shown, { timeout: 180_000 }).toContain(expected);
  } finally {
    firefox.kill();
    server.close();
    await ended;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
