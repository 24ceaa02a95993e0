/** A WebSocket that reconnects with backoff, detects half-open connections and reacts to the browser's online and offline events. */
import { backoff } from "./backoff.ts";
import { socketOpened } from "./blocked-sockets.ts";
import { closeActionFor } from "./close-codes.ts";
import type { Refusal } from "../contract/contract.ts";

/** A ping is sent after this much silence. */
const PING_AFTER_MS = 30_000;
/** For connecting, and for the reply to a ping. */
const TIMEOUT_MS = 10_000;
/** For a frame that the server acknowledges immediately. */
const REPLY_TIMEOUT_MS = 4_000;
const CHECK_INTERVAL_MS = 5_000;
/** A connection that lasted this long resets the backoff. */
const STABLE_AFTER_MS = 10_000;

export interface SocketOptions {
  /** Called for every attempt. */
  url: () => string;
  onOpen: () => void;
  onMessage: (bytes: ArrayBuffer | string) => void;
  /** The connection was lost, and another attempt follows. */
  onLost: () => void;
  /** The server ended the connection permanently. */
  onEnded: (why: "too-large" | Refusal) => void;
  /** Sends a frame that requires a reply. Without it, silence is not checked. */
  ping?: () => void;
}

/** Connects on construction. */
export class ReconnectingSocket {
  readonly #options: SocketOptions;
  #socket: WebSocket | null = null;
  #attempt = 0;
  #openedAt = 0;
  #lastMessageAt = 0;
  #pingedAt: number | null = null;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #connectTimeout: ReturnType<typeof setTimeout> | undefined;
  #replyTimeout: ReturnType<typeof setTimeout> | undefined;
  readonly #checkTimer: ReturnType<typeof setInterval>;
  #ended = false;

  constructor(options: SocketOptions) {
    this.#options = options;
    this.#checkTimer = setInterval(this.#checkSilence, CHECK_INTERVAL_MS);
    addEventListener("online", this.#onOnline);
    addEventListener("offline", this.#onOffline);
    document.addEventListener("visibilitychange", this.#onOnline);
    this.#connect();
  }

  get open(): boolean {
    return this.#socket?.readyState === WebSocket.OPEN;
  }

  /** Sends a frame, or drops it while disconnected. Anything important is resent after connecting. */
  send(bytes: Uint8Array): void {
    if (this.open) this.#socket?.send(bytes as Uint8Array<ArrayBuffer>);
  }

  /** Sends a frame, and reconnects if nothing at all arrives in time. */
  sendExpectingReply(bytes: Uint8Array): void {
    this.send(bytes);
    this.#replyTimeout ??= setTimeout(() => {
      this.#replyTimeout = undefined;
      // A large frame may still be uploading on a slow connection.
      if (this.#socket?.bufferedAmount === 0) this.#drop(0, 0);
    }, REPLY_TIMEOUT_MS);
  }

  /** Drops the connection and opens another. Frames already sent may or may not have arrived. */
  reconnect(): void {
    this.#drop(0, 0);
  }

  /** Closes the socket permanently. */
  close(): void {
    this.#ended = true;
    clearInterval(this.#checkTimer);
    removeEventListener("online", this.#onOnline);
    removeEventListener("offline", this.#onOffline);
    document.removeEventListener("visibilitychange", this.#onOnline);
    this.#release();
  }

  #connect(): void {
    if (this.#ended) return;
    this.#release();
    const socket = new WebSocket(this.#options.url());
    socket.binaryType = "arraybuffer";
    this.#socket = socket;
    // A connection attempt into a dead network can hang for minutes.
    this.#connectTimeout = setTimeout(() => this.#drop(0, 0), TIMEOUT_MS);
    socket.onopen = () => {
      socketOpened();
      clearTimeout(this.#connectTimeout);
      this.#openedAt = this.#lastMessageAt = Date.now();
      this.#pingedAt = null;
      this.#options.onOpen();
    };
    socket.onmessage = (event: MessageEvent<ArrayBuffer | string>) => {
      this.#lastMessageAt = Date.now();
      this.#pingedAt = null;
      this.#clearReplyTimeout();
      this.#options.onMessage(event.data);
    };
    socket.onclose = (event) => this.#onClose(event.code);
  }

  #onClose(code: number): void {
    const next = closeActionFor(code);
    if (next.action === "reconnect") {
      this.#drop(next.minDelay, next.jitter);
      return;
    }
    this.close();
    this.#options.onEnded(next.action === "too-large" ? "too-large" : next.reason);
  }

  /** Drops the connection and schedules the next attempt. */
  #drop(minDelay: number, jitter: number): void {
    if (this.#ended) return;
    const wasStable = this.#openedAt > 0 && Date.now() - this.#openedAt > STABLE_AFTER_MS;
    this.#attempt = wasStable ? 0 : this.#attempt + 1;
    this.#openedAt = 0;
    this.#release();
    this.#options.onLost();
    const wait = minDelay + Math.random() * jitter + backoff(this.#attempt, Math.random());
    this.#retry = setTimeout(() => this.#connect(), wait);
  }

  #clearReplyTimeout(): void {
    clearTimeout(this.#replyTimeout);
    this.#replyTimeout = undefined;
  }

  #release(): void {
    this.#clearReplyTimeout();
    clearTimeout(this.#retry);
    clearTimeout(this.#connectTimeout);
    const socket = this.#socket;
    this.#socket = null;
    if (!socket) return;
    // A half-open socket can take minutes to report its close, so stop listening.
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
  }

  readonly #checkSilence = (): void => {
    if (!this.open || !this.#options.ping) return;
    const now = Date.now();
    if (this.#pingedAt !== null) {
      if (now - this.#pingedAt >= TIMEOUT_MS) this.#drop(0, 0);
    } else if (now - this.#lastMessageAt >= PING_AFTER_MS) {
      this.#pingedAt = now;
      this.#options.ping();
    }
  };

  readonly #onOnline = (): void => {
    if (this.#ended || document.visibilityState === "hidden") return;
    if (this.#socket === null) {
      this.#connect();
    } else {
      this.#checkSilence();
    }
  };

  readonly #onOffline = (): void => {
    if (this.#socket !== null) this.#drop(0, 0);
  };
}
