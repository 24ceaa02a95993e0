import assert from "node:assert/strict";
import { test } from "node:test";

import { AssetCache, type Release } from "../../../src/entries/worker/asset-cache.ts";

const HOST = "https://quorum.example.org";
const release = (name: string): Release => ({
  name,
  shell: "/offline",
  script: `/pkg/frame-${name}AAAAA.js`,
  assets: [`/pkg/frame-${name}AAAAA.js`, "/pkg/shared-BBBBBBBB.js"],
  plain: ["/icons.svg"],
});

const path = (request: Request | string): string => new URL(typeof request === "string" ? request : request.url, HOST).pathname;

/** A fake browser with caches and a server that serves one release. */
class Browser {
  readonly stored = new Map<string, Map<string, Response>>();
  /** The server's files by path. Anything else is a 404. */
  server = new Map<string, string>();
  asked: string[] = [];
  online = true;
  hangs = false;
  gateway = 0;
  open: string[] = [];

  deploy(name: string): void {
    const { script, assets, plain } = release(name);
    this.server = new Map([...assets, ...plain].map((path) => [path, `${path} of ${name}`]));
    this.server.set("/offline", `<script src="${script}"></script>`);
    this.server.set("/", `the inbox of ${name}`);
  }

  cache(name: string): AssetCache {
    return new AssetCache(release(name), { caches: this.#caches() as never, fetch: this.#fetch, scriptsInUse: () => Promise.resolve(this.open) });
  }

  readonly #fetch = (request: Request | string): Promise<Response> => {
    if (!this.online) return Promise.reject(new TypeError("no network"));
    if (this.hangs) return new Promise(() => undefined);
    this.asked.push(path(request));
    if (this.gateway > 0) return Promise.resolve(new Response("bad gateway", { status: this.gateway }));
    const body = this.server.get(path(request));
    return Promise.resolve(new Response(body ?? "nothing", { status: body === undefined ? 404 : 200, headers: { "x-request-id": "1" } }));
  };

  #cache(name: string) {
    const files = this.stored.get(name) ?? new Map<string, Response>();
    this.stored.set(name, files);
    return {
      match: (request: Request | string) => Promise.resolve(files.get(path(request))?.clone()),
      put: (request: Request | string, response: Response) => Promise.resolve(void files.set(path(request), response)),
      add: async (each: string) => {
        const response = await this.#fetch(each);
        if (!response.ok) throw new TypeError(each);
        files.set(each, response);
      },
    };
  }

  #caches() {
    return {
      open: (name: string) => Promise.resolve(this.#cache(name)),
      keys: () => Promise.resolve([...this.stored.keys()]),
      delete: (name: string) => Promise.resolve(this.stored.delete(name)),
      match: (request: Request | string, { cacheName }: MultiCacheQueryOptions = {}) => {
        const searched = [...this.stored].filter(([name]) => cacheName === undefined || name === cacheName);
        return Promise.resolve(searched.map(([, files]) => files.get(path(request))).find((file) => file)?.clone());
      },
    };
  }
}

const get = (path: string): Request => new Request(HOST + path);
const body = async (response: Promise<Response>): Promise<string> => (await response).text();

async function installed(name = "111"): Promise<{ browser: Browser; cache: AssetCache }> {
  const browser = new Browser();
  browser.deploy(name);
  const cache = browser.cache(name);
  await cache.install();
  return { browser, cache };
}

test("pages come from the network and are not cached", async () => {
  const { browser, cache } = await installed();
  assert.equal(await body(cache.fetchPage(get("/"))), "the inbox of 111");
  assert.ok([...browser.stored.values()].every((files) => !files.has("/")));
  // A new release is seen immediately.
  browser.deploy("222");
  assert.equal(await body(cache.fetchPage(get("/"))), "the inbox of 222");
  assert.equal(await body(cache.fetchPage(get("/"), Promise.resolve(new Response("asked for already")))), "asked for already");
});

test("without a network every page falls back to the offline page", async () => {
  const { browser, cache } = await installed();
  browser.online = false;
  assert.match(await body(cache.fetchPage(get("/teams/payments"))), /frame-111/);
  assert.match(await body(cache.fetchPage(get("/teams/payments"), Promise.reject(new TypeError("no network")))), /frame-111/);
  assert.match(await body(cache.fetchPage(get("/teams/payments"), Promise.resolve(Response.error()))), /frame-111/, "as Firefox says it");
  browser.online = true;
  browser.asked = [];
  assert.match(await body(cache.fetchPage(get("/offline"))), /frame-111/);
  assert.deepEqual(browser.asked, [], "a direct request does not wait for the network");
  const empty = new Browser();
  empty.online = false;
  await assert.rejects(empty.cache("111").fetchPage(get("/")), "with nothing cached, the browser shows its own error");
});

test("gateway errors fall back to the offline page, but the server's own errors do not", async () => {
  const { browser, cache } = await installed();
  browser.gateway = 502;
  assert.match(await body(cache.fetchPage(get("/"))), /frame-111/);
  browser.gateway = 0;
  assert.equal((await cache.fetchPage(get("/no/such/page"))).status, 404);
  const busy = new Response("the database is away", { status: 503, headers: { "x-request-id": "1" } });
  assert.equal(await body(cache.fetchPage(get("/"), Promise.resolve(busy))), "the database is away");
});

