/**
 * Opens the text of a server-rendered page while the WebAssembly is still loading. The page later adopts the text and gets its events.
 *
 * The server sends the passages with the text, so the reader and the margin can start this early. Until the page takes over, a click only
 * opens its card. The page then takes over the open card and the selection, and replays no click on a card. A script that runs this early
 * must add no node before the text, because hydration expects the server's nodes there.
 */
import type { Variants } from "../../base/contract/variants.ts";
import type { TextEvent } from "../../base/contract/generated.ts";
import type { EditorHandle, ReaderHandle } from "../../base/contract/contract.ts";
import type { OnEvent } from "./deferred.ts";

/** How long the page waits for the text. On a slower phone the page starts between the text arriving and its first paint. */
const TIMEOUT_MS = 1_500;

type Mount<H> = (element: HTMLElement, options: string, onEvent: OnEvent) => H;

export class EarlyText<H extends ReaderHandle> {
  /** Resolves when the text can be used, or on timeout. */
  readonly opened: Promise<void>;
  readonly handle: H;
  readonly #element: HTMLElement;
  readonly #options: string;
  readonly #buffered: string[] = [];
  #listener: OnEvent | null = null;
  #open = (): void => undefined;

  private constructor(element: HTMLElement, options: string, mount: Mount<H>) {
    this.#element = element;
    this.#options = options;
    this.opened = new Promise((resolve) => {
      this.#open = resolve;
    });
    setTimeout(this.#open, TIMEOUT_MS);
    this.handle = mount(element, options, (json) => {
      if (hasText(json)) this.#open();
      if (this.#listener) this.#listener(json);
      else this.#buffered.push(json);
    });
  }

  /** Mounts an editor if the page has a placeholder with options. */
  static editorIn(page: ParentNode, mount: Mount<EditorHandle>): EarlyText<EditorHandle> | null {
    const place = page.querySelector<HTMLElement>(".editor-place[data-options]");
    return place && new EarlyText(place, place.dataset["options"] ?? "", mount);
  }

  /** Mounts a reader if the page has a text with its passages. `load` gives the reader's code. */
  static readerIn(page: ParentNode, mount: Mount<ReaderHandle>, load: () => Promise<unknown>): EarlyText<ReaderHandle> | null {
    const text = page.querySelector<HTMLElement>(".desk-text[data-marks] > :is(.prose, .diff)");
    if (!text) return null;
    const early = new EarlyText(text, JSON.stringify(text.matches(".diff") ? { compared: true } : {}), mount);
    early.handle.setThreads(text.parentElement?.dataset["marks"] ?? "[]");
    void load().then(early.#open, early.#open);
    return early;
  }

  /** Returns the handle if the element and options match. Otherwise destroys the text and returns null. */
  adopt(element: HTMLElement, options: string, onEvent: OnEvent): H | null {
    if (element !== this.#element || options !== this.#options) {
      this.handle.destroy();
      return null;
    }
    // Deferred, because the caller does not have the handle yet.
    queueMicrotask(() => {
      for (const json of this.#buffered) onEvent(json);
      this.#listener = onEvent;
    });
    return this.handle;
  }
}

/** Whether the event is an editor's status other than "connecting". */
function hasText(json: string): boolean {
  const { status } = JSON.parse(json) as Variants<TextEvent>;
  return status !== undefined && status.status !== "connecting";
}
