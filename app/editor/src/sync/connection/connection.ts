/**
 * A document's connection: sync, awareness and acknowledgements over one socket. Replaces y-websocket because "saved" must mean "on the server's disk"
 * and a refusal must not lose edits.
 */
import { applyAwarenessUpdate, encodeAwarenessUpdate, removeAwarenessStates, type Awareness } from "y-protocols/awareness";
import * as Y from "yjs";

import { withActor } from "../../base/net/acting.ts";
import type { Refusal } from "../../base/contract/contract.ts";
import type { AckLedger } from "./ack-ledger.ts";
import * as protocol from "./protocol.ts";
import { republishLocalState, clearRemoteStates } from "./reconnect.ts";
import { ReconnectingSocket } from "../../base/net/socket.ts";

type TextFrame = Extract<protocol.Incoming, { type: "step-2" | "update" | "move" }>;

/** The server marks the arrival of an accepted version with a client id from here to twice this (`crates/rooms/src/reconcile.rs`). */
const FIRST_MARKER = 2 ** 32;

export interface ConnectionOptions {
  proposal: string;
  /** Who writes. */
  account: string;
  doc: Y.Doc;
  awareness: Awareness;
  /** This device's unacknowledged changes. */
  ledger: AckLedger;
  /** Called after an update from the server has been applied. */
  onUpdate: (update: Uint8Array) => void;
  /** Called with the changes that are now on the server's disk. */
  onCommitted: (ids: string[]) => void;
  /** Called with a colleague's report of a move. */
  onMove: (report: Uint8Array) => void;
  /** Returns the reports of moves among the unacknowledged changes. */
  unsentMoves: () => readonly Uint8Array[];
  /** Called when anything that affects the status changes. */
  onChange: () => void;
}

/** Connects immediately but exchanges nothing until `begin`. It is the origin of the updates that it applies. */
export class Connection {
  link: "connecting" | "open" | "lost" = "connecting";
  synced = false;
  degraded = false;
  tooLarge = false;
  refused: Refusal | null = null;
  /** Asks the server for its whole text, even for what the document has, until that has arrived once. */
  wantsWhole = false;
  readonly #options: ConnectionOptions;
  readonly #socket: ReconnectingSocket;
  /** Whether the server's sync step 1 was answered. Before that, an update could arrive ahead of its dependencies. */
  #answered = false;
  /** The server's latest state vector. */
  #serverVector: Uint8Array | undefined;
  /** Remote updates that are not applied yet. */
  #held: TextFrame[] = [];
  #holdsRemote = false;
  /** An accepted version waits until the server has the local changes. Mixed with it, they would no longer show what they replaced. */
  #awaitsAck = false;
  /** Socket events queued until `begin`. */
  #queued: (() => void)[] | null = [];