test("a hashed file is fetched once, and a plain file whenever there is a network", async () => {
  const { browser, cache } = await installed();
  browser.server.set("/pkg/later-CCCCCCCC.js", "later");
  browser.asked = [];
  for (let n = 0; n < 2; n++) assert.equal(await body(cache.cacheFirst(get("/pkg/later-CCCCCCCC.js"))), "later");
  assert.equal(await body(cache.cacheFirst(get("/pkg/shared-BBBBBBBB.js"))), "/pkg/shared-BBBBBBBB.js of 111");
  assert.deepEqual(browser.asked, ["/pkg/later-CCCCCCCC.js"]);
  assert.equal((await cache.cacheFirst(get("/pkg/gone-DDDDDDDD.js"))).status, 404);
  browser.server.set("/icons.svg", "new icons");
  assert.equal(await body(cache.networkFirst(get("/icons.svg"))), "new icons");
  browser.online = false;
  assert.equal(await body(cache.networkFirst(get("/icons.svg"))), "/icons.svg of 111");
});

test("only hashed names are served from the cache", () => {
  const cache = new Browser().cache("111");
  for (const hashed of ["frame-5TXQRDYN.js", "app.1f0b5a4f2c91d7e3.js", "style-7QH3MZPA.css", "InterVariable-HWQKZPLM.woff2"]) {
    assert.equal(cache.kindOf(`/pkg/${hashed}`), "asset", hashed);
  }
  for (const other of ["/pkg/mermaid-frame.html", "/pkg/offline.html", "/rpc/accounts/me", "/pictures/0123456789abcdef-2x1.png", "/service-worker.js"]) {
    assert.equal(cache.kindOf(other), null, other);
  }
  for (const plain of ["/icons.svg", "/pkg/app.1f0b5a4f2c91d7e3_bg.wasm", "/pkg/parts.1f0b5a4f2c91d7e3.library.bin"]) {
    assert.equal(cache.kindOf(plain), "plain", plain);
  }
});

test("the previous release stays cached until its last page closes", async () => {
  const { browser, cache } = await installed("111");
  browser.open = ["/pkg/frame-111AAAAA.js"];
  browser.deploy("222");
  const next = browser.cache("222");
  await next.install();
  await next.cleanUp();
  assert.equal(await body(next.cacheFirst(get("/pkg/frame-111AAAAA.js"))), "/pkg/frame-111AAAAA.js of 111");
  assert.equal(await body(next.networkFirst(get("/pkg/frame-111AAAAA.js"))), "/pkg/frame-111AAAAA.js of 111", "the server has it no longer");
  browser.open = ["/pkg/frame-222AAAAA.js"];
  // The previous worker served this release's first page.
  browser.stored.get("quorum 111")!.set("/pkg/frame-222AAAAA.js", new Response("kept too"));
  await next.cleanUp();
  assert.deepEqual([...browser.stored.keys()], ["quorum 222"]);
  assert.equal((await next.cacheFirst(get("/pkg/frame-111AAAAA.js"))).status, 404);
  browser.online = false;
  assert.match(await body(next.fetchPage(get("/"))), /frame-222/);
  assert.match(await body(cache.fetchPage(get("/"))), /frame-222/, "the previous worker serves until its pages close");
  browser.online = true;
  browser.server.set("/pkg/maths-CCCCCCCC.js", "what draws formulas");
  await cache.cacheFirst(get("/pkg/maths-CCCCCCCC.js"));
  await next.cleanUp();
  browser.online = false;
  assert.equal(await body(next.cacheFirst(get("/pkg/maths-CCCCCCCC.js"))), "what draws formulas", "files cached by that worker stay");
});

test("installation fails if the server serves another release or a file is missing", async () => {
  const browser = new Browser();
  browser.deploy("111");
  await assert.rejects(browser.cache("222").install());
  browser.server.delete("/pkg/shared-BBBBBBBB.js");
  await assert.rejects(browser.cache("111").install());
  // Cached files are not fetched again.
  browser.server.set("/pkg/shared-BBBBBBBB.js", "shared");
  browser.asked = [];
  await browser.cache("111").install();
  assert.deepEqual(browser.asked.filter((path) => path.startsWith("/pkg/")), ["/pkg/shared-BBBBBBBB.js"]);
});

test("a page opens from the cache if the network hangs, but waits for a server that is only slow", async (context) => {
  const browser = new Browser();
  browser.deploy("111");
  const cache = browser.cache("111");
  await cache.install();
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const wait = async (): Promise<void> => {
    for (let round = 0; round < 4; round++) {
      await new Promise(setImmediate);
      context.mock.timers.tick(2_000);
    }
  };
  let answer = (_: Response): void => undefined;
  const slow = cache.fetchPage(get("/"), new Promise((resolve) => (answer = resolve)));
  await wait();
  answer(new Response("at last"));
  assert.equal(await body(slow), "at last");
  browser.hangs = true;
  const [page, icons] = [cache.fetchPage(get("/teams/payments/designs/1")), cache.networkFirst(get("/icons.svg"))];
  await wait();
  assert.match(await body(page), /frame-111/);
  assert.equal(await body(icons), "/icons.svg of 111");
});
