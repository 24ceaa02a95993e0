/** A page without an editor: a text, a caret and undo, on a socket whose frames wait until the test delivers them. */
import * as Y from "yjs";

import * as protocol from "../../src/sync/connection/protocol.ts";
import type { Doubt } from "../../src/sync/moves/doubts.ts";
import { type Intent, Moves } from "../../src/sync/moves/moves.ts";
import { loadMoves, saveMoves } from "../../src/sync/moves/saved.ts";
import { TextUndo } from "../../src/sync/undo/text-undo.ts";

export interface Socket {
  /** Resolves once the server has handled the frame, and everybody's answers wait in their inboxes. */
  send(frame: Uint8Array): Promise<void> | void;
  close(): Promise<void> | void;
}

export type Connect = (inbox: Uint8Array[]) => Promise<Socket> | Socket;

const HAND = "hand";

/** A report is written to the socket together with its edit. */
function take(frames: Uint8Array[], count: number): Uint8Array[] {
  while (count < frames.length && protocol.decode(frames[count]!).type === "move") count += 1;
  return frames.splice(0, count);
}

export class Replica {
  doc!: Y.Doc;
  moves!: Moves;
  undo!: TextUndo;
  caret = 0;
  readonly doubts: Doubt[] = [];
  /** How many updates this page has made. */
  updates = 0;
  inbox: Uint8Array[] = [];
  #outbox: Uint8Array[] = [];
  #reports: Uint8Array[] = [];
  #socket: Socket | null = null;
  #isSynced = false;
  #clipboard = "";

  constructor(
    private client: number,
    private readonly open: Connect,
    /** Another program reports nothing. */
    readonly reports = true,
  ) {
    this.#load(null);
  }

  get text(): string {
    return this.doc.getText("content").toString();
  }

  get isOnline(): boolean {
    return this.#socket !== null;
  }

  get isIdle(): boolean {
    return this.inbox.length + this.#outbox.length === 0;
  }

  async connect(): Promise<void> {
    this.#socket ??= await this.open(this.inbox);
    this.#outbox = [protocol.step1(Y.encodeStateVector(this.doc))];
  }