  constructor(options: ConnectionOptions) {
    this.#options = options;
    options.awareness.on("update", this.#shareAwareness);
    this.#socket = new ReconnectingSocket({
      url: () => syncUrl(options),
      onOpen: () => this.#afterBegin(() => this.#onOpen()),
      onMessage: (bytes) => this.#afterBegin(() => this.#receive(bytes)),
      onLost: () => this.#afterBegin(() => this.#onLost()),
      onEnded: (why) => this.#afterBegin(() => this.#onEnded(why)),
      ping: () => this.#socket.send(protocol.query()),
    });
  }

  /** Starts syncing. Call it once the offline copy is loaded. */
  begin(): void {
    const waiting = this.#queued ?? [];
    this.#queued = null;
    for (const action of waiting) action();
  }

  /** Reconnects if the handshake is already done, so that the server learns of changes loaded since. */
  resync(): void {
    if (this.#answered) this.#socket.reconnect();
  }

  #afterBegin(action: () => void): void {
    if (this.#queued) this.#queued.push(action);
    else action();
  }

  get #canSend(): boolean {
    return this.#answered && this.#socket.open && this.refused === null;
  }

  sendUpdate(id: string, update: Uint8Array): void {
    if (!this.#canSend) return;
    this.#options.ledger.markSent([id]);
    this.#socket.sendExpectingReply(protocol.update(update));
  }

  sendMove(report: Uint8Array): void {
    if (this.#canSend) this.#socket.send(protocol.move(report));
  }

  /** Clears a refusal after a hold is released or a role granted. Refused changes go out with the next sync. */
  clearRefusal(): void {
    if (this.refused !== null && !isFinal(this.refused)) this.refused = null;
  }

  /** Holds back or releases remote updates. Local changes are still sent and acknowledged. */
  holdRemote(on: boolean): void {
    this.#holdsRemote = on;
    this.#orResync(() => this.#applyHeld());
  }

  /** Returns everything that the server lacks according to its latest state vector. */
  missingUpdate(): Uint8Array {
    return Y.encodeStateAsUpdate(this.#options.doc, this.#serverVector);
  }

  close(): void {
    const { awareness } = this.#options;
    removeAwarenessStates(awareness, [awareness.clientID], "leaving");
    awareness.off("update", this.#shareAwareness);
    this.#held = [];
    this.#socket.close();
  }

  #onOpen(): void {
    const { awareness, doc, ledger } = this.#options;
    this.link = "open";
    ledger.restart();
    this.#socket.send(protocol.move(new Uint8Array()));
    this.#socket.send(protocol.step1(Y.encodeStateVector(this.wantsWhole ? new Map() : doc)));
    republishLocalState(awareness);
    this.#options.onChange();
  }

  #receive(data: ArrayBuffer | string): void {
    if (typeof data !== "string") this.#orResync(() => this.#handle(protocol.decode(new Uint8Array(data))));
  }

  /** After an unreadable frame the two sides may disagree, so they resync on a new connection. */
  #orResync(action: () => void): void {
    try {
      action();
    } catch {
      this.#socket.reconnect();
    }
  }

  #handle(frame: protocol.Incoming): void {
    const { awareness, doc, ledger } = this.#options;
    switch (frame.type) {
      case "step-1":
        this.#answerStep1(frame.vector);
        break;
      case "step-2":
      case "update":
        this.#awaitsAck ||= ledger.size > 0 && bringsVersion(doc, frame.update);
        this.#held.push(frame);
        this.#applyHeld();
        return;
      case "move":
        // A report can make this page edit, so it waits with the updates.
        this.#held.push(frame);
        this.#applyHeld();
        return;
      case "awareness":
        applyAwarenessUpdate(awareness, frame.update, this);
        return;
      case "query":
        this.#sendAwareness([awareness.clientID]);
        return;
      case "committed":
        this.#options.onCommitted(ledger.acknowledge(frame.upTo));
        this.#awaitsAck = false;
        this.#applyHeld();
        break;
      case "degraded":
        this.degraded = frame.degraded;
        break;
      case "refused":
        this.refused = asRefusal(frame.reason);
        break;
      case "unknown":
        return;
    }
    this.#options.onChange();
  }

  #applyHeld(): void {
    if (this.#holdsRemote || this.#awaitsAck) return;
    for (const frame of this.#held.splice(0)) {
      if (frame.type === "move") {
        this.#options.onMove(frame.report);
        continue;
      }
      const { type, update } = frame;
      Y.applyUpdate(this.#options.doc, update, this);
      if (type === "step-2") [this.synced, this.wantsWhole] = [true, false];
      this.#options.onUpdate(update);
      this.#options.onChange();
    }
  }

  /**
   * Answers sync step 1, exactly once per request, because the server counts the answers. After a refusal or a missing dependency it acknowledges
   * nothing until the answer to its last request, which contains every unacknowledged change.
   */
  #answerStep1(vector: Uint8Array): void {
    const { doc, ledger } = this.#options;
    this.#serverVector = vector;
    // A new request after a refusal means that writing is allowed again. If not, the server refuses again.
    this.clearRefusal();
    ledger.markSent(ledger.ids);
    this.#socket.send(protocol.step2(Y.encodeStateAsUpdate(doc, vector)));
    this.#answered = true;
    for (const report of this.#options.unsentMoves()) this.sendMove(report);
  }

  #onLost(): void {
    const { awareness } = this.#options;
    this.link = "lost";
    this.synced = false;
    this.degraded = false;
    this.#answered = false;
    // The next connection resends them.
    [this.#held, this.#awaitsAck] = [[], false];
    clearRemoteStates(awareness, this);
    this.#options.onChange();
  }

  #onEnded(why: "too-large" | Refusal): void {
    this.#onLost();
    if (why === "too-large") this.tooLarge = true;
    else this.refused = why;
    this.#options.onChange();
  }

  /** Sends only our own state; the server already has the rest. */
  readonly #shareAwareness = (change: Record<"added" | "updated" | "removed", number[]>, origin: unknown): void => {
    if (origin === this) return;
    const { clientID } = this.#options.awareness;
    const clients = [...change.added, ...change.updated, ...change.removed];
    if (clients.includes(clientID)) this.#sendAwareness([clientID]);
  };

  #sendAwareness(clients: number[]): void {
    this.#socket.send(protocol.awareness(encodeAwarenessUpdate(this.#options.awareness, clients)));
  }
}

/** Whether an update brings an accepted version into a text from before it. */
function bringsVersion(doc: Y.Doc, update: Uint8Array): boolean {
  const { clients } = doc.store;
  return clients.size > 0 && [...Y.parseUpdateMeta(update).from.keys()].some((client) => client >= FIRST_MARKER && client < 2 * FIRST_MARKER && !clients.has(client));
}

function syncUrl({ proposal, account }: ConnectionOptions): string {
  const url = new URL(withActor(`/sync/${encodeURIComponent(proposal)}?acks=1`, account), location.href);
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  return url.href;
}

const REASONS: readonly string[] = ["role", "held", "closed"];

function asRefusal(reason: string): Refusal {
  return REASONS.includes(reason) ? (reason as Refusal) : "role";
}

/** Whether the reason ends the connection rather than refusing one change. */
function isFinal(reason: Refusal): boolean {
  return reason === "signed-out" || reason === "access" || reason === "gone";
}
