/** Connects a text's moves to its socket, to a clock, and to its offline copy. */
import { equalFlat } from "lib0/array";

import type { Doubt } from "./doubts.ts";
import type { Moves } from "./moves.ts";
import { loadMoves, saveMoves } from "./saved.ts";

/** Time for a report that follows its edit, and for the other pages' repairs. */
const SETTLE_MS = 1_500;
/** The server takes this many at once. */
const MAX_UNCONFIRMED = 200;
/** More than anybody reads. */
const MAX_UNSHOWN = 100;
/** The memory is stored after a pause in typing, in case the page is killed. Few moves cross an edit that is sent at once. */
const STORE_ONLINE_MS = 2_000;
const STORE_OFFLINE_MS = 300;

export interface LinkOptions {
  /** Sends the waiting edits, and then a report. */
  send(report: Uint8Array): void;
  store(memory: string): void;
  /** Whether the server has every edit. */
  isSaved(): boolean;
  /** Whether the server's text and reports have arrived. */
  isSynced(): boolean;
  mayWrite(): boolean;
  /** Without it, doubts are stored for the next editor. */
  onDoubt: ((doubt: Doubt) => void) | undefined;
}

export class MoveLink {
  /** The reports to send again on a new connection. The server sends each back once it has stored it. */
  unconfirmed: Uint8Array[] = [];
  /** The reports that wait for the memory of earlier pages, because those pages' edits may have to follow them. */
  #early: Uint8Array[] | null = [];
  /** Storing any earlier would overwrite the memory that is being loaded. */
  #isLoaded = false;
  #isLeaving = false;
  #checkTimer: ReturnType<typeof setTimeout> | undefined;
  #storeTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly moves: Moves,
    private readonly options: LinkOptions,
  ) {
    moves.events = { report: this.#report, doubt: this.#doubt, mayWrite: options.mayWrite };
  }

  /** Call with the memories of earlier pages, before the offline copy's text is applied. */
  remember(memories: readonly string[]): void {
    this.#isLoaded = true;
    try {
      const { reports, doubts } = loadMoves(this.moves, memories);
      this.unconfirmed = [...reports, ...this.unconfirmed].slice(-MAX_UNCONFIRMED);
      this.#early?.unshift(...reports);
      for (const doubt of doubts) this.#doubt(doubt);
    } catch {
      // A damaged memory must not keep the text from opening.
    }
  }

  /** Call once the offline copy's text is applied, or has failed to load. */
  begin(): void {
    this.#hearEarly();
    this.receive();
    this.resume();
  }

  /** Call with each report from the server, and without one after each update. */
  receive(report?: Uint8Array): void {
    const own = report ? this.unconfirmed.findIndex((sent) => equalFlat(sent, report)) : -1;
    if (own >= 0) return void this.unconfirmed.splice(own, 1);
    if (!report) this.moves.settle();
    else if (this.#early) this.#early.push(report);
    else this.moves.hear(report);
    if (!this.#early && this.options.isSynced()) this.moves.doubts.awaitsReports = false;
    this.#checkSoon();
  }

  /** Call after the user's edits, outside any transaction. */
  noteEdits(): void {
    // Storage that is blocked by another page may never respond.
    this.#hearEarly();
    clearTimeout(this.#storeTimer);
    this.#storeTimer = setTimeout(this.#store, this.options.isSynced() ? STORE_ONLINE_MS : STORE_OFFLINE_MS);
  }

  /** Call when the server has confirmed edits. */
  confirm(): void {
    if (this.options.isSaved()) for (const trace of this.moves.traces.all) trace.savedAt ??= Date.now();
  }

  /** Stores the memory, with what the checks that are still due would have shown. */
  leave(): void {
    this.#isLeaving = true;
    this.moves.checkDoubtsNow();
    this.#isLeaving = false;
    this.#store();
  }

  /** Shows what `leave` has put aside, in the next editor or in a page that has come back. */
  resume(): void {
    for (const doubt of this.moves.doubts.unshown.splice(0)) this.#doubt(doubt);
    this.#store();
  }

  close(): void {
    this.leave();
    this.moves.events = null;
    clearTimeout(this.#checkTimer);
  }

  #hearEarly(): void {
    const early = this.#early ?? [];
    this.#early = null;
    for (const report of early) this.moves.hear(report);
  }

  #checkSoon(): void {
    if (!this.moves.doubts.isDue) return;
    this.#checkTimer ??= setTimeout(() => {
      this.#checkTimer = undefined;
      this.moves.checkDoubts();
      this.#checkSoon();
    }, SETTLE_MS);
  }

  readonly #doubt = (doubt: Doubt): void => {
    if (this.options.onDoubt && !this.#isLeaving) this.options.onDoubt(doubt);
    else this.moves.doubts.unshown = [...this.moves.doubts.unshown.slice(1 - MAX_UNSHOWN), doubt];
  };

  readonly #report = (report: Uint8Array): void => {
    this.unconfirmed = [...this.unconfirmed.slice(1 - MAX_UNCONFIRMED), report];
    // Yjs has yet to emit the edit.
    queueMicrotask(() => this.options.send(report));
  };

  readonly #store = (): void => {
    clearTimeout(this.#storeTimer);
    if (!this.#isLoaded || this.moves.traces.all.length === 0) return;
    this.options.store(saveMoves(this.moves, { reports: this.unconfirmed, doubts: this.moves.doubts.unshown }));
  };
}