  async disconnect(): Promise<void> {
    await this.#socket?.close();
    [this.#socket, this.#isSynced, this.inbox, this.#outbox] = [null, false, [], []];
  }

  /** The text survives in the offline copy. A page that `forgets` has lost its tab's storage. */
  async reload(forgets = false): Promise<void> {
    await this.disconnect();
    const saved = saveMoves(this.moves, this.#reports.splice(0));
    this.client += 10;
    this.#load(Y.encodeStateAsUpdate(this.doc));
    if (!forgets) this.#reports = loadMoves(this.moves, saved);
    for (const report of this.#reports) this.moves.hear(report);
  }

  async send(count = Infinity): Promise<void> {
    for (const frame of take(this.#outbox, count)) {
      await this.#socket!.send(frame);
      const sent = protocol.decode(frame);
      if (sent.type === "move") this.#reports.shift();
    }
  }

  receive(count = Infinity): void {
    for (const frame of take(this.inbox, count).map(protocol.decode)) {
      if (frame.type === "step-1") {
        this.#outbox.push(protocol.step2(Y.encodeStateAsUpdate(this.doc, frame.vector)), ...this.#reports.map(protocol.move));
        this.#isSynced = true;
      }
      if (frame.type === "move" && this.reports) this.moves.hear(frame.report);
      if (frame.type === "step-2" || frame.type === "update") Y.applyUpdate(this.doc, frame.update, this);
      this.moves.settle();
    }
  }

  select(at: number): this {
    this.moves.caret.release();
    this.caret = at;
    return this;
  }

  /** Starts an undo step. */
  begin(): this {
    this.undo.stopCapturing();
    return this;
  }

  type(letters: string): this {
    for (const letter of letters) this.#edit(null, 0, letter);
    return this;
  }

  /** Inserts at a stroke, as a command does. */
  insert(text: string): this {
    return this.#edit(null, 0, text);
  }

  delete(from: number, to: number): this {
    return this.select(from).#edit(null, to - from, "");
  }

  cut(from: number, to: number): this {
    this.#clipboard = this.text.slice(from, to);
    return this.begin()
      .select(from)
      .#edit("cut", to - from, "");
  }

  paste(text = this.#clipboard): this {
    return this.#edit("paste", 0, text);
  }

  drag(from: number, to: number, at: number): this {
    const [text, words] = [this.doc.getText("content"), this.text.slice(from, to)];
    this.begin().select(at > from ? at - words.length : at).moves.intent = "move";
    this.doc.transact(() => {
      text.delete(from, to - from);
      text.insert(this.caret, words);
    }, HAND);
    return this;
  }

  #edit(intent: Intent | null, length: number, words: string): this {
    const text = this.doc.getText("content");
    this.moves.intent = intent;
    this.doc.transact(() => {
      text.delete(this.caret, length);
      text.insert(this.caret, words);
    }, HAND);
    this.caret += words.length;
    return this;
  }

  #load(state: Uint8Array | null): void {
    this.doc = new Y.Doc();
    this.doc.clientID = this.client;
    const text = this.doc.getText("content");
    this.moves = new Moves(text);
    this.undo = new TextUndo(this.moves, { trackedOrigins: new Set([HAND]), captureTimeout: Infinity });
    if (state) Y.applyUpdate(this.doc, state, this);
    this.moves.caret.host = { selected: () => ({ anchor: this.caret, head: this.caret }), select: ({ head }) => (this.caret = head) };
    // A report is made before its update is emitted, and must follow that update.
    const fresh: Uint8Array[] = [];
    const flush = (): void => {
      for (const report of fresh.splice(0)) {
        this.#reports.push(report);
        if (this.#isSynced) this.#outbox.push(protocol.move(report));
      }
    };
    const report = (bytes: Uint8Array): void => {
      if (this.reports) fresh.push(bytes);
      if (this.doc._transactionCleanups.length === 0) flush();
    };
    this.moves.events = { report, doubt: (doubt) => this.doubts.push(doubt), mayWrite: () => true };
    this.doc.on("update", (update: Uint8Array, origin: unknown) => {
      if (origin === this) return;
      this.updates += 1;
      if (this.#isSynced) this.#outbox.push(protocol.update(update));
      flush();
    });
    text.observe(({ delta }, { origin }) => {
      if (origin === HAND) return;
      let at = 0;
      for (const { retain = 0, insert = "", delete: gone = 0 } of delta) {
        at += retain;
        if (at < this.caret) this.caret += (insert as string).length - Math.min(gone, this.caret - at);
        at += (insert as string).length;
      }
    });
  }
}

/** Delivers frames until nobody has anything to add, and then lets the pages look for moves without a report. */
export async function settle(...replicas: Replica[]): Promise<void> {
  for (const replica of replicas) if (!replica.isOnline) await replica.connect();
  for (let round = 0; replicas.some(({ isIdle }) => !isIdle); round++) {
    if (round > 100) throw new Error("the pages keep answering each other");
    for (const replica of replicas) {
      replica.receive();
      await replica.send();
    }
  }
  // A page tells its user of a fault that has lasted from one check to the next.
  for (const { moves } of [...replicas, ...replicas]) moves.checkDoubts();
}

/** Passes frames on as a room does, in this process. It has no comments, and takes every report on trust. */
export function relay(text: string): Connect {
  const doc = new Y.Doc();
  doc.clientID = 1;
  doc.getText("content").insert(0, text);
  const [inboxes, reports] = [new Set<Uint8Array[]>(), [] as Uint8Array[]];
  const broadcast = (frame: Uint8Array, from: unknown): void => {
    for (const inbox of inboxes) if (inbox !== from) inbox.push(frame);
  };
  doc.on("update", (update: Uint8Array, from: unknown) => broadcast(protocol.update(update), from));
  return (inbox) => {
    inboxes.add(inbox);
    inbox.push(protocol.step1(Y.encodeStateVector(doc)), ...reports);
    const send = (bytes: Uint8Array): void => {
      const frame = protocol.decode(bytes);
      if (frame.type === "step-1") inbox.push(protocol.step2(Y.encodeStateAsUpdate(doc, frame.vector)));
      if (frame.type === "step-2" || frame.type === "update") Y.applyUpdate(doc, frame.update, inbox);
      if (frame.type === "move") reports.push(bytes) && broadcast(bytes, inbox);
    };
    return { send, close: () => void inboxes.delete(inbox) };
  };
}
