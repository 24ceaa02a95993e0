/** Browser stubs for tests of the server connection. */
import "fake-indexeddb/auto";

/** A WebSocket whose other end is the test. */
export class FakeSocket extends EventTarget {
  static readonly OPEN = 1;
  /** The most recently opened socket. */
  static last: FakeSocket;
  readyState = 0;
  bufferedAmount = 0;
  readonly sent: Uint8Array[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: ArrayBuffer }) => void) | null = null;

  constructor() {
    super();
    FakeSocket.last = this;
  }

  /** Accepts the connection. */
  open(): void {
    this.readyState = FakeSocket.OPEN;
    this.onopen?.();
  }

  /** Delivers a message from the server. */
  say(frame: Uint8Array): void {
    this.onmessage?.({ data: frame.slice().buffer });
  }

  send(frame: Uint8Array): void {
    this.sent.push(frame);
  }

  close(): void {
    this.readyState = 3;
  }
}

/** Stands in for `window`, so that tests can dispatch events. */
export const page = new EventTarget();

Object.assign(globalThis, {
  addEventListener: page.addEventListener.bind(page),
  removeEventListener: page.removeEventListener.bind(page),
  document: Object.assign(new EventTarget(), { documentElement: { style: {}, dataset: {} } }),
  location: new URL("http://quorum.example/"),
  WebSocket: FakeSocket,
});
