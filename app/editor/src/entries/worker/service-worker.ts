/** The service worker, which lets pages open offline. It connects browser events to `asset-cache.ts`. */
import { AssetCache, type Release } from "./asset-cache.ts";

/** Defined by `make/site/offline.mjs`. */
declare const RELEASE: Release;

// Worker types conflict with the DOM types that this package is checked with, so the few needed are declared here.
interface WorkerEvent extends Event {
  waitUntil(done: Promise<unknown>): void;
}
interface WorkerFetchEvent extends WorkerEvent {
  readonly request: Request;
  readonly preloadResponse?: Promise<Response | undefined>;
  respondWith(response: Promise<Response>): void;
}
interface WorkerScope {
  readonly registration: {
    readonly installing: unknown;
    readonly navigationPreload?: { enable(): Promise<void> };
  };
  addEventListener(type: "install" | "activate" | "message", listener: (event: WorkerEvent) => void): void;
  addEventListener(type: "fetch", listener: (event: WorkerFetchEvent) => void): void;
}

const worker = self as unknown as WorkerScope;
const assetCache = new AssetCache(RELEASE, { caches, fetch: (request, init) => fetch(request, init), scriptsInUse });

/** Every open page holds a lock named after its script (`offline/release-lock.ts`). */
async function scriptsInUse(): Promise<string[]> {
  const { held = [] } = await navigator.locks.query();
  return held.flatMap(({ name = "" }) => (name.startsWith("quorum /") ? [name.slice("quorum ".length)] : []));
}

/** Skipped while another release is installing, because its files would be deleted too. */
async function cleanUp(): Promise<void> {
  if (!worker.registration.installing) await assetCache.cleanUp();
}

worker.addEventListener("install", (event) => {
  // No `skipWaiting`: the old worker serves these files just as well, and in Chromium a navigation during a takeover can hang forever.
  event.waitUntil(assetCache.install());
});

worker.addEventListener("activate", (event) => {
  // Navigation preload lets a request start before the worker has booted.
  event.waitUntil(Promise.all([worker.registration.navigationPreload?.enable(), cleanUp()]));
});

worker.addEventListener("message", (event) => event.waitUntil(cleanUp()));

worker.addEventListener("fetch", (event) => {
  const { request, preloadResponse } = event;
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== location.origin) return;
  // Iframes get no offline fallback.
  if (request.mode === "navigate") {
    if (request.destination !== "document") return;
    event.respondWith(assetCache.fetchPage(request, preloadResponse));
    // Lets the preload finish even when the response does not use it.
    if (preloadResponse) event.waitUntil(preloadResponse.then(undefined, () => undefined));
    return;
  }
  const kind = assetCache.kindOf(url.pathname);
  if (kind === "asset") event.respondWith(assetCache.cacheFirst(request));
  else if (kind === "plain") event.respondWith(assetCache.networkFirst(request));
});
