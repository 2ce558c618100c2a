/** What a user does in a window of any browser, and the tests that get such windows. */
import { test as base, expect } from '@playwright/test';
import type { RunReport } from '../../src/app/state/run/report';
import { driverOf, type Driver, type Engine } from './driver';
import { launch, type EngineName } from './launch';

const OFTEN = { intervals: [200] };

/** The middle of the button or link whose name fits the pattern, once nothing covers it. */
function middleOf(pattern: string): { x: number; y: number } | null {
  for (const one of document.querySelectorAll<HTMLElement>('button:enabled, a, [role^=menuitem]')) {
    if (!new RegExp(pattern).test((one.getAttribute('aria-label') ?? one.innerText).trim())) continue;
    one.scrollIntoView({ block: 'nearest' });
    const { left, top, width, height } = one.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    if (one.contains(document.elementFromPoint(x, y))) return { x, y };
  }
  return null;
}

export class Tab {
  readonly driver: Driver;
  private readonly site: string;

  constructor(driver: Driver, site: string) {
    this.driver = driver;
    this.site = site;
  }

  /** Loads a page anew, also when only the fragment of its address differs. */
  async open(address: string): Promise<void> {
    await this.driver.goto('about:blank');
    await this.driver.goto(new URL(address, this.site).href);
  }

  async reload(): Promise<void> {
    await this.driver.evaluate(() => {
      document.body.replaceChildren();
      setTimeout(() => {
        location.reload();
      });
    }, null);
  }

  /** These drivers have one window. A frame that covers it shares the storage and gets its events, as a tab does. */
  async openSecond(address: string): Promise<Tab> {
    await this.driver.evaluate(async (src) => {
      const frame = Object.assign(document.createElement('iframe'), { src });
      frame.style.cssText = 'position: fixed; inset: 0; z-index: 9999; width: 100%; height: 100%; border: 0';
      await new Promise((resolve) => (document.body.appendChild(frame).onload = resolve));
    }, new URL(address, this.site).href);
    const inFrame = <F extends (argument: never) => unknown>(run: F): F =>
      Object.assign(() => undefined, {
        toString: () => `((window, document = window.document) => ${String(run)})(frames[0])`,
      }) as unknown as F;
    const close = (): Promise<void> =>
      this.driver.evaluate(() => document.querySelector('iframe')?.remove(), null);
    return new Tab(
      { ...this.driver, evaluate: (run, argument) => this.driver.evaluate(inFrame(run), argument), close },
      this.site,
    );
  }

  async press(key: string, times = 1): Promise<void> {
    await this.driver.evaluate(
      (keys) =>
        keys.map((name) =>
          document.body.dispatchEvent(new KeyboardEvent('keydown', { key: name, bubbles: true })),
        ),
      Array.from({ length: times }, () => key),
    );
  }

  /** Clicks the button whose name begins so, when it has stopped moving. */
  async click(name: string | RegExp): Promise<void> {
    const pattern = typeof name === 'string' ? `^${name.trim().replace(/[^\w ]/g, '\\$&')}` : name.source;
    await expect(async () => {
      const place = await this.driver.evaluate(middleOf, pattern);
      if (place === null) throw new Error(`There is no button ${pattern} in: ${await this.text()}`);
      await this.driver.evaluate(() => new Promise((done) => setTimeout(done, 100)), null);
      expect(await this.driver.evaluate(middleOf, pattern)).toEqual(place);
      await this.driver.clickAt(place.x, place.y);
    }).toPass({ ...OFTEN, timeout: 60_000 });
  }

  async drop(content: string): Promise<void> {
    await this.driver.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'mine.json'));
      const event = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
      document.querySelector('main')?.dispatchEvent(event);
    }, content);
  }

  text(selector = 'body'): Promise<string> {
    return this.driver.evaluate((of) => document.querySelector<HTMLElement>(of)?.innerText ?? '', selector);
  }

  async shows(words: string | RegExp): Promise<void> {
    await expect.poll(() => this.text(), OFTEN).toMatch(words);
  }

  /** The sentence of the line. */
  says(): Promise<string> {
    return this.text('[aria-label="What happens"] p');
  }

  /** The run as the worker reports it. Buttons and sentences appear also when nothing runs. */
  run(): Promise<RunReport | null> {
    return this.driver.evaluate(async () => (await window.faultline?.run()) ?? null, null);
  }

  /** Waits until the run moves on. */
  async isAlive(): Promise<void> {
    await expect.poll(() => this.run(), OFTEN).not.toBeNull();
    const before = (await this.run())?.events ?? Infinity;
    await expect.poll(async () => (await this.run())?.events, OFTEN).toBeGreaterThan(before);
  }

  /** Waits until the run is at this very event. */
  async standsAt(run: Partial<RunReport>): Promise<void> {
    await expect.poll(() => this.run(), OFTEN).toMatchObject(run);
  }

  /** Waits until a step has ended, where the run pauses. */
  async pauses(): Promise<RunReport> {
    // The run stands also while a step is made ready.
    const hasEnded = (): boolean =>
      document.querySelector('body:not(:has([data-main-button][aria-busy=true])) [aria-label=Play]') !== null;
    await expect.poll(() => this.driver.evaluate(hasEnded, null), { ...OFTEN, timeout: 180_000 }).toBe(true);
    const run = await this.run();
    if (run === null) throw new Error(`No run is open: ${await this.text()}`);
    return run;
  }

  /** The link that *Share* gives. These drivers cannot read the clipboard, so it refuses, and the page shows the link. */
  async link(): Promise<string> {
    await this.driver.evaluate(() => {
      const refuse = (): Promise<void> => Promise.reject(new Error('Not allowed.'));
      Object.assign(navigator.clipboard, { write: refuse, writeText: refuse });
    }, null);
    await this.click('Share');
    await this.click('Copy link');
    const read = (): string =>
      [...document.querySelectorAll('input')].find(({ value }) => value.includes('/m/'))?.value ?? '';
    await expect.poll(() => this.driver.evaluate(read, null), OFTEN).not.toBe('');
    return this.driver.evaluate(read, null);
  }
}

/** `tab` is a new window of the project's engine, and `inChromium` one of Chromium. */
export const test = base.extend<{ tab: Tab; inChromium: Tab }, { engineName: EngineName; engine: Engine }>({
  engineName: ['firefox', { option: true, scope: 'worker' }],
  engine: [
    async ({ engineName }, use) => {
      const engine = await launch(engineName);
      await use(engine);
      await engine.close();
    },
    { scope: 'worker' },
  ],
  tab: async ({ engine, baseURL }, use) => {
    const driver = await engine.open();
    await driver.resize(1280, 720);
    await use(new Tab(driver, baseURL ?? ''));
    await driver.close();
  },
  inChromium: async ({ page, baseURL }, use) => {
    await use(new Tab(driverOf(page), baseURL ?? ''));
  },
});
