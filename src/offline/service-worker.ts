/**
 * Stores a whole version of the page in the browser, so that later visits work without a network. The first version
 * fetches its files when the page reports that it is idle. A later one has them all before it may replace that one.
 */
import type { FromServiceWorker, Release, ToServiceWorker } from './messages';

/** Defined by the build. */
declare const RELEASE: Release;
declare const self: ServiceWorkerGlobalScope;

const { version, entry, files, manual, labs } = RELEASE;
const { scope } = self.registration;
/** Caches belong to the origin, which may host several playgrounds. */
const PREFIX = `faultline ${scope} `;
/** Caches of earlier releases have no scope in their name. */
const UNSCOPED_PREFIX = 'faultline-';
const CACHE = PREFIX + version;
/** The page itself. The fragment of the address distinguishes its parts. */
const PAGE = './';
const ALL = [PAGE, ...files];
/** The pictures of the manual are larger than all its text, so each is stored only when it is viewed. */
const MANUAL_TEXT = manual.filter((name) => !name.includes('/pictures/'));
/** The most files that are fetched at the same time. */
const AT_ONCE = 8;

/** The name of an asset contains a hash of its content. All other names are the same in each version. */
const isAsset = (name: string): boolean => name.startsWith('assets/');

self.addEventListener('install', (event) => {
  // When a file is missing, the installation fails. The browser then keeps the old version, and tries again later.
  event.waitUntil(self.registration.active ? storeAll() : store(ALL.filter((name) => !isAsset(name))));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(deleteOtherVersions().then(() => self.clients.claim()));
});

async function deleteOtherVersions(): Promise<void> {
  for (const cacheName of await caches.keys()) {
    const isOwn = cacheName.startsWith(UNSCOPED_PREFIX)
      ? (await caches.match(PAGE, { cacheName })) !== undefined
      : cacheName.startsWith(PREFIX);
    if (isOwn && cacheName !== CACHE) await caches.delete(cacheName);
  }
}

self.addEventListener('message', (event) => {
  const request = event.data as ToServiceWorker;
  if (request === 'take over') void self.skipWaiting();
  if (request !== 'keep all') return;
  const report = (wasMissing: boolean): void => {
    if (wasMissing) event.source?.postMessage('all kept' satisfies FromServiceWorker);
  };
  // A file that fails is fetched at the next visit.
  event.waitUntil(storeAll().then(report, () => undefined));
});

/** The playground works without its manual, so a version is complete even if a page of that does not come. */
async function storeAll(): Promise<boolean> {
  const wasMissing = await store(ALL);
  await store(MANUAL_TEXT).catch(() => undefined);
  return wasMissing;
}

async function missingIn(cache: Cache, names: readonly string[]): Promise<string[]> {
  const stored = new Set((await cache.keys()).map(({ url }) => url));
  return names.filter((name) => !stored.has(new URL(name, scope).href));
}

/**
 * Stores the files that are missing, a few at a time, so that other requests are not delayed.
 * @returns whether any was missing
 * @throws Error when one does not come
 */
async function store(names: readonly string[]): Promise<boolean> {
  const cache = await caches.open(CACHE);
  const missing = await missingIn(cache, names);
  const storeOne = async (name: string): Promise<void> => {
    const older = isAsset(name) ? await caches.match(name) : undefined;
    const response = older ?? (await fetch(name, { cache: isAsset(name) ? 'default' : 'reload' }));
    if (!(name === PAGE ? await isOwnPage(response) : isFile(name, response)))
      throw new Error(`${name} did not come.`);
    await cache.put(name, response);
  };
  for (let from = 0; from < missing.length; from += AT_ONCE)
    await Promise.all(missing.slice(from, from + AT_ONCE).map(storeOne));
  return missing.length > 0;
}

/** Some hosts send a page instead of a missing file. */
function isFile(name: string, { ok, headers }: Response): boolean {
  return ok && (name.endsWith('/') || headers.get('content-type')?.startsWith('text/html') !== true);
}

/** Around a deployment, a host or its CDN may send the page of another version. */
async function isOwnPage(response: Response): Promise<boolean> {
  return response.ok && (await response.clone().text()).includes(entry);
}

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const path = new URL(request.url).pathname.slice(new URL(scope).pathname.length);
  const name = path === '' || path === 'index.html' ? PAGE : path;
  const lab = path.replace(/\/(index\.html)?$/, '');
  if (ALL.includes(name)) event.respondWith((isAsset(name) ? serveAsset : serveUnhashed)(name, request));
  else if (manual.includes(name)) event.respondWith(serveManual(name, request));
  else if (request.mode === 'navigate' && labs.includes(lab))
    event.respondWith(Response.redirect(`${scope}#/${lab}`));
});

/** An asset never changes, so a stored one is always correct. */
async function serveAsset(name: string, request: Request): Promise<Response> {
  const cache = await caches.open(CACHE);
  const stored = await cache.match(name);
  return stored ?? fetchAndStore(cache, name, request);
}

/** The manual has no way to offer a new version, so the stored one is only for when the network is away. */
async function serveManual(name: string, request: Request): Promise<Response> {
  const cache = await caches.open(CACHE);
  return fetchAndStore(cache, name, request).catch(async () => (await cache.match(name)) ?? Response.error());
}

async function fetchAndStore(cache: Cache, name: string, request: Request): Promise<Response> {
  const response = await fetch(request);
  // A full disk must not keep the file from the page.
  if (isFile(name, response)) await cache.put(name, response.clone()).catch(() => undefined);
  return response;
}

/**
 * The stored page is served only when its version is complete, or the network is away. Otherwise it could ask for
 * assets that a deployment has removed.
 */
async function serveUnhashed(name: string, request: Request): Promise<Response> {
  const cache = await caches.open(CACHE);
  const stored = await cache.match(name);
  if (!stored) return fetch(request);
  return (await missingIn(cache, ALL)).length === 0 ? stored : fetch(request).catch(() => stored);
}
