/**
 * An IndexedDB connection that outlasts interruptions. Safari cuts it in a background tab. It is also closed while its page is in the back/forward
 * cache, because in WebKit a frozen page's transaction stays open and blocks every later page.
 */

/** How a cut connection shows: before a transaction, in a request, and in a transaction that was running. */
const INTERRUPTIONS = ["InvalidStateError", "UnknownError", "AbortError"];

/** The pause between attempts to reopen, of which the first has none. Older versions of Safari refuse until the page is reloaded. */
export const REOPEN_MS = 2_000;

interface Job {
  mode: IDBTransactionMode;
  start(db: IDBDatabase): void;
  reject(error: unknown): void;
}

/** Usable immediately; transactions wait in order until the database is open. */
export class Database {
  /** Whether the connection was cut and is not back yet, or is gone for good. Nothing can be stored meanwhile. */
  isLost = false;
  /** Resolves when the database has opened for the first time. */
  readonly ready: Promise<void>;
  #db: IDBDatabase | null = null;
  #isOpening = false;
  #isFrozen = false;
  /** Why no further work is taken. */
  #ended: Error | null = null;
  #pause = 0;
  /** Unfinished work, oldest first. */
  readonly #jobs = new Set<Job>();
  readonly #running = new Set<IDBTransaction>();
  readonly #connect: (isReopen: boolean) => Promise<IDBDatabase>;

  constructor(connect: (isReopen: boolean) => Promise<IDBDatabase>) {
    this.#connect = connect;
    // Runs after the capture-phase listeners that flush pending writes.
    globalThis.addEventListener?.("pagehide", this.#onPageHide);
    globalThis.addEventListener?.("pageshow", this.#onPageShow);
    this.ready = this.#open(false);
    this.ready.catch(this.#fail);
  }

  /** Does work in one transaction. After an interruption all unfinished work is done again, in order, so repeating it must do no harm. */
  run<T>(stores: string | string[], mode: IDBTransactionMode, work: (tx: IDBTransaction) => Promise<T>, options?: IDBTransactionOptions): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#ended) return reject(this.#ended);
      const start = async (db: IDBDatabase): Promise<void> => {
        let tx: IDBTransaction | undefined;
        try {
          const result = await work((tx = this.#watch(db.transaction(stores, mode, options))));
          // If the connection was cut meanwhile, earlier work is repeated, and this work must follow it again.
          if (db !== this.#db) return;
          resolve(result);
          this.#pause = 0;
        } catch (error) {
          if (db !== this.#db) return;
          if (INTERRUPTIONS.includes((tx?.error ?? (error as Error)).name)) return this.#onLost(db);
          reject(error as Error);
        }
        this.#jobs.delete(job);
        this.#closeIfDone();
      };
      const job: Job = { mode, start: (db) => void start(db), reject };
      this.#jobs.add(job);
      if (this.#db) job.start(this.#db);
    });
  }

  /** Closes the connection once its work is done. */
  close(): void {
    this.#ended ??= new Error("closed");
    this.#closeIfDone();
  }

  #watch(tx: IDBTransaction): IDBTransaction {
    this.#running.add(tx);
    const onEnd = (): void => {
      this.#running.delete(tx);
      this.#closeIfDone();
    };
    for (const end of ["complete", "abort"]) tx.addEventListener(end, onEnd);
    return tx;
  }

  get #isDone(): boolean {
    return this.#ended !== null && this.#jobs.size === 0;
  }

  #closeIfDone(): void {
    // Until a transaction ends, `pagehide` may still need to abort it.
    if (!this.#isDone || this.#running.size > 0) return;
    this.#disconnect();
    globalThis.removeEventListener?.("pagehide", this.#onPageHide);
    globalThis.removeEventListener?.("pageshow", this.#onPageShow);
  }

  #disconnect(): void {
    this.#db?.close();
    this.#db = null;
  }

  async #open(isReopen: boolean): Promise<void> {
    this.#isOpening = true;
    const db = await this.#connect(isReopen).finally(() => (this.#isOpening = false));
    if (this.#isFrozen || this.#isDone) return db.close();
    // Lets another tab delete the database on sign-out.
    db.onversionchange = () => this.#fail(new Error("deleted"));
    db.addEventListener("close", () => this.#onLost(db));
    [this.#db, this.isLost] = [db, false];
    for (const job of this.#jobs) if (db === this.#db) job.start(db);
  }

  #onLost(db: IDBDatabase): void {
    if (db !== this.#db) return;
    this.#disconnect();
    this.isLost = true;
    this.#reopenSoon();
  }

  #reopenSoon(): void {
    // Writes wait for as long as it takes, but reads fail after one attempt, so that sending and downloading go on without storage.
    for (const job of this.#jobs) if (this.#pause > 0 && job.mode === "readonly" && this.#jobs.delete(job)) job.reject(new Error("lost"));
    setTimeout(this.#reopen, this.#pause);
    this.#pause = REOPEN_MS;
  }

  readonly #reopen = (): void => {
    if (this.#db || this.#isOpening || this.#isFrozen || this.#isDone) return;
    this.#open(true).catch((error: Error) => {
      if (!INTERRUPTIONS.includes(error.name)) return this.#fail(error);
      this.isLost = true;
      this.#reopenSoon();
    });
  };

  readonly #fail = (error: Error): void => {
    for (const job of this.#jobs) job.reject(error);
    this.#jobs.clear();
    [this.#ended, this.isLost] = [error, true];
    this.#disconnect();
    this.#closeIfDone();
  };

  readonly #onPageHide = ({ persisted }: PageTransitionEvent): void => {
    if (!persisted) return;
    this.#isFrozen = true;
    for (const tx of this.#running) {
      try {
        tx.abort();
      } catch {
        // Already committing, which needs nothing more from this page.
      }
    }
    this.#disconnect();
  };

  readonly #onPageShow = (): void => {
    this.#isFrozen = false;
    this.#reopen();
  };
}
