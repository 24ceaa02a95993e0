/** Handles that can be used before their code has loaded. Calls are queued and replayed in order. */
import type { EditorHandle, Emit, Position, ReaderHandle } from "../../base/contract/contract.ts";
import type { Margin } from "../../features/margin/margin.ts";
import { holdRoom } from "../../base/viewport/place/room.ts";

/** Receives an event as JSON, tagged by its type: `{"status": {…}}`. */
export type OnEvent = (json: string) => void;

/** Loads the code and returns a function that creates the handle. */
type LoadHandle<H> = (emit: Emit) => Promise<() => H>;

/** Where a text is mounted, and who hears its events. */
export interface Host {
  root: HTMLElement;
  /** Null for a text without a rail. */
  margin: Margin | null;
  onEvent: OnEvent;
}

/** Queues calls until the handle exists, and forwards its events until it is destroyed. */
class Deferred<H extends ReaderHandle> {
  #handle: H | null = null;
  #queued: ((handle: H) => void)[] = [];
  #destroyed = false;
  /** The position that waits for the handle. */
  #wanted: Position | null = null;

  constructor(load: LoadHandle<H>, { root, margin, onEvent }: Host) {
    margin?.follow({ root, call: (what) => this.call(what) });
    // A destroyed editor may live on until its last changes are acknowledged, but must not call its page.
    const emit: Emit = (event) => {
      const { type, ...what } = event;
      if (!this.#destroyed && !margin?.take(event)) onEvent(JSON.stringify({ [type]: what }));
    };
    void load(emit).then((create) => {
      // Destroyed while loading.
      if (this.#destroyed) return;
      this.#handle = create();
      for (const call of this.#queued.splice(0)) call(this.#handle);
    });
  }

  get handle(): H | null {
    return this.#handle;
  }

  call(what: (handle: H) => void): void {
    if (this.#handle) what(this.#handle);
    else if (!this.#destroyed) this.#queued.push(what);
  }

  /** The methods that both kinds of handle have. */
  common(): ReaderHandle {
    return {
      setThreads: (json) => this.call((handle) => handle.setThreads(json)),
      setActiveThread: (id) => this.call((handle) => handle.setActiveThread(id)),
      scrollToThread: (id, y) => this.call((handle) => handle.scrollToThread(id, y)),
      showIfAway: (id) => this.#handle?.showIfAway(id) ?? false,
      position: (evenAtTop) => (this.#handle ? this.#handle.position(evenAtTop) : this.#wanted),
      scrollTo: (offset, y) => {
        this.#wanted = { offset, y };
        this.call((handle) => handle.scrollTo(offset, y));
      },
      showHeading: (offset, anchor) => this.call((handle) => handle.showHeading(offset, anchor)),
      destroy: () => this.destroy(),
    };
  }

  destroy(): void {
    this.#destroyed = true;
    this.#queued = [];
    // Otherwise the page would collapse and jump to its top before the next text is there.
    holdRoom();
    this.#handle?.destroy();
    this.#handle = null;
  }
}

export function deferredEditor(load: LoadHandle<EditorHandle>, host: Host): EditorHandle {
  const deferred = new Deferred(load, host);
  return {
    ...deferred.common(),
    setMode: (mode) => deferred.call((handle) => handle.setMode(mode)),
    setSource: (source) => deferred.call((handle) => handle.setSource(source)),
    showPeople: (place) => deferred.call((handle) => handle.showPeople(place)),
    focus: () => deferred.call((handle) => handle.focus()),
    goTo: (offset) => deferred.call((handle) => handle.goTo(offset)),
    text: () => deferred.handle?.text() ?? "",
    changes: () => new Promise((resolve, reject) => deferred.call((handle) => void handle.changes().then(resolve, reject))),
    lastKeys: () => deferred.handle?.lastKeys(),
    discard: () => new Promise((resolve, reject) => deferred.call((handle) => void handle.discard().then(resolve, reject))),
  };
}

export function deferredReader(load: LoadHandle<ReaderHandle>, host: Host): ReaderHandle {
  return new Deferred(load, host).common();
}
