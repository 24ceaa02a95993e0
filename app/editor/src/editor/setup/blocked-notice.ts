/** Says above the editor why it is offline although the page has loaded. */
import { areSocketsBlocked } from "../../base/net/blocked-sockets.ts";
import { createEl } from "../../base/dom/dom.ts";

const WORDS =
  "The editor cannot connect, because a proxy blocks WebSockets. To see the text, choose Read. Ask the operator to let the proxy in front of Quorum pass on the headers Upgrade and Connection.";

/** The notice of one editor. */
export class BlockedNotice {
  readonly #root: HTMLElement;
  readonly #notice = createEl("p", "notice warning", WORDS);
  #isOffline = false;

  constructor(root: HTMLElement) {
    this.#root = root;
    this.#notice.setAttribute("role", "alert");
  }

  async update(isOffline: boolean): Promise<void> {
    this.#isOffline = isOffline;
    if (!isOffline) this.#notice.remove();
    else if ((await areSocketsBlocked()) && this.#isOffline && !this.#notice.isConnected) this.#root.prepend(this.#notice);
  }
}
