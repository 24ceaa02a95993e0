/** Connects a text's moves to its socket, to a clock, and to the tab's storage. */
import type { Doubt } from "./doubts.ts";
import type { Moves } from "./moves.ts";
import { loadMoves, saveMoves } from "./saved.ts";

/** Time for a report that follows its edit, and for the other pages' repairs. */
const SETTLE_MS = 1_500;
/** The server takes this many at once. */
const MAX_UNCONFIRMED = 200;

export interface LinkOptions {
  /** Names the account and the proposal. */
  key: string;
  /** Sends the waiting edits, and then a report. */
  send(report: Uint8Array): void;
  /** Whether the server has every edit. */
  isSaved(): boolean;
  mayWrite(): boolean;
  onDoubt(doubt: Doubt): void;
}

export class MoveLink {
  /** The reports to send again on a new connection. The server ignores those that it has. */
  unconfirmed: Uint8Array[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly moves: Moves,
    private readonly options: LinkOptions,
  ) {
    moves.events = { report: this.#report, doubt: options.onDoubt, mayWrite: options.mayWrite };
    this.#withStorage((storage, key) => {
      const saved = storage.getItem(key);
      storage.removeItem(key);
      if (saved === null) return;
      // A parked document still has its memory.
      const isFresh = moves.own.clients.size + moves.own.deletions.entries.length === 0;
      this.unconfirmed = loadMoves(isFresh ? moves : null, saved);
      for (const report of this.unconfirmed) moves.hear(report);
    });
    addEventListener("pagehide", this.#save);
    addEventListener("pageshow", this.#forget);
  }

  /** Call with each report from the server, and without one after each update. */
  receive(report?: Uint8Array): void {
    if (report) this.moves.hear(report);
    else this.moves.settle();
    this.#checkSoon();
  }

  close(): void {
    this.#save();
    this.moves.events = null;
    clearTimeout(this.#timer);
    removeEventListener("pagehide", this.#save);
    removeEventListener("pageshow", this.#forget);
  }

  /** Call when the server has confirmed edits. */
  confirm(): void {
    if (!this.options.isSaved()) return;
    this.unconfirmed = [];
    for (const trace of this.moves.traces.all) trace.savedAt ??= Date.now();
  }

  #checkSoon(): void {
    if (!this.moves.doubts.isDue) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.moves.checkDoubts();
      this.#checkSoon();
    }, SETTLE_MS);
  }

  readonly #report = (report: Uint8Array): void => {
    this.unconfirmed = [...this.unconfirmed.slice(1 - MAX_UNCONFIRMED), report];
    // Yjs has yet to emit the edit.
    queueMicrotask(() => this.options.send(report));
  };

  readonly #save = (): void => {
    if (this.moves.traces.all.length > 0)
      this.#withStorage((storage, key) => storage.setItem(key, saveMoves(this.moves, this.unconfirmed)));
  };

  /** A page that returns from the back/forward cache goes on editing, so what it saved would become false. */
  readonly #forget = (): void => this.#withStorage((storage, key) => storage.removeItem(key));

  #withStorage(use: (storage: Storage, key: string) => void): void {
    try {
      use(sessionStorage, `moves ${this.options.key}`);
    } catch {
      // Without storage, a reload only forgets the latest edits.
    }
  }
}
