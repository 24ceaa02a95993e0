/**
 * The service worker's cache. It stores only files that are the same for everyone, never pages with user data. Navigations go to the network, so a new
 * release is seen immediately, and fall back to the offline page.
 */

export interface Release {
  /** Changes whenever any file does. */
  name: string;
  /** The URL of the offline page. */
  shell: string;
  /** The offline page's script, which differs between releases. */
  script: string;
  /** Files with a content hash in their name. */
  assets: string[];
  /** Files without one. */
  plain: string[];
}

/** The browser APIs that the cache needs. */
export interface CacheEnvironment {
  caches: Pick<CacheStorage, "open" | "keys" | "delete" | "match">;
  fetch: (request: Request | string, init?: RequestInit) => Promise<Response>;
  /** Returns the scripts of all open pages, of any release. */
  scriptsInUse: () => Promise<string[]>;
}

const PREFIX = "quorum ";
/** Proxy errors. Responses from Quorum itself carry a request id. */
const GATEWAY_ERRORS: ReadonlySet<number> = new Set([502, 503, 504]);
const REQUEST_ID = "x-request-id";
/** How long a request may take before the server is probed, and how long the probe may take. */
const PATIENCE_MS = 2_000;
const PROBE = "/healthz";
/** Matches hashed names, as `server/src/web/assets.rs` does. */
const HASHED = /^\/pkg\/[^/]*[-.](?:[A-Z0-9]{8}|[0-9a-f]{10,})[._][^/]*$/;

/** Holds this release's files, and those of releases that still have open pages. */
export class AssetCache {
  readonly #release: Release;
  readonly #env: CacheEnvironment;

  constructor(release: Release, env: CacheEnvironment) {
    this.#release = release;
    this.#env = env;
  }

  get #cacheName(): string {
    return PREFIX + this.#release.name;
  }

  /** Caches the release. Rejects if the server has switched to another, whose worker installs on the next visit. */
  async install(): Promise<void> {
    const { shell, script, assets, plain } = this.#release;
    const cache = await this.#env.caches.open(this.#cacheName);
    const page = await this.#env.fetch(shell, { cache: "no-store", credentials: "omit" });
    if (!page.ok || !(await page.clone().text()).includes(script)) throw new Error("the offline page belongs to another release");
    await cache.put(shell, page);
    // Files are cached individually, so one failure keeps the rest. Files that another release has are copied, not fetched.
    await Promise.all([...assets.map((asset) => this.#addAsset(asset, cache)), ...plain.map((file) => cache.add(file))]);
  }

  async #addAsset(asset: string, cache: Cache): Promise<void> {
    const cached = await this.#env.caches.match(asset, { ignoreVary: true });
    await (cached ? cache.put(asset, cached) : cache.add(asset));
  }

  /** Deletes the caches of releases that have no open page. */
  async cleanUp(): Promise<void> {
    const { caches, scriptsInUse } = this.#env;
    const [names, scripts] = await Promise.all([caches.keys(), scriptsInUse()]);
    for (const name of names.filter((name) => name.startsWith(PREFIX) && name !== this.#cacheName)) {
      const cache = await caches.open(name);
      // Identified by its offline page, because a cache may also hold files of the next release.
      const page = await (await cache.match(this.#release.shell))?.text();
      if (!scripts.some((script) => page?.includes(script))) await caches.delete(name);
    }
  }

  /** Returns the caching strategy for a path, or null to leave it to the browser. */
  kindOf(path: string): "asset" | "plain" | null {
    // Browsers cache compiled wasm only with network responses, which saves more than the round trip.
    const isCompiled = /\.(wasm|bin)$/.test(path);
    if (HASHED.test(path)) return isCompiled ? "plain" : "asset";
    return this.#release.plain.includes(path) ? "plain" : null;
  }

  /** Fetches a page, falling back to the offline page. `preloaded` is the navigation preload response. */
  async fetchPage(request: Request, preloaded?: Promise<Response | undefined>): Promise<Response> {
    // A direct request for the offline page must not wait for a hanging network.
    const direct = this.#release.shell === new URL(request.url).pathname ? await this.#shell() : undefined;
    if (direct) return direct;
    try {
      const asking = (async (): Promise<Response> => (await preloaded) ?? this.#env.fetch(request))();
      const response = await this.#unlessHanging(asking, () => this.#shell());
      // Offline, Firefox resolves the preload with an error response instead of rejecting.
      if (response.type === "error") throw new TypeError("the network cannot be reached");
      const isOurs = !GATEWAY_ERRORS.has(response.status) || response.headers.has(REQUEST_ID);
      return isOurs ? response : ((await this.#shell()) ?? response);
    } catch (error) {
      const shell = await this.#shell();
      if (!shell) throw error;
      return shell;
    }
  }

  /** Serves a hashed file from any release's cache, or fetches and caches it. */
  async cacheFirst(request: Request): Promise<Response> {
    const cached = await this.#env.caches.match(request, { ignoreVary: true });
    if (cached) return cached;
    const response = await this.#env.fetch(request);
    // A full disk must not fail the request.
    if (response.ok) await this.#store(request, response.clone()).catch(() => undefined);
    return response;
  }

  /** Fetches a file, falling back to the cache if the network fails or the server no longer has it. */
  async networkFirst(request: Request): Promise<Response> {
    const cached = () => this.#env.caches.match(request, { ignoreVary: true });
    try {
      const response = await this.#unlessHanging(this.#env.fetch(request), cached);
      return response.ok ? response : ((await cached()) ?? response);
    } catch (error) {
      const file = await cached();
      if (!file) throw error;
      return file;
    }
  }

  /** Gives up on a response in favour of a stored one if the network hangs. A server that is merely slow still answers a probe. */
  async #unlessHanging(asking: Promise<Response>, stored: () => Promise<Response | undefined>): Promise<Response> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const within = (answer: Promise<unknown>): Promise<boolean> =>
      new Promise((resolve) => {
        timer = setTimeout(() => resolve(false), PATIENCE_MS);
        void answer.catch(() => undefined).then(() => resolve(true));
      });
    const isAlive = (await within(asking)) || (await within(Promise.race([asking, this.#env.fetch(PROBE, { cache: "no-store" })])));
    clearTimeout(timer);
    return (isAlive ? undefined : await stored()) ?? asking;
  }

  /** Stores in the newest cache, because this release's cache may be deleted while the next worker waits. */
  async #store(request: Request, response: Response): Promise<void> {
    const { caches } = this.#env;
    const newest = (await caches.keys()).filter((name) => name.startsWith(PREFIX)).at(-1);
    await (await caches.open(newest ?? this.#cacheName)).put(request, response);
  }

  /** Returns this release's offline page, or the next release's if this cache was deleted. */
  async #shell(): Promise<Response | undefined> {
    const { caches } = this.#env;
    return (await caches.match(this.#release.shell, { cacheName: this.#cacheName })) ?? (await caches.match(this.#release.shell));
  }
}
