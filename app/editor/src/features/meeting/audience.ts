/** The connection to the others on a proposal's page. It carries no text, and the server lists only a few of them. */
import { withActor } from "../../base/net/acting.ts";
import { ReconnectingSocket } from "../../base/net/socket.ts";
import { type Attendee, type OwnState, parseAttendee } from "./attendee.ts";
import { decodeFrame, encodeState, QUERY } from "./frames.ts";

export class Audience {
  readonly client = Math.floor(Math.random() * 2 ** 32);
  /** How many people are here, the user included, and how many of them follow. */
  counts = { present: 0, following: 0 };
  readonly #listed = new Map<number, Attendee>();
  readonly #socket: ReconnectingSocket;
  readonly #onChange: () => void;
  #clock = 0;
  #state = "{}";

  constructor(proposal: string, onChange: () => void) {
    const url = new URL(withActor(`/sync/${encodeURIComponent(proposal)}?presence=1`), location.href);
    url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
    this.#onChange = onChange;
    this.#socket = new ReconnectingSocket({
      url: (): string => url.href,
      onOpen: (): void => this.#send(),
      onMessage: (data): void => this.#receive(data),
      onLost: (): void => this.#forget(),
      onEnded: (): void => this.#forget(),
      ping: (): void => this.#socket.send(QUERY),
    });
  }

  /** The listed windows apart from this one. */
  get others(): Attendee[] {
    return [...this.#listed.values()];
  }

  /** Sends the state if it has changed. */
  publish(state: OwnState): void {
    const json = JSON.stringify(state);
    if (json === this.#state) return;
    this.#state = json;
    this.#send();
  }

  close(): void {
    this.#socket.close();
  }

  #send(): void {
    this.#socket.send(encodeState(this.client, ++this.#clock, this.#state));
  }

  #receive(data: ArrayBuffer | string): void {
    if (typeof data === "string") return;
    const frame = decodeFrame(new Uint8Array(data));
    if (frame.type === "counts") this.counts = frame;
    for (const [client, state] of frame.type === "states" ? frame.states : []) {
      const attendee = client === this.client ? null : parseAttendee(client, state);
      if (attendee) this.#listed.set(client, attendee);
      else this.#listed.delete(client);
    }
    this.#onChange();
  }

  #forget(): void {
    this.#listed.clear();
    this.counts = { present: 0, following: 0 };
    this.#onChange();
  }
}
